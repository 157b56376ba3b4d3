// The building blocks of both views: panels, tables and buttons.

import { h } from './dom.js';
import { clock, number } from './format.js';

export const FIRST_ROWS = 5;

// As in ClusterView.
const PAGE_SIZE = 20;

export function panel(id, title, count, ...content) {
	return h('section.panel.card', { id, 'data-key': id, 'aria-label': title, tabindex: -1 },
		h('h2', title, count !== null && [' ', h('span.count', number(count))]), content);
}

/**
 * Returns a button for an operation, unless the user may not perform it. With 'counted', the name
 * of a number in the survey of a queue, the question says how many tasks it is about.
 */
export function button(page, label, operation, parameters, question, consequence, counted) {
	const subject = [parameters.name, parameters.task && `task ${parameters.task}`, parameters.tick && clock(parameters.tick),
		'group' in parameters && (parameters.group ? `group ${parameters.group}` : 'default group')].filter(Boolean).join(', ');
	return page.isAllowed(operation) && h('button', {
		// Pause and Resume are one button, which keeps the focus.
		'data-key': operation.replace('resume', 'pause'),
		'aria-label': subject ? `${label}: ${subject}` : null,
		'data-action': JSON.stringify({ label, operation, parameters, question, consequence, counted }),
	}, label);
}

/** Returns a button that adds its id to the expanded parts of the page, or removes it. */
export function toggle(page, id, label, subject) {
	return h('button', { 'data-expand': id, 'aria-expanded': String(page.expanded.has(id)), 'aria-label': subject && `${label}: ${subject}` }, label);
}

/** Shows the first items, and the others on request. One that is in use stays when others overtake it. */
export function expandable(page, id, items, total, first, show, isInUse) {
	const open = page.expanded.has(id);
	const shown = items.filter((item, index) => open || index < first || isInUse?.(item));
	return [show(shown), items.length > first && h('footer',
		h('small', `${number(shown.length)} of ${number(total)}`, open && total > shown.length && '. Filter to find the others.'),
		toggle(page, id, open ? 'Show fewer' : 'Show more'))];
}

/** Returns a button that sets some of the choices of the page, by their ids. */
export function choice(values, attributes, ...label) {
	return h('button', { 'data-choose': JSON.stringify(values), ...attributes }, label);
}

export const offsetOf = (page, id) => (page.expanded.has(id) ? page.choices.get(id) ?? 0 : 0);
export const lastOffset = (total) => Math.floor(Math.max(0, total - 1) / PAGE_SIZE) * PAGE_SIZE;

/** Shows the first items, and on request a page at a time. The caller loads the page at 'offsetOf'. */
export function paged(page, id, { items, offset, total }, first, show) {
	const open = page.expanded.has(id);
	const shown = open ? items : items.slice(0, first);
	const last = lastOffset(total);
	const targets = { First: 0, Previous: Math.max(0, offset - PAGE_SIZE), Next: Math.min(last, offset + PAGE_SIZE), Last: last };
	// A button that is really disabled would lose the focus.
	const turns = Object.entries(targets).map(([label, target]) => choice({ [id]: target },
		{ 'data-key': label, 'aria-label': `${label} page: ${id}`, 'aria-disabled': String(page.frozen || target === offset) }, label));
	return [show(shown), total > first && h('footer',
		h('small', `${number(offset + 1)}–${number(offset + shown.length)} of ${number(total)}`),
		h('div.actions', open && last > 0 && turns), toggle(page, id, open ? 'Show fewer' : 'Show more', id))];
}

/**
 * The roles keep it a table for screen readers where a phone lays it out as a list. What 'details'
 * returns for an item is shown below its row.
 */
export function table(title, columns, items, details = () => null) {
	const cells = Object.entries(columns).filter(([, cell]) => cell);
	const rows = (item) => {
		const key = [item.type, item.name, item.partition, item.id].join();
		const below = details(item);
		return [
			h('tr', { role: 'row', 'data-key': key, tabindex: -1 }, cells.map(([label, cell], i) => (i === 0
				? h('th', { role: 'rowheader', scope: 'row' }, cell(item)) : h('td', { role: 'cell', 'data-key': label, 'data-label': label }, cell(item))))),
			below && h('tr.details', { role: 'row', 'data-key': `details ${key}`, tabindex: -1 }, h('td', { role: 'cell', colspan: cells.length }, below)),
		];
	};
	return h('table', { role: 'table', 'aria-label': title },
		h('thead', h('tr', { role: 'row' }, cells.map(([label]) => h('th', { role: 'columnheader', scope: 'col', 'data-label': label },
			label === 'Actions' ? h('span.unseen', label) : label)))),
		h('tbody', items.map(rows)));
}

/** The message of a failed read says that the read had no effect, which would be taken for the last operation. */
export const readProblem = (problem) => `${problem.replace(/\. The operation had no effect/g, '')}.`;

export function lastKnown(problem, known) {
	return h('p.notice', `${readProblem(problem)} `, known ? `Showing the state as of ${clock(known.time)}.` : 'Nothing is known yet.');
}

/**
 * Shows data that is only requested from the application while it is on the page. 'show' is also
 * told whether the data is that of the path, or still that of the one before.
 */
export function onDemand(page, id, path, show) {
	const { value, valuePath, time, problem } = page.details(id, path);
	return [problem && (value ? lastKnown(problem, { time }) : h('p.notice', readProblem(problem))), value ? show(value, valuePath === path) : !problem && h('p.empty', 'Loading')];
}
