// @ts-check
// The projects that an identity owns, and what they have cost.

import { get, time } from './api.js';
import { amount, inAtn } from './money.js';
import { PAGE_ROWS, pager } from './projects.js';
import { records } from './records.js';
import { el, section } from './view.js';
import { cards, phaseBadge, progress, projectLink } from './widgets.js';

/** @typedef {import('./widgets.js').Summary} Summary */

/** @param {Summary} summary */
const row = summary => [projectLink(summary), phaseBadge(summary), progress(summary), amount(summary.paid), amount(summary.escrow),
  el('time', {}, time(summary.createdMillis).slice(0, 16))];

/**
 * One request, however many projects there are. An identity without projects has no such section.
 * @param {string} owner its address
 * @param {number} page from 1
 * @param {string} title
 */
export async function ownedProjects(owner, page, title) {
  /** @type {{ projects: Summary[], rows: number, partial: boolean, ownerPaid: string, ownerEscrow: string }} */
  const found = await get('ListProjects', { owner, from_row: (page - 1) * PAGE_ROWS, max_rows: PAGE_ROWS });
  if (!found.rows) return undefined;
  const address = (/** @type {number} */ number) => `#/identity/${owner}/${number}`;
  return section(title,
    cards([['projects', found.rows.toLocaleString('en')], ['spent', inAtn(found.ownerPaid), 'paid to participants and jurors'],
      ['in escrow', inAtn(found.ownerEscrow), 'includes pay that is not final']]),
    found.partial ? el('p', { role: 'status' }, 'The node has not read all projects, so these sums may be too low.') : undefined,
    found.projects.length
      ? [records(title, ['name', 'state', 'rounds', '#spent in ATN', '#in escrow', 'created (UTC)'], found.projects.map(row)),
        pager(page, address, found.rows)]
      : el('p', {}, 'The list is not that long. ', el('a', { href: address(1) }, 'Show the newest')));
}
