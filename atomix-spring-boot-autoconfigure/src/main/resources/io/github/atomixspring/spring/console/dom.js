// Builds and updates elements. Strings only ever become text or the values of attributes.

const SVG = new Set(['svg', 'rect', 'polyline', 'polygon']);

const isPresent = (value) => value !== null && value !== undefined && value !== false;

const nodes = (children) => children.flat(Infinity).filter(isPresent)
	.map((child) => (child instanceof Node ? child : document.createTextNode(child)));

/** Creates an element, such as h('p.note', { id: 'a' }, 'text'). The attributes are optional. */
export function h(selector, ...children) {
	const [tag, ...classes] = selector.split('.');
	const element = SVG.has(tag) ? document.createElementNS('http://www.w3.org/2000/svg', tag) : document.createElement(tag);
	element.classList.add(...classes);
	if (children[0]?.constructor === Object) {
		Object.entries(children.shift())
			.filter(([, value]) => isPresent(value))
			.forEach(([name, value]) => element.setAttribute(name, value));
	}
	element.append(...nodes(children));
	return element;
}

/**
 * Gives an element these children and changes no more than differs, so that the focus, a selection
 * and the place of a screen reader stay. An element with data-key never turns into another one.
 */
export function update(parent, ...children) {
	const unused = Map.groupBy(parent.childNodes, identity);
	const wanted = nodes(children).map((fresh) => {
		const old = unused.get(identity(fresh))?.shift();
		return old ? patch(old, fresh) : fresh;
	});
	unused.forEach((left) => left.forEach((node) => node.remove()));
	const focused = document.activeElement;
	wanted.forEach((node, index) => {
		if (parent.childNodes[index] !== node) {
			parent.insertBefore(node, parent.childNodes[index] ?? null);
		}
	});
	if (document.activeElement !== focused) {
		focused.focus({ preventScroll: true });
	}
}

/** Returns an element and its ancestors, the nearest first. The neighbors of a row come after it. */
export function placeOf(element) {
	const neighbors = element?.matches('tr') ? [element.nextElementSibling, element.previousElementSibling].filter(Boolean) : [];
	return element ? [element, ...neighbors, ...placeOf(element.parentElement)] : [];
}

/** Focuses the first element of a place, or else the nearest row or panel. Another button could be pressed by mistake. */
export function focusNear(place) {
	place.find((each, index) => each.isConnected && (index === 0 || each.hasAttribute('tabindex')))?.focus({ preventScroll: true });
}

/** Makes a change, after which the focus stays nearby if its own element is gone. */
export function keepingFocus(change) {
	const place = placeOf(document.activeElement);
	change();
	if (place[0]?.isConnected === false) {
		focusNear(place);
	}
}

function identity(node) {
	return `${node.nodeName} ${node.dataset?.key ?? ''}`;
}

function patch(old, fresh) {
	if (old.isEqualNode(fresh)) {
		return old;
	}
	if (old instanceof Text) {
		old.data = fresh.data;
		return old;
	}
	old.getAttributeNames().filter((name) => !fresh.hasAttribute(name)).forEach((name) => old.removeAttribute(name));
	[...fresh.attributes].filter(({ name, value }) => old.getAttribute(name) !== value)
		.forEach(({ name, value }) => old.setAttribute(name, value));
	// Once something was typed, the attribute no longer sets the text.
	if (old instanceof HTMLInputElement && old.value !== fresh.value) {
		old.value = fresh.value;
	}
	update(old, [...fresh.childNodes]);
	return old;
}
