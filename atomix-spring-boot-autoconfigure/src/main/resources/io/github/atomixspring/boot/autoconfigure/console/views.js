// Turns what the page knows into elements.

import { h } from './dom.js';

/** How far the charts look back, in milliseconds. */
export const WINDOW = 60000;

/** Between samples that are further apart, no one was looking. */
const GAP = 4000;
const FIRST_ROWS = 5;
const FIRST_EVENTS = 8;
const NONE = '–';
const OUTCOMES = { RUNNING: 'INFO', SUCCEEDED: 'GOOD', MISSED: 'WARNING', SKIPPED: 'WARNING' };

const numbers = new Intl.NumberFormat('en-US', { maximumFractionDigits: 0 });
const times = new Intl.DateTimeFormat('en-US', { timeStyle: 'medium', hourCycle: 'h23' });
const days = new Intl.DateTimeFormat('en-US', { month: 'short', day: 'numeric' });

const number = (value) => numbers.format(value);
const index = (value) => (value < 0 ? NONE : number(value));
const sum = (values) => values.reduce((total, value) => total + value, 0);
const words = (constant) => constant[0] + constant.slice(1).toLowerCase().replaceAll('_', ' ');
const name = (text) => h('bdi', text);
const badge = (severity, text) => h('span.badge', { 'data-severity': severity }, text);
const figure = (label, value, id) => h('div', h('dt', label), h('dd', { id }, value));

function clock(instant) {
	const date = new Date(instant);
	return (days.format(date) === days.format() ? '' : `${days.format(date)}, `) + times.format(date);
}

/** Counts from the time of the application, since the clock of the browser may be off. */
function relative(instant, state) {
	const ahead = (Date.parse(instant) - Date.parse(state.time)) / 1000;
	const [size, unit] = [[86400, 'd'], [3600, 'h'], [60, 'min']].find(([each]) => Math.abs(ahead) >= 2 * each) ?? [1, 's'];
	const span = `${Math.round(Math.abs(ahead) / size)} ${unit}`;
	return h('time', { datetime: instant, title: clock(instant) }, ahead > 0 ? `in ${span}` : `${span} ago`);
}

function seconds(duration) {
	return sum([...duration.matchAll(/(-?[\d.]+)([HMS])/g)].map(([, value, unit]) => value * { H: 3600, M: 60, S: 1 }[unit]));
}

/** Tokens have sixteen digits, and only the last ones tell them apart. */
function token({ holder, token: value }) {
	return holder ? h('code', String(value).slice(0, -5), h('b', String(value).slice(-5))) : NONE;
}

function button(page, label, operation, parameters, question, consequence) {
	return page.state.operations && h('button', {
		'aria-label': parameters.name && `${label}: ${parameters.name}`,
		'data-action': JSON.stringify({ label, operation, parameters, question, consequence }),
	}, label);
}

export function verdict({ state, failure, frozen }) {
	const age = state ? `Showing the state as of ${clock(state.time)}.` : '';
	if (failure) {
		return { severity: 'CRITICAL', title: 'No connection', detail: `${failure}. ${age}` };
	}
	return frozen || !state ? { severity: 'INFO', title: frozen ? 'View frozen' : 'Connecting', detail: age } : state.consensus.verdict;
}

/** Returns what the charts keep of a state. */
export function sample(state, at) {
	const commits = [];
	state.members.flatMap(({ status }) => status?.partitions ?? []).forEach(({ partition, commitIndex }) => {
		commits[partition] = Math.max(commits[partition] ?? 0, commitIndex);
	});
	return { at, commits, roles: new Map(state.members.map(({ member, status }) => [member.id, role(status)])) };
}

