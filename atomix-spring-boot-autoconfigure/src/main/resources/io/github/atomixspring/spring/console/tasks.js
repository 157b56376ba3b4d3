// The row of a task queue, and the tasks below it.

import { h } from './dom.js';
import { ago, badge, clock, excerpt, name, NONE, number, relative, rootCause, timeSpan, words } from './format.js';
import { groupsOf } from './groups.js';
import { button, choice, expandable, FIRST_ROWS, lastOffset, offsetOf, onDemand, paged, table, toggle } from './panels.js';

const FIRST_TASKS = 3;

// As in RequestArguments.
const MAX_KEY_LENGTH = 256;

// The labels of the lists by the names of their figures, the most urgent first.
const STATES = { dead: 'Dead', retrying: 'Retrying', pending: 'Due', delayed: 'Delayed', running: 'Running' };

const OUTCOMES = { COMPLETED: 'GOOD', CANCELED: 'INFO', REPLACED: 'INFO', DELETED: 'WARNING' };

const wasAttempted = ({ attempts, failure }) => attempts > 0 || Boolean(failure);

const groupLine = (group) => group && h('small.line', 'Group ', h('b', name(group)));

const listOf = ({ selection }) => selection.state?.toLowerCase() ?? 'retrying';

export function queueColumns(page) {
	const waiting = (figures) => figures.pending + (figures.delayed ?? 0);
	return {
		Name: (queue) => [name(queue.name), queue.figures.paused > 0 && [' ', badge('WARNING', 'Paused')], retries(queue.figures)],
		Waiting: ({ figures }) => [number(waiting(figures)), figures.delayed > 0 && h('small.line', `${number(figures.delayed)} delayed`)],
		Running: ({ figures: { running, clusterConcurrency } }) => [number(running),
			clusterConcurrency > 0 && h('small.line', { title: 'The concurrency of the whole cluster' }, `at most ${number(clusterConcurrency)}`)],
		Completed: ({ figures }) => number(figures.completed),
		Dead: ({ figures: { dead, blockedKeys } }) => [dead > 0 ? badge('CRITICAL', number(dead)) : '0',
			blockedKeys > 0 && h('small.line', `${number(blockedKeys)} ${blockedKeys === 1 ? 'key' : 'keys'} blocked`)],
		Listeners: ({ figures }) => (waiting(figures) > 0 && figures.consumers === 0 ? badge('WARNING', 'None') : number(figures.consumers)),
		Actions: (queue) => h('div.actions', pauseOrResume(page, queue), toggle(page, `tasks ${queue.name}`, 'Tasks', queue.name)),
	};
}

function retries({ retrying, failing }) {
	return retrying > 0 && [failing > 0 && [' ', badge('CRITICAL', 'Failing')],
		h('small.line', { title: 'Waiting and running tasks that have had an attempt without success' }, `${number(retrying)} retrying`)];
}

function pauseOrResume(page, { name: queue, figures }) {
	return figures.paused > 0
		? button(page, 'Resume', 'resume-queue', { name: queue }, `Resume “${queue}”?`, 'Listeners get its tasks again.')
		: button(page, 'Pause', 'pause-queue', { name: queue }, `Pause “${queue}”?`,
			'No listener gets a task until it is resumed. Running tasks continue, and new ones can be submitted.');
}

/** Says where a task is found, since the filter is the first field that offers itself for a key. */
export function searchHint({ queueNames }) {
	return ['No queue has such a name. To find a task by its key or ID, search under “Tasks” of its queue.',
		h('div.actions', queueNames.slice(0, FIRST_ROWS).map((queue) => h('button', { 'data-key': queue, 'data-search': queue }, 'Search in ', name(queue))))];
}

