// @ts-check
// A table whose every column matters.

import { el, table } from './view.js';

/**
 * As `table`, but on a narrow screen each row becomes a block of labelled values instead of scrolling sideways.
 * @param {string} caption
 * @param {string[]} columns
 * @param {import('./widgets.js').Content[][]} rows
 */
export function records(caption, columns, rows) {
  /** @type {HTMLElement} */
  const whole = table(caption, columns, rows.map(row => row.map(value => el('div', {}, value))));
  whole.classList.add('records');
  for (const cell of whole.querySelectorAll('td')) cell.dataset.label = cell.textContent ? columns[cell.cellIndex].replace(/^#/, '') : '';
  return whole;
}