/** Returns the content of each region of the page by its id. */
export function regions(page) {
	const { consensus, node, client, operations, members } = page.state;
	return {
		cluster: consensus.cluster,
		viewpoint: [`Seen from ${client ? 'client ' : ''}`, h('b', node), !operations && ' · read-only'],
		figures: [
			figure('Leader', consensus.leader ?? 'None', 'leader'),
			figure('Term', number(consensus.term), 'term'),
			figure('Voters', `${consensus.answering} of ${consensus.voters}`, 'voters'),
			figure('Log entries/s', throughput(page.samples)),
		],
		problems: consensus.problems.map((problem) => h('li', problem)),
		members: members.map((report) => memberCard(page, report)),
		panels: [inventoryNotice(page), elections(page), jobs(page), locks(page), tasks(page), queues(page), others(page)],
		side: [events(page), registry(page.state.registry), persistence(page.state.persistence), sessions(page)],
	};
}

// Charts

/** Places a time on an axis that grows with the samples until it spans the window. */
function position(samples, at) {
	return 100 * (at - samples[0].at) / Math.max(1, samples.at(-1).at - samples[0].at);
}

function chart(kind, label, ...shapes) {
	return h(`svg.${kind}`, { viewBox: '0 0 100 20', preserveAspectRatio: 'none', role: 'img', 'aria-label': label }, shapes);
}

function throughput(all) {
	const samples = all.filter(({ commits }) => commits.length > 0);
	const ends = samples.slice(1);
	if (ends.at(-1) !== all.at(-1)) {
		return NONE;
	}
	const rates = ends.map((end, i) => {
		const start = samples[Math.max(0, i - 3)];
		return Math.max(0, 1000 * (sum(end.commits) - sum(start.commits)) / (end.at - start.at));
	});
	const peak = Math.max(...rates);
	const points = rates.map((rate, i) => `${position(ends, ends[i].at)},${19 - 18 * rate / Math.max(10, peak)}`).join(' ');
	return [h('span.rate', number(rates.at(-1))), chart('sparkline', `Recent peak: ${number(peak)}`,
		h('polygon', { points: `0,20 ${points} 100,20` }), h('polyline', { points }))];
}

function roleHistory(samples, id) {
	const spans = [];
	samples.slice(1).forEach((current, i) => {
		const held = current.at - samples[i].at < GAP && current.roles.get(id);
		if (spans.at(-1)?.held !== held || spans.length === 0) {
			spans.push({ held, from: position(samples, samples[i].at) });
		}
		spans.at(-1).to = position(samples, current.at);
	});
	const known = spans.filter(({ held }) => held);
	return h('div.history',
		chart('roles', `Recent roles: ${known.map(({ held }) => words(held)).join(', then ')}`,
			known.map(({ held, from, to }) => h('rect', { x: from, width: to - from, height: 20, 'data-role': held }))),
		h('small', `role, last ${Math.round((samples.at(-1).at - samples[0].at) / 1000)} s`));
}

// Members

function role(status) {
	if (!status) {
		return 'NO_ANSWER';
	}
	return status.state === 'RUNNING' ? status.role : status.state;
}

/** Says what the two usual failures of gRPC mean. */
function plain(problem) {
	if (problem.includes('DEADLINE_EXCEEDED')) {
		return 'Timeout: it is overloaded, frozen or unreachable.';
	}
	return problem.endsWith('UNAVAILABLE: io exception') ? 'No connection: it is down or unreachable.' : problem;
}

function memberCard(page, { member, status, error }) {
	const address = `${member.host.includes(':') ? `[${member.host}]` : member.host}:${member.port}`;
	const facts = [member.listener ? 'No vote' : 'Voter', address !== member.id && address,
		status && `term ${number(status.term)}`, member.id === page.state.node && 'this node'];
	const problem = error ?? status?.problem;
	const heard = !status && page.heard.get(member.id);
	return h('article.member.card', { 'data-key': member.id, 'data-role': role(status), 'aria-label': member.id },
		h('header', h('h3', member.id), h('span.badge', words(role(status)))),
		h('small', facts.filter(Boolean).join(' · ')),
		roleHistory(page.samples, member.id),
		status?.partitions.map((partition) => [
			status.partitions.length > 1 && h('h4', `Partition ${partition.partition} · ${words(partition.role)}`),
			positions(partition, page.samples.at(-1).commits[partition.partition]),
		]),
		problem && !page.state.consensus.problems.includes(problem) && h('p.notice', { title: problem }, plain(problem)),
		heard && h('dl', figure('Last answer', clock(heard.time)), figure('Last entry', index(heard.lastIndex))),
		status && h('div.actions', memberActions(page, member, status)));
}