export function tasksOf(page, { name: queue, figures }) {
	const [stateId, keyId] = [`state ${queue}`, `key ${queue}`];
	if (!page.expanded.has(`tasks ${queue}`)) {
		[stateId, keyId].forEach((id) => page.choices.delete(id));
		return null;
	}
	// It is chosen once, so that the list does not change its subject while someone reads it.
	if (!page.choices.has(stateId)) {
		page.choices.set(stateId, Object.keys(STATES).find((each) => figures[each] > 0) ?? 'pending');
	}
	const state = page.choices.get(stateId);
	const key = page.choices.get(keyId) ?? '';
	const showsGroups = state === 'groups';
	const isSearch = key.trim() !== '';
	const offset = Math.min(offsetOf(page, `${state} ${queue}`), lastOffset(figures[state] ?? 0));
	const tabs = Object.entries(STATES).map(([each, label]) => choice({ [stateId]: each, [keyId]: '' },
		{ 'aria-label': `${label} tasks: ${queue}`, 'aria-pressed': String(!isSearch && each === state) }, label, ' ', h('small', number(figures[each] ?? 0))));
	// Only another page of the same list may stand in, since any other answer would be taken for the new one.
	const show = (found, isCurrent) => (isCurrent || (!isSearch && !found.selection.key && listOf(found) === state)
		? results(page, found, figures, isCurrent) : h('p.empty', isSearch ? 'Searching' : 'Loading'));
	const groupsTab = choice({ [stateId]: 'groups', [keyId]: '' }, { 'aria-label': `Groups: ${queue}`, 'aria-pressed': String(showsGroups) }, 'Groups');
	const prompt = showsGroups ? 'Find a group by its name' : 'Find a task by its key or ID';
	const content = () => (showsGroups ? groupsOf(page, queue, key.length > MAX_KEY_LENGTH ? key.trim() : key)
		: onDemand(page, `tasks ${queue}`, `tasks?${new URLSearchParams(isSearch ? { queue, key } : { queue, state, offset })}`, show));
	return h('div.inset',
		h('div.toolbar', { 'data-key': 'toolbar' }, h('div.actions', tabs, groupsTab), h('input', {
			type: 'search', value: key, 'data-choice': keyId, maxlength: 512, autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false',
			placeholder: prompt, 'aria-label': `${prompt}: ${queue}`,
		})),
		key.trim().length > MAX_KEY_LENGTH ? h('p.empty', `Nothing is found, since keys and names have at most ${MAX_KEY_LENGTH} characters.`) : content(),
		h('div.actions.all', !isSearch && queueActions(page, queue, state, figures)));
}

function queueActions(page, queue, state, { dead, consumers }) {
	const forAll = (verb, operation, consequence) => button(page, `${verb} all dead tasks`, operation, { name: queue },
		`${verb} the dead tasks of “${queue}”?`, `${consequence} Tasks that die from now on are left alone.`, 'dead');
	return [
		state === 'dead' && dead > 1 && [
			forAll('Retry', 'retry-dead-tasks', 'Listeners get them again, including those that are not listed here.'),
			forAll('Delete', 'delete-dead-tasks', 'This includes those that are not listed here, and cannot be undone.')],
		consumers === 0 && button(page, 'Forget queue', 'forget-queue', { name: queue }, `Forget “${queue}”?`,
			'No instance listens to this queue. All its tasks are deleted, which cannot be undone.', 'tasks'),
	];
}

function results(page, found, figures, isCurrent) {
	const { selection: { queue, key }, tasks, finished } = found;
	if (tasks.length + finished.length === 0) {
		return h('p.empty', key
			? ['No task has exactly the key or ID “', name(key.trim()), '”.',
				h('small.line', 'Check the text and the queue. A task that still waits in the outbox is not found, and finished ones are only remembered for a while.')]
			: `No task is ${STATES[listOf(found)].toLowerCase()}.`);
	}
	return [tasks.length > 0 && list(page, found, figures, isCurrent), finished.length > 0 && records(page, queue, finished)];
}

