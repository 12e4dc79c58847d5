// @ts-check
// The page of open projects, from which a worker also finds its own page.

import { get, processId } from './api.js';
import { openBounties } from './bounties.js';
import { amount } from './money.js';
import { records } from './records.js';
import { el, link, section } from './view.js';
import { projectLink } from './widgets.js';

/** @typedef {import('./widgets.js').Summary & { court?: { kind: number, hash: string } }} Summary */

/** The most that one request lists. */
const MAX_PROJECTS = 100;

/** Each key costs requests of its own. */
export const MAX_KEYS = 16;

export const REFRESH_MILLIS = 10_000;

/**
 * The distinct addresses in a text; undefined if it has anything else, none or too many.
 * @param {string} text
 */
export function addresses(text) {
  const found = [...new Set(text.toLowerCase().split(/[\s,;]+/).filter(Boolean))];
  return found.length && found.length <= MAX_KEYS && found.every(each => /^[0-9a-f]{64}$/.test(each)) ? found : undefined;
}

export const ADDRESS_HELP = `Enter 1 to ${MAX_KEYS} addresses of 64 hexadecimal digits, separated by commas.`;

/** @param {SubmitEvent} event */
function lookUp(event) {
  event.preventDefault();
  const input = /** @type {HTMLInputElement} */ (document.getElementById('addresses'));
  const found = addresses(input.value);
  if (found) location.hash = `#/identity/${found.join()}`;
  else input.setCustomValidity(ADDRESS_HELP);
  input.reportValidity();
}

/**
 * The projects that `worker --auto` would join (JOIN-03), the best paid first.
 * @param {number} shown the most rows
 */
export async function openProjects(shown) {
  /** @type {{ projects: Summary[], rows: number, partial: boolean }} */
  const { projects, rows, partial } = await get('ListProjects', { open: true, max_rows: MAX_PROJECTS });
  const best = projects.toSorted((one, other) => Number(BigInt(other.updatePay) - BigInt(one.updatePay))).slice(0, shown);
  const courts = best.some(({ court }) => court);
  return section('Open projects',
    partial ? el('p', {}, 'The node is still reading projects, so some may be missing.') : undefined,
    best.length ? [
      records('Open projects', ['project', '#ATN per update', '#least stake', '#rounds left', 'needs', ...courts ? ['court'] : []], best.map(project =>
        [projectLink(project), amount(project.updatePay), amount(project.solverStake), String(project.rounds - project.roundsDone),
          project.missing.join(', ') || 'has enough workers', ...courts ? [project.court ? link(processId(project.court)) : ''] : []])),
      rows <= best.length ? undefined : el('p', {}, shown < MAX_PROJECTS
        ? el('a', { href: '#/work' }, `All ${rows} open projects`) : `The newest ${best.length} of ${rows}.`),
      el('p', { class: 'soft' }, "Pay and stake are a solver's. ", el('code', {}, 'autonet worker --auto'), ' joins these projects',
        courts ? ['; one with a court also needs ', el('code', {}, '--accept-court'), '.'] : '.'),
    ] : el('p', {}, 'No project is open now. ', el('code', {}, 'autonet worker --auto'), ' waits for the next one and joins it.'));
}

/** @returns {Promise<import('./widgets.js').Page>} */
export async function work() {
  const oninput = (/** @type {Event} */ event) => /** @type {HTMLInputElement} */ (event.target).setCustomValidity('');
  return {
    title: 'Work',
    refreshMillis: REFRESH_MILLIS,
    body: [
      section('Your earnings',
        el('form', { class: 'lookup', onsubmit: lookUp },
          el('label', { for: 'addresses' }, 'Address'),
          el('input', { id: 'addresses', required: '', autocomplete: 'off', spellcheck: 'false', placeholder: '64 digits', oninput }),
          el('button', {}, 'Show earnings')),
        el('p', { class: 'soft' }, el('code', {}, 'autonet account show'), ' prints your address. Separate several by commas to add them up.')),
      ...await Promise.all([openBounties(), openProjects(MAX_PROJECTS)]),
    ],
  };
}
