// @ts-check
// A line chart with labelled axes.

import { el } from './view.js';

/** @typedef {{ x: number, y: number }} Point */

/**
 * @typedef {object} Axis
 * @property {string} label
 * @property {(value: number) => string} [format] writes a value; by default as a number
 * @property {(low: number, high: number) => number[]} [ticks] the values to mark; by default round numbers
 */

const WIDTH = 400;
const HEIGHT = 210;
const MARGIN = { top: 12, right: 24, bottom: 42 };

/** More dots would hide the line. */
const MAX_DOTS = 60;

/** @param {number} value */
const plain = value => Number(value.toPrecision(6)).toLocaleString('en', { maximumSignificantDigits: 6 });

/**
 * Up to five multiples of 1, 2 or 5 times a power of ten within a range.
 * @param {number} low
 * @param {number} high
 * @param {number} [least] the smallest step
 */
function roundTicks(low, high, least = 0) {
  if (low === high) return [low];
  const power = 10 ** Math.floor(Math.log10((high - low) / 5));
  const step = Math.max(least, power * ([1, 2, 5].find(factor => factor * power > (high - low) / 5) ?? 10));
  const first = Math.ceil(low / step - 1e-9);
  return Array.from({ length: Math.floor(high / step + 1e-9) - first + 1 }, (_, at) => (first + at) * step);
}

/** @type {Axis} */
export const ROUNDS = { label: 'round', ticks: (low, high) => roundTicks(low, high, 1) };

/**
 * An axis of milliseconds since 1970, in UTC like the console's other times.
 * @param {number} spanMillis from the first point to the last
 * @returns {Axis}
 */
export function timeAxis(spanMillis) {
  const [from, to] = spanMillis > 3 * 86_400_000 ? [0, 10] : spanMillis > 3_600_000 ? [5, 16] : [11, 19];
  return {
    label: 'time (UTC)',
    format: millis => new Date(millis).toISOString().slice(from, to).replace('T', ' '),
    ticks: (low, high) => low === high ? [low] : [low, (low + high) / 2, high],
  };
}

/**
 * @param {string} name
 * @param {Record<string, string | number>} attributes
 * @param {...(Node | string)} children
 */
function svg(name, attributes, ...children) {
  const element = document.createElementNS('http://www.w3.org/2000/svg', name);
  Object.entries(attributes).forEach(([key, value]) => element.setAttribute(key, String(value)));
  element.append(...children);
  return element;
}

/**
 * @param {object} chart
 * @param {string} chart.caption
 * @param {Point[]} chart.points at least one, by rising x
 * @param {Axis} chart.x
 * @param {Axis} chart.y
 * @param {boolean} [chart.fromZero] whether the y axis includes 0
 * @param {boolean} [chart.steps] whether a value holds until the next point, as a running total does
 * @param {{ x: number, label: string }} [chart.mark] a point to highlight
 * @returns {HTMLElement}
 */
export function lineChart({ caption, points, x, y, fromZero = false, steps = false, mark }) {
  const [writeX, writeY] = [x.format ?? plain, y.format ?? plain];
  const [first, last] = [points[0], points[points.length - 1]];
  const values = [...points.map(point => point.y), ...fromZero ? [0] : []];
  const [low, high] = [Math.min(...values), Math.max(...values)];
  const yTicks = (y.ticks ?? roundTicks)(low, high);
  const left = 28 + 7 * Math.max(...yTicks.map(value => writeY(value).length));
  const [right, bottom] = [WIDTH - MARGIN.right, HEIGHT - MARGIN.bottom];
  /** @type {(value: number, from: number, to: number) => number} */
  const share = (value, from, to) => from === to ? 0.5 : (value - from) / (to - from);
  /** @param {number} value */
  const px = value => left + 8 + share(value, first.x, last.x) * (right - left - 16);
  /** @param {number} value */
  const py = value => bottom - 8 - share(value, low, high) * (bottom - 8 - MARGIN.top);
  const path = points.map((point, at) => !at ? `M${px(point.x)} ${py(point.y)}`
    : steps ? `H${px(point.x)}V${py(point.y)}` : `L${px(point.x)} ${py(point.y)}`).join('');
  /** @param {Point} point */
  const describe = point => `${x.label} ${writeX(point.x)}: ${writeY(point.y)}`;
  const marked = points.find(point => point.x === mark?.x);
  return el('figure', {},
    el('figcaption', {}, caption, marked && el('span', { class: 'legend' }, mark?.label)),
    svg('svg', { class: 'chart', viewBox: `0 0 ${WIDTH} ${HEIGHT}`, role: 'img', 'aria-label': `${caption}, from ${describe(first)} to ${describe(last)}` },
      ...yTicks.flatMap(value => [
        svg('path', { class: 'grid', d: `M${left} ${py(value)}H${right}` }),
        svg('text', { x: left - 5, y: py(value) + 4, 'text-anchor': 'end' }, writeY(value))]),
      ...(x.ticks ?? roundTicks)(first.x, last.x).map(value =>
        svg('text', { x: px(value), y: bottom + 16, 'text-anchor': 'middle' }, writeX(value))),
      svg('path', { class: 'axis', d: `M${left} ${MARGIN.top - 6}V${bottom}H${right}` }),
      svg('text', { x: (left + right) / 2, y: HEIGHT - 6, 'text-anchor': 'middle' }, x.label),
      svg('text', { transform: `translate(12 ${bottom / 2}) rotate(-90)`, 'text-anchor': 'middle' }, y.label),
      svg('path', { class: 'line', d: path }),
      ...points.filter(point => points.length <= MAX_DOTS || point === marked).map(point =>
        svg('circle', { class: point === marked ? 'dot marked' : 'dot', cx: px(point.x), cy: py(point.y), r: point === marked ? 5 : 3 },
          svg('title', {}, describe(point))))));
}