function records(page, queue, finished) {
	const time = (instant) => (instant ? [clock(instant), h('small.line', ago(instant, page.state))] : NONE);
	const columns = {
		'Finished task': ({ id, key, outcome, group }) => [badge(OUTCOMES[outcome], words(outcome)), ' ', name(key ?? `Task ${id}`), key && h('small.line', `ID ${id}`), groupLine(group)],
		Submitted: ({ submittedAt }) => time(submittedAt),
		Finished: ({ finishedAt }) => time(finishedAt),
		Attempts: ({ attempts, operatorRetries, startedAt, finishedAt }) => [number(attempts),
			operatorRetries > 0 && h('small.line', `retried by an operator${operatorRetries > 1 ? ` ${number(operatorRetries)} times` : ''}`),
			startedAt && h('small.line', describeRun(attempts, Date.parse(finishedAt) - Date.parse(startedAt)))],
		Instance: ({ instance }) => name(instance),
	};
	return h('div.records', { 'data-key': 'records' },
		expandable(page, `finished ${queue}`, finished, finished.length, FIRST_ROWS, (shown) => table(`Finished tasks of ${queue}`, columns, shown)));
}

function describeRun(attempts, millis) {
	return `${attempts > 1 ? 'the last took' : 'took'} ${millis < 1000 ? `${Math.max(0, millis)} ms` : timeSpan(millis)}`;
}

function list(page, { selection, tasks }, figures, isCurrent) {
	const { queue, key, offset } = selection;
	const state = key ? tasks[0].state.toLowerCase() : listOf({ selection });
	const items = tasks.map((found) => ({ ...found.task, state: found.state.toLowerCase(), orderingKey: found.orderingKey }));
	const detailsId = (task) => `task ${task.id} ${queue}`;
	const columns = {
		Task: (task) => [(key || state === 'retrying') && [badge(task.state === 'dead' ? 'CRITICAL' : 'INFO', STATES[task.state]), ' '], describeTask(task)],
		Due: items.some((task) => task.state === 'delayed') && (({ dueAt }) => (dueAt ? [relative(dueAt, page.state), h('small.line', clock(dueAt))] : NONE)),
		Attempts: items.some(wasAttempted) && ((task) => (wasAttempted(task) ? describeAttempts(task, page.state) : NONE)),
		Actions: (task) => h('div.actions', isCurrent && taskActions(page, queue, task), toggle(page, detailsId(task), 'Details', `${queue}, task ${task.id}`)),
	};
	const show = (shown) => table(`${STATES[state]} tasks of ${queue}`, columns, shown, (task) => page.expanded.has(detailsId(task)) && taskDetails(task));
	return key ? show(items) : paged(page, `${state} ${queue}`, { items, offset, total: Math.max(figures[state], offset + items.length) }, FIRST_TASKS, show);
}

function taskActions(page, queue, { id, key, state, orderingKey }) {
	const action = (label, operation, consequence) => button(page, label, operation, { name: queue, task: id, key: key ?? '', state },
		`${label} task ${key ? `“${key}”` : id} of “${queue}”?`, consequence);
	const successors = orderingKey ? ` Later tasks of “${orderingKey}” run without it.` : '';
	return [
		state === 'dead' && action('Retry', 'retry-task', 'A listener gets the task again, with all its attempts.'),
		state === 'delayed' && action('Run', 'retry-task', 'The task becomes due now.'),
		state !== 'running' && action('Delete', 'delete-task', `No listener gets the task any more.${successors} This cannot be undone.`),
	];
}

function describeTask({ id, key, state, group, orderingKey, payload, size }) {
	return [name(key ?? `Task ${id}`), groupLine(group),
		orderingKey && h('small.line', state === 'dead' ? 'Blocks the ordering key ' : 'Ordering key ', h('b', name(orderingKey))),
		h('code.line.excerpt', name(payload)),
		// Numbers have their digits as the payload, unless an earlier release has submitted them.
		size <= 8 && payload.length === 2 + 2 * size && /^0x[\da-f]+$/.test(payload)
			&& h('small.line', `As a number: ${BigInt.asIntN(8 * size, BigInt(payload))}`)];
}

function describeAttempts({ attempts, failure }, state) {
	return [number(attempts), failure && [h('small', ', last failed ', ago(failure.time, state)), excerpt(failure.exception), rootCause(failure.stackTrace)]];
}

function taskDetails({ id, payload, size, failure }) {
	return [
		h('small.line', `Task ${id} has ${number(size)} bytes. Its payload begins with:`), h('pre.payload', { tabindex: 0 }, payload),
		failure && [h('small.line', 'Last failure:'), h('pre', { tabindex: 0 }, failure.stackTrace || failure.exception)],
	];
}
