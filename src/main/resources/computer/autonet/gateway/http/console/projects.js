// @ts-check
// The list of projects, a page at a time, with a search.

import { atn, get, time } from './api.js';
import { records } from './records.js';
import { el, person } from './view.js';
import { phaseBadge, progress, projectLink } from './widgets.js';

/** @typedef {import('./widgets.js').Summary} Summary */

export const PAGE_ROWS = 20;

export const LIST_REFRESH_MILLIS = 10_000;

/**
 * @param {number} page from 1
 * @param {string} search
 */
const address = (page, search) => `#/projects/${page}${search ? `/${encodeURIComponent(search)}` : ''}`;

/** @param {string} search */
function searchForm(search) {
  const input = el('input', { 'aria-label': 'Search the projects', type: 'search', value: search, maxlength: 200, placeholder: 'name, id or owner' });
  /** @param {Event} event */
  const onsubmit = event => {
    event.preventDefault();
    location.hash = address(1, input.value.trim());
  };
  return el('form', { class: 'lookup', 'data-keep': `search ${search}`, onsubmit },
    input, el('button', {}, 'Search'));
}

/** @param {Summary} summary */
const row = summary => [projectLink(summary), phaseBadge(summary), progress(summary), person(summary.owner), summary.model,
  summary.bounty ? `bounty of ${atn(summary.bounty.amount)}` : atn(summary.reward), el('time', {}, time(summary.createdMillis).slice(0, 16))];

/**
 * @param {number} page
 * @param {(page: number) => string} addressOf
 * @param {number} matches
 */
export function pager(page, addressOf, matches) {
  const [first, last, total] = [(page - 1) * PAGE_ROWS + 1, Math.min(page * PAGE_ROWS, matches), matches].map(count => count.toLocaleString('en'));
  return el('p', { class: 'pager' }, el('span', {}, `${first} to ${last} of ${total}`),
    page > 1 ? el('a', { href: addressOf(page - 1) }, 'Newer') : undefined,
    page * PAGE_ROWS < matches ? el('a', { href: addressOf(page + 1) }, 'Older') : undefined);
}

/**
 * @param {string} search
 * @param {number} matches
 */
function nothing(search, matches) {
  if (matches) return el('p', {}, 'The list is not that long. ', el('a', { href: address(1, search) }, 'Show the newest'));
  return search ? el('p', {}, 'No project matches.')
    : el('p', {}, 'No project yet. Start one with ', el('code', {}, 'autonet train DATA --name TEXT --gateway HOST:PORT'), '.');
}

/** One request, however many projects there are. */
export async function projectList(page = 1, search = '') {
  /** @type {{ projects: Summary[], rows: number, partial: boolean }} */
  const found = await get('ListProjects', { search, from_row: (page - 1) * PAGE_ROWS, max_rows: PAGE_ROWS });
  return [
    found.rows || search ? searchForm(search) : undefined,
    found.partial ? el('p', { role: 'status' }, 'The node has not read all projects yet, so some may be missing.') : undefined,
    found.projects.length ? [
      records('Projects', ['name', 'state', 'rounds', 'owner', 'model', '#ATN a round', 'created (UTC)'], found.projects.map(row)),
      pager(page, number => address(number, search), found.rows),
    ] : nothing(search, found.rows),
  ];
}

/** @param {string} text a part of the address */
export const pageNumber = text => /^[1-9]\d{0,5}$/.test(text) ? Number(text) : 1;

/** @returns {Promise<import('./widgets.js').Page>} */
export async function projects(page = '1', search = '') {
  return { title: 'Projects', body: await projectList(pageNumber(page), search) };
}
