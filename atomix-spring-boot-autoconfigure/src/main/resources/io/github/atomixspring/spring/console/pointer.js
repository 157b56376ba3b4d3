// Keeps a click or a tap from hitting the button of another row than the one that it was meant for.

const HOLD = 10000;

// How long a finger is on its way after the eye has chosen a button.
const REACH = 1000;

// The operation whose button the mouse has last moved on, or that a finger has hit by mistake: { action, at }, or null.
let aim = null;

// Where the buttons of operations have recently been: { until, boxes }.
let layouts = [];

let touch = null;

const isRecent = ({ until }) => performance.now() - until < REACH;

/** Nothing may move under a pointer that is about to click. */
export const isAiming = () => aim !== null && performance.now() - aim.at < HOLD;

export function stopAiming() {
	aim = null;
}

/** Is called before the page changes by itself. A finger cannot hover, so it is only seen when it is too late to stand still. */
export function noteLayout() {
	const boxes = [...document.querySelectorAll('#panels [data-action]')].map((button) => {
		const { left, top, width, height } = button.getBoundingClientRect();
		return { action: button.dataset.action, left: left + scrollX, top: top + scrollY, width, height };
	});
	layouts = [...layouts.filter(isRecent), { until: performance.now(), boxes }];
}

/** Returns whether the pressed button has taken the place of another one, and makes the rows stand still if so. */
export function hasMoved(action) {
	const wasTouched = ({ left, top, width, height }) => touch.x >= left && touch.x <= left + width && touch.y >= top && touch.y <= top + height;
	const moved = touch ? layouts.filter(isRecent).flatMap(({ boxes }) => boxes).some((box) => wasTouched(box) && box.action !== action)
		: aim !== null && aim.action !== action;
	aim = moved ? { action, at: performance.now() } : null;
	layouts = [];
	return moved;
}

document.addEventListener('pointermove', ({ target, pointerType }) => {
	if (pointerType === 'mouse') {
		const action = target.closest?.('#panels [data-action]')?.dataset.action;
		aim = action ? { action, at: performance.now() } : null;
	}
});
document.addEventListener('pointerdown', ({ pointerType, pageX, pageY }) => {
	touch = pointerType === 'mouse' ? null : { x: pageX, y: pageY };
});
['wheel', 'keydown'].forEach((type) => document.addEventListener(type, () => { aim = touch = null; }, { passive: true }));