function positions({ lastIndex, commitIndex, appliedIndex, snapshotIndex, digest }, committed) {
	return h('dl',
		figure('Last entry', index(lastIndex)),
		figure('Committed', index(commitIndex)),
		figure('Applied', index(appliedIndex)),
		figure('Lag', appliedIndex < 0 ? NONE : number(Math.max(0, committed - appliedIndex))),
		figure('Snapshot', index(snapshotIndex)),
		digest ? figure(`Digest at ${number(digest.index)}`, h('code', { title: digest.value }, h('b', digest.value.slice(0, 8))))
			: figure('Digest', NONE));
}

function memberActions(page, { id }, status) {
	const { node, client, consensus } = page.state;
	const leads = !client && consensus.leader === node;
	if (client || id !== node) {
		return leads && status.role === 'FOLLOWER' && button(page, 'Make leader', 'transfer-leadership', { name: id },
			`Hand the leadership to ${id}?`, 'Operations wait for a moment. Sessions, locks and elections are not affected.');
	}
	return [
		button(page, 'Take snapshot', 'take-snapshot', {}, `Take a snapshot on ${id}?`, 'It writes its whole state to disk, and keeps serving requests.'),
		leads && button(page, 'Verify digests', 'verify-digests', {}, 'Compare the states of all members?',
			'Each member reads its whole state and shows the digest. This also happens every minute.'),
	];
}

// Panels

function panel(id, title, count, ...content) {
	return h('section.panel.card', { id, 'data-key': id, 'aria-label': title },
		h('h2', title, count !== null && [' ', h('span.count', number(count))]), content);
}

/** Shows the first items, and the others on request. */
function expandable(page, id, items, total, first, show) {
	const open = page.expanded.has(id);
	const shown = open ? items : items.slice(0, first);
	return [show(shown), items.length > first && h('footer',
		h('small', `${number(shown.length)} of ${number(total)}`, open && total > shown.length && '. Filter to find the others.'),
		h('button', { 'data-expand': id, 'aria-expanded': String(open) }, open ? 'Show fewer' : 'Show more'))];
}

/** The roles keep it a table for screen readers where a phone lays it out as a list. */
function table(title, columns, items) {
	const cells = Object.entries(columns).filter(([, cell]) => cell);
	return h('table', { role: 'table', 'aria-label': title },
		h('thead', h('tr', { role: 'row' }, cells.map(([label]) => h('th', { role: 'columnheader', scope: 'col', 'data-label': label },
			label === 'Actions' ? h('span.unseen', label) : label)))),
		h('tbody', items.map((item) => h('tr', { role: 'row', 'data-key': [item.type, item.name, item.partition, item.id].join() },
			cells.map(([label, cell], i) => (i === 0 ? h('th', { role: 'rowheader', scope: 'row' }, cell(item))
				: h('td', { role: 'cell', 'data-label': label }, cell(item))))))));
}

function lastKnown(problem, known) {
	return h('p.notice', `${problem}. `, known ? `Showing the state as of ${clock(known.time)}.` : 'Nothing is known yet.');
}

function inventoryNotice({ state, inventory, filter }) {
	if (state.inventory.problem) {
		return [lastKnown(state.inventory.problem, inventory),
			inventory && inventory.filter !== filter && h('p.notice', 'The filter applies from the next refresh.')];
	}
	return !state.consensus.connected && h('p.notice', 'This is the last state that this node knows. Holders may have lost their locks and leaderships since.');
}

