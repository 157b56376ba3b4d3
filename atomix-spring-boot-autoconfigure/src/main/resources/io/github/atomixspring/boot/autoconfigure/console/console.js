// Asks the application for the state, keeps what was last known, and carries out operations.

import { h, update } from './dom.js';
import * as views from './views.js';

const INTERVAL = 500;
const MIN_PAUSE = 100;
const STATE_TIMEOUT = 3000;
const OPERATION_TIMEOUT = 30000;
const THEME = 'atomix-console-theme';

const element = (id) => document.getElementById(id);

const page = {
	state: null,
	failure: null,
	frozen: false,
	filter: '',
	// The last answers, which outlast an outage: { value, time, filter }.
	inventory: null,
	jobs: null,
	// When each member last answered, and how far it was: { time, lastIndex }.
	heard: new Map(),
	samples: [],
	expanded: new Set(),
};

/** The application has answered, but not as hoped. */
class Refusal extends Error {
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
		throw new Refusal('You are signed out: reload the page');
	}
	if (response.headers.get('Content-Type')?.startsWith('text/plain')) {
		throw new Refusal(await response.text());
	}
	throw new Refusal(response.status === 403 ? 'You are not allowed to do this' : `The request failed with the status ${response.status}`);
}

async function poll() {
	const began = performance.now();
	try {
		if (!page.frozen && !document.hidden) {
			await refresh();
			render();
		}
	}
	finally {
		setTimeout(poll, Math.max(MIN_PAUSE, began + INTERVAL - performance.now()));
	}
}

async function refresh() {
	const filter = element('filter').value.trim();
	try {
		const state = await (await request(`state?${new URLSearchParams({ filter })}`, STATE_TIMEOUT)).json();
		if (!page.frozen) {
			accept(state, filter);
		}
	}
	catch (error) {
		page.failure = error instanceof Refusal ? error.message : 'The application does not answer: try the console of another node';
	}
}

function accept(state, filter) {
	if (filter !== page.filter && state.inventory.value) {
		const count = Object.values(state.inventory.value.counts).reduce((sum, each) => sum + each, 0);
		update(element('matches'), `Matching primitives: ${count}`);
	}
	Object.assign(page, { state, filter, failure: null });
	for (const part of ['inventory', 'jobs']) {
		if (state[part].value) {
			page[part] = { value: state[part].value, time: state.time, filter };
		}
	}
	page.heard = new Map(state.members.map(({ member, status }) => [
		member.id, status ? { time: state.time, lastIndex: status.lastIndex } : page.heard.get(member.id)]));
	const at = performance.now();
	page.samples = [...page.samples.filter((sample) => at - sample.at < views.WINDOW), views.sample(state, at)];
}

function render() {
	const verdict = views.verdict(page);
	// A hidden page asks nothing, so its tab must not go on saying that all is well.
	document.title = `${document.hidden ? '' : `${verdict.title} · `}${page.state?.consensus.cluster ?? 'Atomix'} console`;
	document.body.dataset.severity = verdict.severity;
	document.body.classList.toggle('outdated', Boolean(page.failure));
	update(element('verdict'), h('h2', verdict.title), h('p', verdict.detail));
	if (page.state) {
		Object.entries(views.regions(page)).forEach(([id, content]) => update(element(id), content));
	}
}

function ask({ question, consequence, label }) {
	const dialog = element('question');
	update(element('question-title'), question);
	update(element('question-text'), consequence);
	update(element('confirm'), label);
	dialog.returnValue = '';
	dialog.showModal();
	return new Promise((resolve) => dialog.addEventListener('close', () => resolve(dialog.returnValue === 'yes'), { once: true }));
}

function tell(severity, text) {
	update(element('outcome'), h('div.card', { 'data-severity': severity }, h('p', text), h('button', { id: 'dismiss' }, 'Dismiss')));
}

/** Carries out what the button stood for when it was pressed, whatever its row has become since. */
async function perform(action) {
	if (!await ask(action)) {
		return;
	}
	tell('INFO', 'Waiting for the cluster');
	try {
		const csrf = await (await request('csrf', OPERATION_TIMEOUT)).json();
		const body = new URLSearchParams({ ...action.parameters, ...csrf });
		const response = await request(`operations/${action.operation}`, OPERATION_TIMEOUT, { method: 'POST', body });
		tell('GOOD', await response.text());
	}
	catch (error) {
		tell('CRITICAL', error instanceof Refusal ? error.message : 'No answer. The operation may have taken effect: check before you repeat it');
	}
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
	dismiss: () => update(element('outcome')),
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

document.addEventListener('click', ({ target }) => {
	const button = target.closest('button');
	if (button?.dataset.action) {
		perform(JSON.parse(button.dataset.action));
	}
	else if (button?.dataset.expand) {
		if (!page.expanded.delete(button.dataset.expand)) {
			page.expanded.add(button.dataset.expand);
		}
		render();
	}
	else {
		buttons[button?.id]?.();
	}
});

poll();
document.addEventListener('visibilitychange', render);
systemIsDark.addEventListener('change', applyTheme);
applyTheme();
