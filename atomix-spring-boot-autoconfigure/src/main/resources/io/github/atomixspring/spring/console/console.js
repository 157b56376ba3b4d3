// Asks the application for the state, keeps what was last known, and carries out operations.

import { sample, WINDOW } from './cluster.js';
import { focusNear, h, keepingFocus, placeOf, update } from './dom.js';
import { number, withTick } from './format.js';
import { offsetOf, readProblem } from './panels.js';
import { hasMoved, isAiming, noteLayout, stopAiming } from './pointer.js';
import * as views from './views.js';

const INTERVAL = 500;
const DETAILS_INTERVAL = 2000;
const MIN_PAUSE = 100;
const STATE_TIMEOUT = 3000;
const OPERATION_TIMEOUT = 30000;
const THEME = 'atomix-console-theme';
const VIEW = 'atomix-console-view';
const UNKNOWN = 'The operation may have taken effect: check before you repeat it';

const element = (id) => document.getElementById(id);

// Histories of jobs and lists of tasks by their id: { path, value, valuePath, time, problem, asked, answered, isShown }.
const details = new Map();

// Where the focus has last been in the main part of the page.
let lastPlace = [];

const page = {
	state: null,
	failure: null,
	frozen: false,
	filter: '',
	// The last answers, which outlast an outage: { value, time, filter }.
	inventory: null,
	jobs: null,
	// The names of the task queues, as they were without a filter.
	queueNames: [],
	// When each member last answered, and how far it was: { time, lastIndex }.
	heard: new Map(),
	samples: [],
	expanded: new Set(),
	// What was chosen or typed in the panels, such as the offset of a list, by its id.
	choices: new Map(),
	showsCluster: false,
	// When each listed lock was granted, by its token and name.
	grantTimes: new Map(),
	// Whether the user may perform each operation that a view has offered; null until that is known.
	permissions: new Map(),
	isAllowed(operation) {
		if (this.state.operations && !this.permissions.has(operation)) {
			this.permissions.set(operation, null);
		}
		return this.state.operations && this.permissions.get(operation) === true;
	},
	// The last answer stays until that for a new path arrives, so that its buttons keep the focus.
	details(id, path) {
		const part = details.get(id) ?? {};
		details.set(id, Object.assign(part, part.path !== path && { path, asked: -Infinity, problem: null }, { isShown: true }));
		return part;
	},
};

/** The application has answered, but not as hoped. */
class Refusal extends Error {
	constructor(message, status) {
		super(message);
		this.status = status;
	}
}

async function request(path, timeout, options = {}) {
	const url = new URL(path, import.meta.url);
	// Inherited from an address with credentials, they would make fetch fail.
	url.username = url.password = '';
	const response = await fetch(url, {
		...options,
		headers: { 'X-Requested-With': 'XMLHttpRequest' },
		redirect: 'manual',
		signal: AbortSignal.timeout(timeout),
	});
	if (response.ok) {
		return response;
	}
	if (response.status === 401 || response.type === 'opaqueredirect') {
		throw new Refusal('You are signed out: reload the page', 401);
	}
	if (response.headers.get('Content-Type')?.startsWith('text/plain')) {
		throw new Refusal(await response.text(), response.status);
	}
	// Such an error can come from a proxy that has given up on a request that goes on.
	const doubt = options.method === 'POST' && response.status >= 500 ? `. ${UNKNOWN}` : '';
	throw new Refusal(response.status === 403 ? 'You are not allowed to do this' : `The request failed with the status ${response.status}${doubt}`, response.status);
}

async function post(operation, parameters, csrf, timeout) {
	return request(`operations/${operation}`, timeout, { method: 'POST', body: new URLSearchParams({ ...parameters, ...csrf }) });
}

const describe = (error) => (error instanceof Refusal ? error.message : 'The application does not answer');

const read = (path) => request(path, STATE_TIMEOUT).then((response) => response.json()).catch((error) => ({ problem: describe(error) }));

