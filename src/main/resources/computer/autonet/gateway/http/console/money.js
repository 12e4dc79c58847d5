// @ts-check
// Amounts, and links to the processes that pay them.

import { atn, get, processId } from './api.js';
import { el, link } from './view.js';
import { projectLink } from './widgets.js';

/** @typedef {import('./widgets.js').Summary} Summary */

/** More ids would make an address too long. */
const IDS_PER_REQUEST = 20;
const MAX_NAMES = 100;

/** @param {(bigint | string)[]} amounts in smallest units */
export const sum = amounts => amounts.map(BigInt).reduce((total, each) => total + each, 0n);

/**
 * An amount in ATN with four decimals: two from 1,000 on, and three significant digits if it is small. The element holds the exact units.
 * @param {bigint | string} units
 * @param {string} [suffix]
 */
export function amount(units, suffix = '') {
  const value = BigInt(units);
  const size = value < 0n ? -value : value;
  const decimals = String(size).length > 21 ? 2 : 4;
  return el('data', { value: String(value), class: value < 0n ? 'bad' : undefined }, `${value < 0n ? '−' : ''}${atn(size, decimals)}${suffix}`);
}

/** @param {bigint | string} units */
export const inAtn = units => amount(units, ' ATN');

/**
 * Reads the summaries of the first projects among some processes.
 * @param {string[]} ids of any kind
 * @returns {Promise<Map<string, Summary>>}
 */
export async function summaries(ids) {
  const projects = [...new Set(ids)].filter(id => id.startsWith('project:')).slice(0, MAX_NAMES);
  const found = new Map();
  for (let at = 0; at < projects.length; at += IDS_PER_REQUEST) {
    const page = await get('ListProjects', { projects: projects.slice(at, at + IDS_PER_REQUEST), max_rows: IDS_PER_REQUEST });
    page.projects.forEach((/** @type {Summary} */ summary) => found.set(processId(summary.project), summary));
  }
  return found;
}

/**
 * A link to a process, by name if it has one.
 * @param {string} id
 * @param {Map<string, Summary>} known
 */
export function named(id, known) {
  const summary = known.get(id);
  if (summary) return projectLink(summary);
  return id.startsWith('committee:') ? el('a', { href: `#/process/${id}` }, 'Validator set') : link(id);
}
