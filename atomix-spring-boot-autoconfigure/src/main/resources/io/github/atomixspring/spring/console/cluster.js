// The view of the cluster details: Raft's roles, log positions and digests, the sessions and the registry.

import { h } from './dom.js';
import { badge, clock, figure, name, NONE, number, seconds, sum, words } from './format.js';
import { button, expandable, FIRST_ROWS, panel, table } from './panels.js';

/** How far the charts look back, in milliseconds. */
export const WINDOW = 60000;

/** Between samples that are further apart, no one was looking. */
const GAP = 4000;

const index = (value) => (value < 0 ? NONE : number(value));

/** Returns what the charts keep of a state. */
export function sample(state, at) {
	const commits = [];
	state.members.flatMap(({ status }) => status?.partitions ?? []).forEach(({ partition, commitIndex }) => {
		commits[partition] = Math.max(commits[partition] ?? 0, commitIndex);
	});
	return { at, commits, roles: new Map(state.members.map(({ member, status }) => [member.id, role(status)])) };
}

export function clusterDetails(page) {
	const { consensus, members, registry: status } = page.state;
	return {
		raft: [
			figure('Raft leader', consensus.leader ?? 'None', 'leader'),
			figure('Term', number(consensus.term), 'term'),
			figure('Voters that answer', `${consensus.answering} of ${consensus.voters}`, 'voters'),
			figure('Log entries/s', throughput(page.samples)),
		],
		members: members.map((report) => memberCard(page, report)),
		internals: [sessions(page), registry(status)],
	};
}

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

export function role(status) {
	if (!status) {
		return 'NO_ANSWER';
	}
	return status.state === 'RUNNING' ? status.role : status.state;
}

/** Says what the two usual failures of a call mean. */
function plain(problem) {
	if (problem.includes('no answer within')) {
		return 'Timeout: it is overloaded, frozen or unreachable.';
	}
	const unreachable = /Connection refused|No route to host|no connection to|UNAVAILABLE: io exception$/;
	return unreachable.test(problem) ? 'No connection: it is down or unreachable.' : problem;
}

function memberCard(page, { member, status, error }) {
	const address = `${member.host.includes(':') ? `[${member.host}]` : member.host}:${member.port}`;
	const facts = [member.listener ? 'No vote' : 'Voter', address !== member.id && address,
		status && `term ${number(status.term)}`, member.id === page.state.node && 'this instance'];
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
			`Make ${id} the Raft leader?`, 'Calls to the cluster wait for a moment. Sessions, locks and elections are not affected.');
	}
	return [
		button(page, 'Take snapshot', 'take-snapshot', {}, `Take a snapshot on ${id}?`, 'It writes all its data to disk, and keeps serving requests.'),
		leads && button(page, 'Verify digests', 'verify-digests', {}, 'Compare the data of all instances?',
			'Each instance reads all its data and shows the checksum. This also happens every minute.'),
	];
}

function sessions(page) {
	const items = page.inventory?.value.sessions;
	const isRecent = page.state.consensus.connected && !page.state.inventory.problem;
	const columns = {
		Instance: (session) => [name(session.node), h('small.line', session.id, session.partition > 0 && ` · partition ${session.partition}`)],
		'Loses its locks if silent for': ({ remaining, timeout }) => (isRecent ? [
			h('progress', { value: seconds(remaining), max: seconds(timeout), 'aria-hidden': 'true' }), `${seconds(remaining).toFixed(1)} s`] : 'Not known'),
	};
	return items && panel('sessions', 'Sessions', items.length,
		expandable(page, 'sessions', items, items.length, FIRST_ROWS, (shown) => table('Sessions', columns, shown), ''));
}

function registry(status) {
	return status && panel('registry', 'Registry', null, h('dl',
		figure(status.registry, status.problem ? badge('CRITICAL', 'Unreachable') : badge('GOOD', 'Reachable')),
		figure('Epoch', [number(status.epoch), status.lossy && [' ', badge('WARNING', 'Data may have been lost')]]),
		status.voter && figure('Lease', `${number(seconds(status.lease))} s`),
		status.spares.length > 0 && figure('Spares', status.spares.join(', '))));
}