async function poll() {
	const began = performance.now();
	try {
		if (!page.frozen && !document.hidden) {
			await refresh();
			noteLayout();
			render();
			await checkPermissions();
			loadDetails();
		}
	}
	finally {
		setTimeout(poll, Math.max(MIN_PAUSE, began + INTERVAL - performance.now()));
	}
}

async function refresh(evenIfFrozen) {
	const filter = element('filter').value.trim();
	try {
		const state = await (await request(`state?${new URLSearchParams({ filter, offset: offsetOf(page, 'jobs') })}`, STATE_TIMEOUT)).json();
		if (evenIfFrozen || !page.frozen) {
			accept(state, filter);
		}
	}
	catch (error) {
		page.failure = describe(error) + (error instanceof Refusal ? '' : ': try the console of another instance');
	}
}

/** Sends each new operation once as a dry run, which meets the same security rules as the real one. */
async function checkPermissions() {
	const unknown = [...page.permissions.keys()].filter((operation) => page.permissions.get(operation) === null);
	if (unknown.length === 0 || page.failure) {
		return;
	}
	// One after the other, because each request may replace the CSRF token.
	for (const operation of unknown) {
		page.permissions.set(operation, await isPermitted(operation));
	}
	render();
}

/** Returns null without an answer, so that the next poll asks again. */
async function isPermitted(operation) {
	let csrf;
	try {
		csrf = await (await request('csrf', STATE_TIMEOUT)).json();
		await post(operation, { 'dry-run': true }, csrf, STATE_TIMEOUT);
		return true;
	}
	catch (error) {
		if (!(error instanceof Refusal) || error.status >= 500) {
			return null;
		}
		// Any other refusal is a mistake in the setup, which pressing the button explains.
		return !(csrf && [401, 403].includes(error.status));
	}
}

async function loadDetails() {
	const isDue = ({ asked }) => (page.frozen ? asked === -Infinity : performance.now() - asked > DETAILS_INTERVAL);
	await Promise.all([...details.values()].filter(isDue).map(async (part) => {
		const { path } = part;
		const asked = performance.now();
		part.asked = asked;
		const { value, problem } = await read(path);
		if (part.path === path && asked > (part.answered ?? 0)) {
			Object.assign(part, { problem, answered: asked }, (value || part.valuePath !== path) && { value, valuePath: path, time: page.state.time });
			noteLayout();
			render();
		}
	}));
}

/** The cluster counts the age of a lock up to its latest log entry, so the earliest estimate is the best. */
function grantTimes({ value, time }) {
	return new Map(value.primitives.filter(({ figures }) => 'heldMillis' in figures).map(({ token, name, figures }) => {
		const key = `${token} ${name}`;
		return [key, Math.min(page.grantTimes.get(key) ?? Infinity, Date.parse(time) - figures.heldMillis)];
	}));
}

function accept(state, filter) {
	if (filter !== page.filter && state.inventory.value) {
		const count = Object.values(state.inventory.value.counts).reduce((sum, each) => sum + each, state.jobs.value?.total ?? 0);
		update(element('matches'), `Matches: ${count}`);
	}
	Object.assign(page, { state, filter, failure: null });
	for (const part of ['inventory', 'jobs']) {
		if (state[part].value) {
			page[part] = { value: state[part].value, time: state.time, filter };
		}
	}
	if (page.inventory?.filter === '') {
		page.queueNames = page.inventory.value.primitives.filter(({ type }) => type === 'TASK_QUEUE').map(({ name }) => name).sort();
	}
	page.grantTimes = page.inventory ? grantTimes(page.inventory) : page.grantTimes;
	page.heard = new Map(state.members.map(({ member, status }) => [
		member.id, status ? { time: state.time, lastIndex: status.lastIndex } : page.heard.get(member.id)]));
	const at = performance.now();
	page.samples = [...page.samples.filter((each) => at - each.at < WINDOW), sample(state, at)];
}

