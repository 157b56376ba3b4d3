// The panel of jobs, with the history of each.

import { h } from './dom.js';
import { badge, clock, excerpt, name, NONE, number, relative, rootCause, timeSpan, withDates, words } from './format.js';
import { button, expandable, FIRST_ROWS, lastKnown, onDemand, paged, panel, table, toggle } from './panels.js';

const OUTCOMES = { RUNNING: 'INFO', SUCCEEDED: 'GOOD', MISSED: 'WARNING', SKIPPED: 'WARNING' };

const outcome = (run) => badge(OUTCOMES[run.outcome] ?? 'CRITICAL', words(run.outcome));

// The texts are those of JobStatus.
const isMissing = (job) => job.problem?.startsWith('No instance has this job');
const pendingAttempt = (job) => job.problem?.match(/^Attempt \d+(?= is pending)/)?.[0];
const ENDED = /, ended$/;

export function jobs(page) {
	const { state } = page;
	const found = page.jobs?.value;
	const columns = {
		Name: (job) => [name(job.name), h('small.line', { title: job.schedule }, withDates(job.schedule.replace(ENDED, '')), job.handler && [' · ', name(job.handler)])],
		'Next run': (job) => nextRun(job, state),
		'Last run': (job) => lastRun(job, state),
		Actions: (job) => h('div.actions', actions(page, job), toggle(page, `history ${job.name}`, job.handler ? 'Details' : 'History', job.name)),
	};
	const details = (job) => page.expanded.has(`history ${job.name}`) && h('div.inset', history(page, job.name, !job.paused && !isMissing(job)));
	return panel('jobs', 'Jobs', found?.total ?? null,
		state.jobs.problem && lastKnown(state.jobs.problem, page.jobs),
		found?.total === 0 && h('p.empty', page.jobs.filter ? 'No job matches the filter.' : 'There is no job. Add @ClusterScheduled to a @Scheduled method to see it here.'),
		found?.total > 0 && paged(page, 'jobs', { ...found, items: found.jobs }, FIRST_ROWS, (shown) => table('Jobs', columns, shown, details)));
}

function nextRun(job, state) {
	const { paused, requested, next } = job;
	if (isMissing(job)) {
		return badge('WARNING', 'Not deployed');
	}
	if (paused || requested) {
		return paused ? badge('WARNING', 'Paused') : badge('INFO', 'Requested');
	}
	if (ENDED.test(job.schedule)) {
		return h('span.badge.neutral', 'Ended');
	}
	const attempt = pendingAttempt(job);
	return next ? [attempt && h('div', badge('WARNING', attempt)), relative(next, state), h('small.line', clock(next))] : NONE;
}

function lastRun({ running, last, consecutiveFailures, problem }, state) {
	const runs = [running, last].filter(Boolean).map((run) => h('div', outcome(run), ' ',
		h('small', relative(run.ended ?? run.started ?? run.planned, state), run.started && [' on ', name(run.node)])));
	// A problem that only repeats the outcome says less than the message of the run.
	const note = problem && !problem.endsWith(last?.outcome) ? problem : last?.message;
	return runs.length === 0 && !note ? NONE : [runs,
		consecutiveFailures > 1 && h('small.line', `${number(consecutiveFailures)} failures in a row`),
		note && excerpt(note)];
}

function actions(page, job) {
	const action = (label, operation, question, consequence) => button(page, label, operation, { name: job.name }, question, consequence);
	if (isMissing(job)) {
		return action('Forget', 'forget-job', `Forget the job “${job.name}”?`, 'Its history is deleted. If it is deployed again, it starts over.');
	}
	const controls = job.paused ? action('Resume', 'resume-job', `Resume “${job.name}”?`, 'It runs on its schedule again.') : [
		action('Pause', 'pause-job', `Pause “${job.name}”?`, 'No instance starts it until it is resumed. A run in progress continues.'),
		action('Run now', 'run-job', `Run “${job.name}” now?`,
			pendingAttempt(job) ? 'The pending attempt starts now.' : 'One instance runs it once, in addition to its schedule.'),
	];
	return [controls, job.handler && action('Delete', 'delete-schedule', `Delete the schedule “${job.name}”?`, 'Its history is deleted too. This cannot be undone.')];
}

