// Formats numbers, times and names.

import { h } from './dom.js';

export const NONE = '–';

const numbers = new Intl.NumberFormat('en-US', { maximumFractionDigits: 0 });
const times = new Intl.DateTimeFormat('en-US', { timeStyle: 'medium', hourCycle: 'h23' });
const days = new Intl.DateTimeFormat('en-US', { month: 'short', day: 'numeric' });
const dates = new Intl.DateTimeFormat('en-US', { dateStyle: 'medium', timeStyle: 'short', hourCycle: 'h23' });

export const ZONE = new Intl.DateTimeFormat('en-US', { timeZoneName: 'short' }).formatToParts().find(({ type }) => type === 'timeZoneName').value;

export const number = (value) => numbers.format(value);
export const sum = (values) => values.reduce((total, value) => total + value, 0);
export const words = (constant) => constant[0] + constant.slice(1).toLowerCase().replaceAll('_', ' ');
export const name = (text) => h('bdi', text);
export const badge = (severity, text) => h('span.badge', { 'data-severity': severity }, text);
export const figure = (label, value, id) => h('div', h('dt', label), h('dd', { id }, value));

const withoutPackage = (text) => name(text.replace(/^(?:[a-z_][\w]*\.)+(?=[A-Z])/, ''));

/** Shortens the text of an exception to two lines, without the package of its class. */
export const excerpt = (text) => h('small.line.excerpt', { title: text }, withoutPackage(text));

/** Shows the last cause in a stack trace, if it has one. */
export function rootCause(stackTrace) {
	const text = stackTrace?.split('\nCaused by: ').slice(1).pop()?.split(/\n\t(?:at |\.\.\.)/)[0];
	return text ? h('small.line.excerpt.cause', { title: text }, 'Caused by ', withoutPackage(text)) : null;
}

/** Writes the ISO 8601 instants in a text as local dates. */
export const withDates = (text) => text.replace(/(?<= )\d{4}-\d\d-\d\dT[\d:.]+Z/g, (instant) => dates.format(new Date(instant)));

export function clock(instant) {
	const date = new Date(instant);
	return (days.format(date) === days.format() ? '' : `${days.format(date)}, `) + times.format(date);
}

/** Writes the planned time in the outcome of a repeated run as the history does. */
export const withTick = (text) => text.replace(/(?<=^Job '.*' was triggered for )\d{4}-\d\d-\d\dT[\d:.]+Z/, clock);

export function timeSpan(millis) {
	const [size, unit] = [[86400000, 'd'], [3600000, 'h'], [60000, 'min']].find(([each]) => millis >= 2 * each) ?? [1000, 's'];
	return `${Math.round(millis / size)} ${unit}`;
}

/** Counts from the time of the application, since the clock of the browser may be off. */
export function relative(instant, state) {
	const ahead = Date.parse(instant) - Date.parse(state.time);
	const span = timeSpan(Math.abs(ahead));
	const text = ahead > 0 ? `in ${span}` : `${span} ago`;
	return h('time', { datetime: instant, title: clock(instant) }, Math.abs(ahead) < 500 ? 'just now' : text);
}

/** Like 'relative', for what has happened. It can be later than the time of a frozen view. */
export const ago = (instant, state) => relative(instant, Date.parse(instant) > Date.parse(state.time) ? { time: instant } : state);

/** Reads a duration in the format of ISO 8601. */
export function seconds(duration) {
	return sum([...duration.matchAll(/(-?[\d.]+)([HMS])/g)].map(([, value, unit]) => value * { H: 3600, M: 60, S: 1 }[unit]));
}