/** Without a text for that, a panel that has nothing to show is left out. */
function primitives(page, { id, title, isOfType, empty }, columns) {
	if (!page.inventory) {
		return null;
	}
	const { counts, primitives: all } = page.inventory.value;
	const items = all.filter(({ type }) => isOfType(type));
	const total = sum(Object.keys(counts).filter(isOfType).map((type) => counts[type]));
	if (total === 0) {
		return empty && panel(id, title, 0, h('p.empty', page.inventory.filter ? 'Nothing matches the filter.' : empty));
	}
	return panel(id, title, total, expandable(page, id, items, total, FIRST_ROWS,
		(shown) => table(title, { Name: (item) => name(item.name), ...columns }, shown)));
}

const is = (wanted) => (type) => type === wanted;
const holder = (item) => name(item.holder ?? NONE);
const counted = (key) => (item) => number(item.figures[key]);

function waiters({ waiting, next }, severity) {
	return waiting === 0 ? NONE : [badge(severity, number(waiting)), ' ', h('small', name(next.join(', ')), waiting > next.length && ', …')];
}

function elections(page) {
	return primitives(page, { id: 'elections', title: 'Leaderships', isOfType: is('ELECTION'), empty: 'There is no election.' },
		{ Leader: holder, Term: token, 'Next in line': (item) => waiters(item, 'INFO') });
}

function locks(page) {
	return primitives(page, { id: 'locks', title: 'Locks', isOfType: is('LOCK'), empty: 'No lock is held.' }, {
		Holder: holder,
		Token: token,
		Waiting: (lock) => waiters(lock, 'WARNING'),
		Actions: page.state.operations && ((lock) => lock.holder && button(page, 'Release', 'release-lock',
			{ name: lock.name, token: lock.token }, `Take “${lock.name}” from ${lock.holder}?`,
			`The next in line gets the lock. The holder is notified, but not stopped: only a check of its fencing token, ${lock.token}, rejects its writes.`)),
	});
}

function tasks(page) {
	return primitives(page, { id: 'tasks', title: 'Task queues', isOfType: is('TASK_QUEUE') }, {
		Pending: counted('pending'),
		Running: counted('running'),
		Completed: counted('completed'),
		Consumers: ({ figures }) => (figures.pending > 0 && figures.consumers === 0 ? badge('WARNING', 'None') : number(figures.consumers)),
	});
}

function queues(page) {
	return primitives(page, { id: 'queues', title: 'Queues', isOfType: is('QUEUE') },
		{ Elements: counted('elements'), Waiting: (queue) => number(queue.waiting) });
}

function others(page) {
	const isOfType = (type) => !['ELECTION', 'LOCK', 'TASK_QUEUE', 'QUEUE'].includes(type);
	return primitives(page, { id: 'others', title: 'Other primitives', isOfType }, {
		Type: ({ type }) => words(type),
		Size: ({ figures, waiting }) => Object.entries(waiting > 0 ? { ...figures, waiting } : figures)
			.map(([key, value]) => `${key}: ${number(value)}`).join(', ') || NONE,
	});
}

function jobs(page) {
	const { state, filter } = page;
	const items = (page.jobs?.value ?? []).filter((job) => job.name.toLowerCase().includes(filter.toLowerCase()) || job.running?.node === filter);
	const columns = {
		Name: (job) => [name(job.name), h('small.line', job.schedule)],
		'Next run': (job) => nextRun(job, state),
		'Last run': (job) => (job.running || job.last ? [job.running, job.last].map((each) => each && run(each, state)) : NONE),
		Actions: state.operations && ((job) => h('div.actions', jobActions(page, job))),
	};
	return (items.length > 0 || !page.jobs) && panel('jobs', 'Scheduled jobs', page.jobs && items.length,
		state.jobs.problem && lastKnown(state.jobs.problem, page.jobs),
		page.jobs && expandable(page, 'jobs', items, items.length, FIRST_ROWS, (shown) => table('Scheduled jobs', columns, shown)));
}

