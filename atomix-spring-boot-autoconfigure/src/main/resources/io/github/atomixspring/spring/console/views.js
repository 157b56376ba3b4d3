// Puts the page together, and draws the banner and the side panels.

import { clusterDetails, role } from './cluster.js';
import { h } from './dom.js';
import { badge, clock, figure, name, number, seconds, withTick, words, ZONE } from './format.js';
import { jobs } from './jobs.js';
import { expandable, FIRST_ROWS, panel } from './panels.js';
import { primitivePanels } from './primitives.js';

const FIRST_EVENTS = 8;

const PERSISTENCE = {
	OFF: ['WARNING', 'Not persistent', 'The data is lost when the last instance stops.'],
	ENABLING: ['WARNING', 'Not yet persistent', 'Persistence is being turned on. Keep an instance running until it is.'],
	RESTORING: ['WARNING', 'Restoring', 'The data is being read from the archive.'],
	ON: ['GOOD', 'Persistent', 'The data survives the loss of all instances.'],
	REFUSED: ['CRITICAL', 'Refused', 'The cluster cannot start from its archive.'],
};

export function verdict({ state, failure, frozen }) {
	const age = state ? `Showing the state as of ${clock(state.time)}.` : '';
	if (failure) {
		return { severity: 'CRITICAL', title: 'No connection', detail: `${failure}. ${age}` };
	}
	return frozen || !state ? { severity: 'INFO', title: frozen ? 'View frozen' : 'Connecting', detail: age } : state.consensus.verdict;
}

/** Returns the content of each visible region of the page by its id. */
export function regions(page) {
	const { application, consensus, node, operations } = page.state;
	const view = page.showsCluster ? clusterDetails(page) : {
		panels: [jobs(page), primitivePanels(page)],
		side: [instances(page), persistence(page.state.persistence), events(page)],
	};
	const answers = [...page.permissions.values()];
	const isReadOnly = !operations || (answers.includes(false) && !answers.includes(true));
	return {
		...view,
		application: name(application ?? 'Atomix'),
		cluster: consensus.cluster && ['cluster ', name(consensus.cluster)],
		viewpoint: ['Seen from ', h('b', node), ` · times in ${ZONE}`, isReadOnly && ' · read-only'],
	};
}

function instances(page) {
	const { members, registry, consensus, inventory } = page.state;
	const holders = members.map(({ member, status }) => ({
		id: member.id,
		duty: member.id === consensus.leader ? 'Holds the data, and coordinates' : 'Holds the data',
		state: status?.state === 'RUNNING' ? badge('GOOD', 'Running') : badge(status ? 'WARNING' : 'CRITICAL', words(role(status))),
	}));
	const connected = consensus.connected && inventory.value ? inventory.value.sessions.map((session) => session.node) : [];
	// A session that has used up half of its timeout has missed a keep-alive.
	const isHeard = (id) => inventory.value.sessions.some(({ node, remaining, timeout }) => node === id && seconds(remaining) >= seconds(timeout) / 2);
	const users = [...new Set(connected)].filter((id) => !holders.some((each) => each.id === id)).map((id) => ({
		id,
		duty: registry?.spares.includes(id) ? 'Spare: holds the data when needed' : 'Uses the cluster',
		state: isHeard(id) ? badge('GOOD', 'Connected') : badge('WARNING', 'No answer'),
	}));
	const all = [...holders, ...users];
	return panel('instances', 'Instances', all.length, expandable(page, 'instances', all, all.length, FIRST_ROWS, (shown) => h('ul',
		shown.map(({ id, duty, state }) => h('li', { 'data-key': id }, h('div', h('b', name(id)), h('small.line', duty)), state)))));
}

function persistence(status) {
	if (!status) {
		return null;
	}
	const [severity, title, meaning] = PERSISTENCE[status.state];
	return panel('persistence', 'Persistence', null,
		h('dl', figure('Data', badge(severity, title), 'persistent'),
			status.state === 'ON' && [
				figure('Archive', `${number(Math.ceil(status.size / 1024))} KiB`),
				figure('Behind by', `${seconds(status.lag).toFixed(1)} s`)]),
		h('p.empty', meaning, status.state === 'ON' && status.archive && h('small.line', `Archive: ${status.archive}`)));
}

function events(page) {
	const items = page.state.events;
	const entry = (event) => h('li', { 'data-key': event.number, 'data-severity': event.severity },
		h('span', withTick(event.text)), h('time', { datetime: event.time }, event.late && 'before ', clock(event.time)));
	return panel('events', 'Recent events', null, items.length === 0 ? h('p.empty', 'Nothing has changed.')
		: expandable(page, 'events', items, items.length, FIRST_EVENTS, (shown) => h('ol', shown.map(entry))));
}
