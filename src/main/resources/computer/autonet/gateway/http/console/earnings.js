// @ts-check
// Reads the earnings and penalties in the newest part of some accounts' logs (HTTP-20).

import { get } from './api.js';

/**
 * An AccountPosting of earnings.proto.
 * @typedef {object} Posting
 * @property {string} slot
 * @property {string} timestampMillis
 * @property {{ kind: number, hash: string }} source
 * @property {string} amount
 * @property {boolean} penalty
 * @property {string} description
 * @property {number} round
 * @property {{ kind: number, hash: string }} [evidence]
 */

/** @typedef {{ from: number, to: number, postings: Posting[] }} Span the postings of the slots from `from` up to `to` */

/** The most entries that the node reads for one request. */
const PAGE = 250;

/** The entries that are read at first, and added on each request, over all accounts of a page. */
const STEP = 5_000;
const MAX_ENTRIES = 50_000;

/** What is known of the page that is shown, so that a refresh reads only new entries. */
let shown = { key: '', limit: STEP, spans: /** @type {Map<string, Span>} */ (new Map()) };

/**
 * @param {string} owner
 * @param {number} from
 * @param {number} to
 * @returns {Promise<Posting[]>}
 */
async function read(owner, from, to) {
  const postings = [];
  for (let slot = from; slot < to;) {
    const page = await get('ListEarnings', { owner, from_slot: slot, max_entries: Math.min(PAGE, to - slot) });
    if (Number(page.nextSlot) === slot) throw new Error("The node cannot read the account's newest entries yet. Reload the page.");
    postings.push(...page.postings);
    slot = Number(page.nextSlot);
  }
  return postings;
}

/**
 * @param {string} owner
 * @param {Span | undefined} known
 * @param {number} from
 * @param {number} to
 * @returns {Promise<Span>}
 */
async function extend(owner, known, from, to) {
  if (!known || known.to < from) return { from, to, postings: await read(owner, from, to) };
  const kept = known.postings.filter(({ slot }) => Number(slot) >= from && Number(slot) < to);
  return { from, to, postings: [...await read(owner, from, known.from), ...kept, ...await read(owner, known.to, to)] };
}

/**
 * The postings of some accounts, oldest first, and how much of their logs that covers.
 * @param {{ address: string, entries: number }[]} accounts
 */
export async function history(accounts) {
  const key = accounts.map(({ address }) => address).join();
  if (shown.key !== key) shown = { key, limit: STEP, spans: new Map() };
  const page = shown;
  const share = Math.ceil(page.limit / accounts.length);
  const spans = await Promise.all(accounts.map(async ({ address, entries }) => {
    const span = await extend(address, page.spans.get(address), Math.max(0, entries - share), entries);
    page.spans.set(address, span);
    return span.postings.map(posting => ({ ...posting, address }));
  }));
  return {
    postings: spans.flat().sort((one, other) => Number(one.timestampMillis) - Number(other.timestampMillis)),
    covered: accounts.reduce((total, { entries }) => total + Math.min(entries, share), 0),
    entries: accounts.reduce((total, { entries }) => total + entries, 0),
    canWiden: page.limit < MAX_ENTRIES,
  };
}

/** Makes the next call of `history` read further back. */
export function widen() {
  shown.limit = Math.min(MAX_ENTRIES, shown.limit + STEP);
}
