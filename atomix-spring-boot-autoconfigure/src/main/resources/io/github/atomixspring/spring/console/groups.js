// The groups of a task queue.

import { h } from './dom.js';
import { ago, badge, clock, name, NONE, number } from './format.js';
import { button, expandable, FIRST_ROWS, onDemand, table } from './panels.js';

/** Shows the largest groups, or the one with a name unless that is blank. */
export function groupsOf(page, queue, only) {
	const columns = {
		Group: (group) => [group.name ? name(group.name) : h('em', 'Without a group'), group.paused && [' ', badge('WARNING', 'Paused')],
			group.pausedUntil && h('small.line', `until ${clock(group.pausedUntil)}`)],
		Waiting: ({ pending, delayed }) => [number(pending + delayed), delayed > 0 && h('small.line', `${number(delayed)} delayed`)],
		Running: ({ running }) => number(running),
		Dead: ({ dead }) => (dead > 0 ? badge('CRITICAL', number(dead)) : '0'),
		'Oldest task': ({ oldestSubmittedAt }) => (oldestSubmittedAt ? ago(oldestSubmittedAt, page.state) : NONE),
		Actions: (group) => h('div.actions', actions(page, queue, group)),
	};
	return onDemand(page, `groups ${queue}`, `tasks?${new URLSearchParams({ queue, state: 'groups', group: only })}`, (groups, isCurrent) => {
		if (!isCurrent) {
			return h('p.empty', 'Searching');
		}
		if (groups.length === 0) {
			return h('p.empty', only.trim() ? ['No group with tasks or a pause has exactly the name “', name(only.trim()), '”.'] : 'No group has tasks or a pause.');
		}
		return h('div.groups', expandable(page, `groups ${queue}`, groups, groups.length, FIRST_ROWS,
			(shown) => table(`Largest groups of ${queue}`, columns, shown), ({ paused }) => paused));
	});
}

function actions(page, queue, { name: group, paused, pending, delayed, dead }) {
	const action = (label, operation, consequence) => button(page, label, operation, { name: queue, group },
		`${label} ${group ? `the group “${group}”` : 'the default group'} of “${queue}”?`, consequence);
	const tasks = group ? 'its tasks' : 'the tasks without a group';
	return [
		paused ? action('Resume', 'resume-group', `Listeners get ${tasks} again.`)
			: action('Pause', 'pause-group', `No listener gets ${tasks}, while other groups go on. Running tasks continue, and new ones can be submitted.`),
		pending + delayed + dead > 0 && action('Empty', 'empty-group',
			`This cancels ${tasks} that are waiting or dead, including those that arrive before you confirm. Running ones are not repeated. This cannot be undone.`),
	];
}
