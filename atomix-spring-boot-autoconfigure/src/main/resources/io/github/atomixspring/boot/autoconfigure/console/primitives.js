// The panels of task queues, locks and the other primitives.

import { h } from './dom.js';
import { badge, clock, excerpt, name, NONE, number, relative, sum, timeSpan, words } from './format.js';
import { button, expandable, FIRST_ROWS, lastKnown, onDemand, panel, table, toggle } from './panels.js';

const FIRST_TASKS = 3;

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
function primitives(page, { id, title, isOfType, empty }, columns, details) {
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
		(shown) => table(title, { Name: (item) => name(item.name), ...columns }, shown, details)));
}

/** Tokens have sixteen digits, and only the last ones tell them apart. */
function token({ holder, token: value }) {
	return holder ? h('code', String(value).slice(0, -5), h('b', String(value).slice(-5))) : NONE;
}

function waiters({ waiting, next }, severity) {
	return waiting === 0 ? NONE : [badge(severity, number(waiting)), ' ', h('small', name(next.join(', ')), waiting > next.length && ', …')];
}

function taskQueues(page) {
	const columns = {
		Waiting: ({ figures }) => [number(figures.pending + (figures.delayed ?? 0)), figures.delayed > 0 && h('small.line', `${number(figures.delayed)} delayed`)],
		Running: counted('running'),
		Completed: counted('completed'),
		Dead: ({ figures }) => (figures.dead > 0 ? badge('CRITICAL', number(figures.dead)) : '0'),
		Listeners: ({ figures }) => (figures.pending + (figures.delayed ?? 0) > 0 && figures.consumers === 0 ? badge('WARNING', 'None') : number(figures.consumers)),
		Actions: (queue) => toggle(page, `tasks ${queue.name}`, 'Tasks', queue.name),
	};
	return primitives(page, { id: 'tasks', title: 'Task queues', isOfType: is('TASK_QUEUE') }, columns,
		(queue) => page.expanded.has(`tasks ${queue.name}`) && tasks(page, queue));
}

function tasks(page, { name: queue, figures }) {
	const detailsId = (task) => `task ${task.id} ${queue}`;
	const details = (task) => page.expanded.has(detailsId(task)) && taskDetails(task);
	const actions = (task, retry) => h('div.actions', retry,
		action(task, 'Delete', 'delete-task', 'No listener gets the task any more. This cannot be undone.'),
		toggle(page, detailsId(task), 'Details', `${queue}, task ${task.id}`));
	const list = (title, items, total, columns, ...more) => items.length > 0 && h('div', { 'data-key': title },
		expandable(page, `${title} ${queue}`, items, Math.max(total, items.length), FIRST_TASKS,
			(shown) => table(`${title}s of ${queue}`, { [title]: describeTask, ...columns }, shown, details), ''), more);
	const action = (task, label, operation, consequence) => button(page, label, operation, { name: queue, task: task.id },
		`${label} task ${task.key ? `“${task.key}”` : task.id} of “${queue}”?`, consequence);
	const forAll = (label, operation, consequence) => figures.dead > 1
		&& button(page, label, operation, { name: queue }, `${label} of “${queue}”?`, consequence);
	const attempts = (task) => (task.attempts === 0 && !task.failure ? NONE : [
		number(task.attempts),
		task.failure && h('small', ', last failed ', relative(task.failure.time, page.state)),
		task.failure && excerpt(task.failure.exception)]);
	return onDemand(page, `tasks?${new URLSearchParams({ queue })}`, ({ dead, pending, delayed }) => [
		dead.length + pending.length + delayed.length === 0 && h('p.empty', 'No task is waiting, and none is dead.'),
		list('Dead task', dead, figures.dead, {
			Attempts: attempts,
			Actions: (task) => actions(task, action(task, 'Retry', 'retry-task', 'A listener gets the task again, with all its attempts.')),
		}, h('div.actions.all', forAll('Retry all dead tasks', 'retry-dead-tasks', 'Listeners get them again, including those that are not listed here.'),
			forAll('Delete all dead tasks', 'delete-dead-tasks', 'This includes those that are not listed here, and cannot be undone.'))),
		list('Due task', pending, figures.pending, { Attempts: attempts, Actions: (task) => actions(task) }),
		list('Delayed task', delayed, figures.delayed, {
			Due: ({ dueAt }) => (dueAt ? [relative(dueAt, page.state), h('small.line', clock(dueAt))] : NONE),
			Attempts: attempts,
			Actions: (task) => actions(task, action(task, 'Run', 'retry-task', 'A listener gets the task now, instead of when it is due.')),
		}),
		figures.consumers === 0 && h('div.actions.all', button(page, 'Forget queue', 'forget-queue', { name: queue }, `Forget “${queue}”?`,
			'No instance listens to this queue. All its tasks are deleted, which cannot be undone.')),
	]);
}

function describeTask({ id, key, payload, size }) {
	return [name(key ?? `Task ${id}`), h('code.line.excerpt', name(payload)),
		size >= 1 && size <= 8 && h('small.line', `If the queue holds numbers: ${asNumber(payload, size)}`)];
}

/** The cluster does not know the type of a task, and the bytes of a Long or an Integer may look like text. */
function asNumber(payload, size) {
	const bytes = new TextEncoder().encode(payload);
	const hex = bytes.length === size ? `0x${[...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('')}` : payload;
	return BigInt.asIntN(8 * size, BigInt(hex));
}

function taskDetails({ id, payload, size, failure }) {
	return [
		h('small.line', `Task ${id} has ${number(size)} bytes. Its payload begins with:`), h('pre.payload', { tabindex: 0 }, payload),
		failure && [h('small.line', 'Last failure:'), h('pre', { tabindex: 0 }, failure.stackTrace || failure.exception)],
	];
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