function nextRun({ paused, requested, next }, state) {
	if (paused || requested) {
		return paused ? badge('WARNING', 'Paused') : badge('INFO', 'Requested');
	}
	return next ? [relative(next, state), h('small.line', clock(next))] : NONE;
}

function run({ outcome, planned, started, ended, node, message }, state) {
	return h('div', badge(OUTCOMES[outcome] ?? 'CRITICAL', words(outcome)), ' ',
		h('small', relative(ended ?? started ?? planned, state), started && [' on ', name(node)]),
		message && h('small.line', message));
}

function jobActions(page, job) {
	const action = (label, operation, question, consequence) => button(page, label, operation, { name: job.name }, question, consequence);
	return job.paused ? action('Resume', 'resume-job', `Resume “${job.name}”?`, 'It runs on its schedule again.') : [
		action('Pause', 'pause-job', `Pause “${job.name}”?`, 'No node starts it until it is resumed. A run in progress continues.'),
		action('Run now', 'run-job', `Run “${job.name}” now?`, 'One node runs it once, in addition to its schedule.'),
	];
}

function sessions(page) {
	const items = page.inventory?.value.sessions;
	const isRecent = page.state.consensus.connected && !page.state.inventory.problem;
	const columns = {
		Node: (session) => [name(session.node), h('small.line', session.id, session.partition > 0 && ` · partition ${session.partition}`)],
		'Ends if silent for': ({ remaining, timeout }) => (isRecent ? [
			h('progress', { value: seconds(remaining), max: seconds(timeout), 'aria-hidden': 'true' }), `${seconds(remaining).toFixed(1)} s`] : 'Not known'),
	};
	return items && panel('sessions', 'Sessions', items.length,
		expandable(page, 'sessions', items, items.length, FIRST_ROWS, (shown) => table('Sessions', columns, shown)));
}

function registry(status) {
	return status && panel('registry', 'Registry', null, h('dl',
		figure(status.registry, status.problem ? badge('CRITICAL', 'Unreachable') : badge('GOOD', 'Reachable')),
		figure('Epoch', [number(status.epoch), status.lossy && [' ', badge('WARNING', 'Data may have been lost')]]),
		status.voter && figure('Lease', `${number(seconds(status.lease))} s`),
		status.spares.length > 0 && figure('Spares', status.spares.join(', '))));
}

const PERSISTENCE = {
	OFF: ['WARNING', 'Not persistent', 'The data is lost when the last instance stops.'],
	ENABLING: ['WARNING', 'Not yet persistent', 'Persistence is being turned on. Keep an instance running until it is.'],
	RESTORING: ['WARNING', 'Restoring', 'The data is being read from the archive.'],
	ON: ['GOOD', 'Persistent', 'The data survives the loss of all instances.'],
	REFUSED: ['CRITICAL', 'Refused', 'The cluster cannot start from its archive.'],
};

function persistence(status) {
	if (!status) {
		return null;
	}
	const [severity, title, meaning] = PERSISTENCE[status.state];
	return panel('persistence', 'Persistence', null,
		h('dl', figure('Data', badge(severity, title), 'persistent'),
			status.state === 'ON' && [
				figure(status.archive ?? 'Archive', `${number(Math.ceil(status.size / 1024))} KiB`),
				figure('Behind by', `${seconds(status.lag).toFixed(1)} s`)]),
		h('p.empty', meaning));
}

function events(page) {
	const items = page.state.events;
	const entry = (event) => h('li', { 'data-key': event.number, 'data-severity': event.severity },
		h('span', event.text), h('time', { datetime: event.time }, event.late && 'before ', clock(event.time)));
	return panel('events', 'Recent events', null, items.length === 0 ? h('p.empty', 'Nothing has changed.')
		: expandable(page, 'events', items, items.length, FIRST_EVENTS, (shown) => h('ol', shown.map(entry))));
}
