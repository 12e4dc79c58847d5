// @ts-check
// The purchases at a market. Its state forgets a tab and a provider when they end, so they come from its log.

import { all, time } from './api.js';
import { amount, sum } from './money.js';
import { records } from './records.js';
import { el, person, section } from './view.js';

/** @typedef {{ rows: number, units: number, cost: bigint }} Sold `rows` is NaN if an answer does not count its rows */
/** @typedef {{ tab: string, buyer?: string, millis?: string, providers: Map<string, Sold> }} Purchase what one tab has bought */
/** @typedef {{ tab: string, provider: string, price: string }} Request */

/** The entries that are read at first, and added on each request: those of a thousand pieces. */
const STEP = 2_000;
const MAX_ENTRIES = 50_000;
const PAGE = 250;
const MAX_ROWS = 50;

/** @type {(market: string, limit: number, from: number) => { market: string, limit: number, from: number, next: number, purchases: Map<string, Purchase>, asked: Map<string, Request> }} */
const unread = (market, limit, from) => ({ market, limit, from, next: from, purchases: new Map(), asked: new Map() });

let known = unread('', STEP, 0);

/**
 * @param {typeof known} read
 * @param {{ timestampMillis: string, input: any, events?: { events?: { name: string, body: any }[] } }} entry
 */
function take({ purchases, asked }, { timestampMillis, input, events }) {
  for (const { name, body } of events?.events ?? []) {
    const request = asked.get(body?.request);
    if (name === 'TabOpened') {
      purchases.set(body.tab, { tab: body.tab, buyer: body.state.buyer, millis: timestampMillis, providers: new Map() });
    } else if (name === 'Asked') {
      asked.set(body.request, body.state);
    } else if (name === 'Answered' && request) {
      const purchase = purchases.get(request.tab) ?? { tab: request.tab, providers: new Map() };
      const { rows, units, cost } = purchase.providers.get(request.provider) ?? { rows: 0, units: 0, cost: 0n };
      purchase.providers.set(request.provider, {
        rows: rows + Number(input.signed?.command?.body?.rows?.count), units: units + body.units, cost: cost + BigInt(request.price) * BigInt(body.units),
      });
      purchases.set(request.tab, purchase);
    }
    if (['Answered', 'Declined', 'Missed'].includes(name)) asked.delete(body.request);
  }
}

/**
 * Reads only what is new since the last call. The newest purchase comes first.
 * @param {string} market
 * @param {number} end of its log
 */
export async function readPurchases(market, end) {
  if (known.market !== market) known = unread(market, STEP, Math.max(0, end - STEP));
  else if (known.next < end - known.limit) known = unread(market, known.limit, end - known.limit);
  const read = known;
  while (read.next < end) {
    const first = read.next;
    const entries = await all('ReadEntries', { process: market, from_slot: first, max_entries: Math.min(PAGE, end - first) });
    if (!entries.length) break;
    // Another drawing of the page may have counted them meanwhile.
    if (read.next !== first) continue;
    entries.forEach((/** @type {{ decoded: any }} */ { decoded }) => decoded && take(read, decoded));
    read.next += entries.length;
  }
  return { purchases: [...read.purchases.values()].sort((one, other) => Number(other.tab) - Number(one.tab)), complete: read.from === 0 };
}

/** @type {(parts: Sold[]) => Sold} */
const together = parts => ({
  rows: parts.reduce((total, { rows }) => total + rows, 0),
  units: parts.reduce((total, { units }) => total + units, 0),
  cost: sum(parts.map(({ cost }) => cost)),
});

/** @param {Purchase[]} purchases */
export const totalOf = purchases => together(purchases.flatMap(({ providers }) => [...providers.values()]));

/** @param {number} count */
const counted = count => Number.isNaN(count) ? 'not logged' : count.toLocaleString('en');

/** @param {Sold} sold */
export const quantity = ({ rows, units }) => {
  const [count, noun] = Number.isNaN(rows) ? [units, 'unit'] : [rows, 'row'];
  return `${counted(count)}\u00a0${noun}${count === 1 ? '' : 's'}`;
};

function widen() {
  known = unread(known.market, known.limit + STEP, Math.max(0, known.from - STEP));
  document.dispatchEvent(new Event('measured'));
}

/**
 * @param {Awaited<ReturnType<typeof readPurchases>>} read
 * @param {{ key: string, value: { closing: boolean } }[]} tabs of the market's state
 */
export function purchaseSection({ purchases, complete }, tabs) {
  const status = (/** @type {string} */ tab) => {
    const open = tabs.find(({ key }) => key === tab)?.value;
    return !open ? 'finished' : open.closing ? 'finished, pay pending' : 'open';
  };
  const row = (/** @type {Purchase} */ purchase) => {
    const { rows, units, cost } = totalOf([purchase]);
    return [purchase.millis ? el('time', {}, time(purchase.millis).slice(0, 16)) : 'earlier; partly counted', person(purchase.buyer), status(purchase.tab),
      counted(rows), counted(units), amount(cost), [...purchase.providers].map(([key, sold]) => el('div', {}, person(key), ` ${quantity(sold)}`))];
  };
  return section('Purchases',
    purchases.length ? records('Purchases', ['began (UTC)', 'buyer', 'status', '#rows', '#units', '#cost in ATN', 'computed by'], purchases.slice(0, MAX_ROWS).map(row))
      : el('p', {}, complete ? 'Nothing has been bought yet.' : 'Nothing has been bought recently.'),
    purchases.length > MAX_ROWS ? el('p', {}, `The newest ${MAX_ROWS} of ${purchases.length}.`) : undefined,
    complete ? undefined : el('p', {}, `Counted from entry ${counted(known.from)} of the market's log on. `,
      known.limit < MAX_ENTRIES ? el('button', { onclick: widen }, 'Include earlier entries') : undefined),
    el('p', { class: 'soft' }, 'A purchase is one budget: usually one run of a job. Its rows include any that were bought twice, and its cost is before refunds by the court.'),
    el('p', {}, 'A buyer checks a secret sample of rows on its own machine, so the network sees only a check that ends in a challenge. ',
      'The report of ', el('code', {}, 'autonet infer'), ' records how many rows it checked, and what that shows. The receipts beside its output, in ',
      el('code', {}, 'OUT.receipts'), ', let anybody check a row later.'));
}