function render() {
	const verdict = views.verdict(page);
	const isHeld = isAiming();
	// A hidden page asks nothing, so its tab must not go on saying that all is well.
	document.title = `${document.hidden ? '' : `${verdict.title} · `}${page.state?.application ?? 'Atomix'} console`;
	document.body.dataset.severity = verdict.severity;
	document.body.classList.toggle('outdated', Boolean(page.failure));
	renderBanner(verdict, page.state?.consensus.problems ?? [], isHeld);
	page.showsCluster = location.hash === '#cluster-details';
	for (const [view, isShown] of [['overview', !page.showsCluster], ['cluster-details', page.showsCluster]]) {
		element(`${view}-view`).hidden = !isShown;
		document.querySelector(`nav [href="#${view}"]`).setAttribute('aria-current', isShown ? 'page' : 'false');
	}
	if (page.state) {
		details.forEach((part) => { part.isShown = false; });
		keepingFocus(() => Object.entries(views.regions(page)).forEach(([id, content]) => (isHeld && id === 'panels') || update(element(id), content)));
		details.forEach((part, id) => part.isShown || details.delete(id));
	}
}

/** While the rows stand still, the banner keeps its height, and problems that need a new line go beside the verdict. */
function renderBanner(verdict, problems, isHeld) {
	const banner = element('banner');
	banner.style.height = isHeld ? `${banner.getBoundingClientRect().height}px` : '';
	const lines = isHeld ? element('problems').children.length : problems.length;
	const others = problems.slice(lines);
	const detail = verdict.severity === 'WARNING' ? [...others, verdict.detail] : [verdict.detail, ...others];
	element('verdict').classList.toggle('crowded', others.length > 0);
	update(element('verdict'), h('h2', verdict.title), h('p', detail.join('. ')));
	update(element('problems'), problems.slice(0, lines).map((problem) => h('li', problem)));
}

function ask({ question, consequence, label, operation }) {
	const dialog = element('question');
	// A survey can arrive while another question is open, and one answer must not count for both.
	if (dialog.open) {
		return false;
	}
	update(element('question-title'), question);
	update(element('question-text'), consequence);
	update(element('confirm'), label);
	element('duration').hidden = operation !== 'pause-group';
	element('minutes').value = '';
	dialog.returnValue = '';
	dialog.showModal();
	return new Promise((resolve) => dialog.addEventListener('close', () => resolve(dialog.returnValue === 'yes'), { once: true }));
}

function tell(severity, text) {
	update(element('outcome'), h('div.card', { 'data-severity': severity }, h('p', text), h('button', { id: 'dismiss' }, 'Dismiss')));
}

/** Carries out what the button stood for when it was pressed, whatever its row has become since. */
async function perform(pressed) {
	const report = (severity, text) => tell(severity, `${pressed.question.slice(0, -1)}: ${text}`);
	const action = pressed.counted ? await withSurvey(pressed, report) : withGroupSize(pressed);
	if (!action || !await ask(action)) {
		return;
	}
	const minutes = element('minutes').value;
	report('INFO', 'Waiting for the cluster');
	try {
		const csrf = await (await request('csrf', OPERATION_TIMEOUT)).json();
		const response = await post(action.operation, { ...action.parameters, ...minutes && { minutes } }, csrf, OPERATION_TIMEOUT);
		tell('GOOD', withTick(await response.text()));
	}
	catch (error) {
		report('CRITICAL', error instanceof Refusal ? error.message : `No answer. ${UNKNOWN}`);
	}
	// Even a frozen view must not go on offering what has just been done.
	await refresh(true);
	stopAiming();
	render();
	details.forEach((part) => { part.asked = -Infinity; });
	loadDetails();
}

/** Counts the tasks for a question. With the mark of that moment, the cluster touches no others. */
async function withSurvey(action, report) {
	const { value, problem } = await read(`survey?${new URLSearchParams({ queue: action.parameters.name })}`);
	if (!value) {
		return report('CRITICAL', `The tasks cannot be counted. ${readProblem(problem)}`);
	}
	const count = value[action.counted];
	if (count === 0 && action.counted === 'dead') {
		return report('INFO', 'No task is dead any more');
	}
	return {
		...action,
		parameters: { ...action.parameters, mark: value.mark, count },
		label: `${action.label.split(' ')[0]} ${number(count)} ${count === 1 ? 'task' : 'tasks'}`,
		consequence: `This is about ${number(count)} ${count === 1 ? 'task' : 'tasks'}. ${action.consequence}`,
	};
}

