// The panels of task queues, locks and the other primitives.

import { h } from './dom.js';
import { badge, name, NONE, number, sum, timeSpan, words } from './format.js';
import { button, expandable, FIRST_ROWS, lastKnown, panel, table } from './panels.js';
import { queueColumns, searchHint, tasksOf } from './tasks.js';

const is = (wanted) => (type) => type === wanted;
const holder = (item) => name(item.holder ?? NONE);
const counted = (key) => (item) => number(item.figures[key] ?? 0);

export function primitivePanels(page) {
	return [inventoryNotice(page), taskQueues(page), locks(page), elections(page), queues(page), others(page)];
}

function inventoryNotice({ state, inventory, filter }) {
	if (state.inventory.problem) {
		return [lastKnown(state.inventory.problem, inventory),
			inventory && inventory.filter !== filter && h('p.notice', 'The filter applies from the next refresh.')];
	}
	return !state.consensus.connected && h('p.notice', 'This is the last state that this instance knows. The holders may have lost their locks since.');
}

/** Without a text for that, a panel that has nothing to show is left out. */
function primitives(page, { id, title, isOfType, isInUse, empty, unmatched }, columns, details) {
	if (!page.inventory) {
		return null;
	}
	const { counts, primitives: all } = page.inventory.value;
	const items = all.filter(({ type }) => isOfType(type));
	const total = sum(Object.keys(counts).filter(isOfType).map((type) => counts[type]));
	if (total === 0) {
		const text = page.inventory.filter ? unmatched ?? (empty && 'No name matches the filter.') : empty;
		return text ? panel(id, title, 0, h('div.empty', text)) : null;
	}
	return panel(id, title, total, expandable(page, id, items, total, FIRST_ROWS,
		(shown) => table(title, { Name: (item) => name(item.name), ...columns }, shown, details), isInUse));
}

/** Tokens have sixteen digits, and only the last ones tell them apart. */
function token({ holder, token: value }) {
	return holder ? h('code', String(value).slice(0, -5), h('b', String(value).slice(-5))) : NONE;
}

function waiters({ waiting, next }, severity) {
	return waiting === 0 ? NONE : [badge(severity, number(waiting)), ' ', h('small', name(next.join(', ')), waiting > next.length && ', …')];
}

function taskQueues(page) {
	const isInUse = (queue) => page.expanded.has(`tasks ${queue.name}`);
	return primitives(page, { id: 'tasks', title: 'Task queues', isOfType: is('TASK_QUEUE'), isInUse, unmatched: searchHint(page) }, queueColumns(page), (queue) => tasksOf(page, queue));
}

function locks(page) {
	const heldFor = (lock) => {
		const granted = page.grantTimes.get(`${lock.token} ${lock.name}`);
		return granted === undefined ? 'Unknown' : timeSpan(Math.max(0, Date.parse(page.inventory.time) - granted));
	};
	return primitives(page, { id: 'locks', title: 'Locks', isOfType: is('LOCK'), empty: 'No lock is held.' }, {
		Holder: holder,
		'Held for': (lock) => (lock.holder ? heldFor(lock) : NONE),
		Waiting: (lock) => waiters(lock, 'WARNING'),
		'Fencing token': token,
		Actions: page.isAllowed('release-lock') && ((lock) => lock.holder && button(page, 'Release', 'release-lock',
			{ name: lock.name, token: lock.token }, `Take “${lock.name}” from ${lock.holder}?`,
			`The next in line gets the lock. The holder is notified, but not stopped: only a check of its fencing token, ${lock.token}, rejects its writes.`)),
	});
}

function elections(page) {
	return primitives(page, { id: 'elections', title: 'Leader elections', isOfType: is('ELECTION') },
		{ Leader: holder, 'Next in line': (item) => waiters(item, 'INFO'), Term: token });
}

function queues(page) {
	return primitives(page, { id: 'queues', title: 'Queues', isOfType: is('QUEUE') },
		{ Elements: counted('elements'), Waiting: (queue) => number(queue.waiting) });
}

function others(page) {
	const isOfType = (type) => !['ELECTION', 'LOCK', 'TASK_QUEUE', 'QUEUE'].includes(type);
	return primitives(page, { id: 'others', title: 'Maps and other shared data', isOfType }, {
		Type: ({ type }) => words(type),
		Size: ({ figures, waiting }) => Object.entries(waiting > 0 ? { ...figures, waiting } : figures)
			.map(([key, value]) => `${key}: ${number(value)}`).join(', ') || NONE,
	});
}