function history(page, job, canRun) {
	return onDemand(page, `history ${job}`, `history?${new URLSearchParams({ job })}`, ({ runs, gaps, stackTraces, argument }) => {
		const items = runs.map((run) => ({ ...run, id: `${run.planned} ${run.number} ${run.attempt}`, stackTrace: stackTraces[run.fencingToken] || null }));
		// The entries are sorted newest first, and only the last one of a tick tells how it has ended.
		const isOpen = (run) => !['SUCCEEDED', 'RUNNING'].includes(run.outcome) && items.find((other) => other.planned === run.planned) === run;
		const repeat = (label, tick) => canRun && button(page, label, 'repeat-run', { name: job, tick },
			`Run “${job}” for ${clock(tick)}?`, 'One instance runs it now, with that time as its planned time.');
		const lastRunFor = (tick) => items.find((run) => run.started && run.planned === tick);
		const isMadeUp = (tick) => ['SUCCEEDED', 'RUNNING'].includes(lastRunFor(tick)?.outcome);
		const gapId = (gap) => `gap ${gap.planned} ${job}`;
		const gapDetails = (gap) => [
			table(`Runs of ${job} from ${clock(gap.planned)}`, {
				Planned: ({ id }) => clock(id),
				Outcome: ({ id }) => outcome(lastRunFor(id) ?? gap),
				Actions: ({ id }) => h('div.actions', !isMadeUp(id) && repeat('Run', id)),
			}, gaps[gap.planned].map((id) => ({ id }))),
			gaps[gap.planned].length < gap.ticks && h('small.line', gaps[gap.planned].length === 1
				? 'The schedule has changed, so the other times are not known.' : `These are the first of ${number(gap.ticks)} runs.`),
		];
		const traceId = (run) => `trace ${run.fencingToken}`;
		const columns = {
			Planned: (run) => [clock(run.planned), h('small.line', kindOfRun(run))],
			Duration: (run) => duration(run, page.state),
			Instance: (run) => (run.started ? name(run.node) : NONE),
			Outcome: (run) => [outcome(run),
				run.ticks > 1 && h('small.line', `${number(gaps[run.planned].filter(isMadeUp).length)} of ${number(run.ticks)} made up for`),
				run.message && excerpt(run.message), rootCause(run.stackTrace)],
			Actions: (run) => h('div.actions',
				run.ticks > 1 ? toggle(page, gapId(run), 'Runs', `${job}, from ${clock(run.planned)}`) : isOpen(run) && repeat(run.started ? 'Repeat' : 'Run', run.planned),
				run.stackTrace && toggle(page, traceId(run), 'Stack trace', clock(run.planned))),
		};
		const below = (run) => (run.ticks > 1 ? page.expanded.has(gapId(run)) && h('div.gap', gapDetails(run))
			: run.stackTrace && page.expanded.has(traceId(run)) && h('pre', { tabindex: 0 }, run.stackTrace));
		return [
			argument && h('div.argument', h('small.line', 'Argument'), h('pre.payload', { tabindex: 0 }, argument)),
			items.length === 0 ? h('p.empty', 'The job has not run yet.')
				: expandable(page, `runs ${job}`, items, items.length, FIRST_ROWS, (shown) => table(`History of ${job}`, columns, shown, below),
					(run) => run.ticks > 1 && page.expanded.has(gapId(run))),
		];
	});
}

function kindOfRun({ manual, attempt, ticks }) {
	return [manual && 'started by hand', attempt > 1 && `attempt ${attempt}`, ticks > 1 && `first of ${number(ticks)} runs`].filter(Boolean).join(' · ');
}

function duration({ started, ended }, state) {
	if (!started) {
		return NONE;
	}
	const millis = Math.max(0, Date.parse(ended ?? state.time) - Date.parse(started));
	return millis < 2000 ? `${number(millis)} ms` : timeSpan(millis);
}