/** The number is not in the button, which would otherwise count as another one whenever a task ends. */
function withGroupSize(action) {
	const group = action.operation === 'empty-group'
		&& details.get(`groups ${action.parameters.name}`)?.value?.find(({ name }) => name === action.parameters.group);
	const count = group && group.pending + group.delayed + group.dead;
	return count ? { ...action, consequence: `This is about ${number(count)} ${count === 1 ? 'task' : 'tasks'} at the moment. ${action.consequence}` } : action;
}

const systemIsDark = matchMedia('(prefers-color-scheme: dark)');

function applyTheme() {
	const theme = sessionStorage.getItem(THEME) ?? (systemIsDark.matches ? 'dark' : 'light');
	document.documentElement.dataset.theme = theme;
	element('dark').setAttribute('aria-pressed', theme === 'dark');
}

const buttons = {
	cancel: () => element('question').close(),
	confirm: () => element('question').close('yes'),
	dismiss() {
		update(element('outcome'));
		focusNear(lastPlace);
	},
	dark() {
		sessionStorage.setItem(THEME, document.documentElement.dataset.theme === 'dark' ? 'light' : 'dark');
		applyTheme();
	},
	freeze() {
		page.frozen = !page.frozen;
		element('freeze').setAttribute('aria-pressed', page.frozen);
		element('filter').disabled = page.frozen;
		render();
	},
};

function choose(values) {
	Object.entries(values).forEach(([id, value]) => page.choices.set(id, value));
	render();
	loadDetails();
}

/** Moves the text of the filter to the search for a task. */
async function searchIn(queue) {
	page.expanded.add(`tasks ${queue}`);
	page.choices.set(`key ${queue}`, element('filter').value);
	element('filter').value = '';
	await refresh(true);
	render();
	document.querySelector(`[data-choice="${CSS.escape(`key ${queue}`)}"]`)?.focus();
	loadDetails();
}

function saveView() {
	sessionStorage.setItem(VIEW, JSON.stringify({ filter: element('filter').value, expanded: [...page.expanded], choices: [...page.choices] }));
}

function restoreView() {
	const view = JSON.parse(sessionStorage.getItem(VIEW));
	sessionStorage.removeItem(VIEW);
	if (view && performance.getEntriesByType('navigation')[0]?.type === 'reload') {
		element('filter').value = view.filter;
		Object.assign(page, { expanded: new Set(view.expanded), choices: new Map(view.choices) });
	}
}

// Another filter starts at the first page of the jobs.
element('filter').addEventListener('input', () => page.choices.delete('jobs'));
element('panels').addEventListener('input', ({ target }) => choose({ [target.dataset.choice]: target.value }));

document.querySelector('main').addEventListener('focusin', ({ target }) => { lastPlace = placeOf(target); });

document.addEventListener('click', ({ target }) => {
	const button = target.closest('button');
	if (button?.dataset.action && hasMoved(button.dataset.action)) {
		tell('WARNING', 'The rows have moved, and now stand still. Check the row, and press again');
		return;
	}
	if (button && button.id !== 'dismiss') {
		stopAiming();
	}
	if (button?.dataset.action) {
		perform(JSON.parse(button.dataset.action));
	}
	else if (button?.dataset.search) {
		searchIn(button.dataset.search);
	}
	else if (button?.dataset.choose && button.ariaDisabled !== 'true') {
		choose(JSON.parse(button.dataset.choose));
	}
	else if (button?.dataset.expand) {
		if (!page.expanded.delete(button.dataset.expand)) {
			page.expanded.add(button.dataset.expand);
			page.choices.delete(button.dataset.expand);
		}
		render();
		loadDetails();
	}
	else {
		buttons[button?.id]?.();
	}
});

restoreView();
poll();
document.addEventListener('visibilitychange', render);
window.addEventListener('pagehide', saveView);
window.addEventListener('hashchange', render);
systemIsDark.addEventListener('change', applyTheme);
applyTheme();
