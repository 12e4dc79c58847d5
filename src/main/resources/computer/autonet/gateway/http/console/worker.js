// @ts-check
// The page of an identity, or of several keys together: own projects, earnings, stakes and penalties.

import { get, hex, processId } from './api.js';
import { lineChart, timeAxis } from './chart.js';
import { history, widen } from './earnings.js';
import { amount, inAtn, named, sum, summaries } from './money.js';
import { ownedProjects } from './owner.js';
import { pageNumber } from './projects.js';
import { records } from './records.js';
import { at, isStake, pendingSection, stakeSections } from './stakes.js';
import { el, facts, link, part, section, table } from './view.js';
import { cards, phaseBadge } from './widgets.js';
import { ADDRESS_HELP, REFRESH_MILLIS, addresses, openProjects } from './work.js';

/** @typedef {import('./earnings.js').Posting & { address: string }} Posting */
/** @typedef {import('./stakes.js').Stake} Stake */
/** @typedef {import('./stakes.js').Pending} Pending */
/** @typedef {import('./stakes.js').Names} Names */
/** @typedef {import('./stakes.js').Whose} Whose */

const MAX_ROWS = 50;
const MAX_POINTS = 400;
const OPEN_PROJECTS = 5;
const DAY_MILLIS = 86_400_000;

/** @param {{ amount: string }[]} rows */
const total = rows => sum(rows.map(row => row.amount));

/** @param {Posting} posting */
const signed = ({ penalty, amount: units }) => penalty ? -BigInt(units) : BigInt(units);

/** @param {string} address */
const keyLink = address => el('a', { href: `#/identity/${address}`, class: 'id', title: address }, address.slice(0, 8));

/** @param {string} address */
async function readAccount(address) {
  const [{ head, account }, held, stored] = await Promise.all([
    get('GetAccount', { owner: address }), get('ListStakes', { owner: address }), get('ListBlobs', { owner: address }).catch(() => ({}))]);
  const own = (/** @type {object} */ row) => ({ ...row, address });
  return {
    address,
    id: processId(head.process),
    entries: Number(head.nextSlot),
    balance: /** @type {string} */ (account.balance),
    stakes: /** @type {Stake[]} */ (held.stakes.map(own)),
    pending: /** @type {Pending[]} */ (held.pending.map(own)),
    partial: Boolean(held.partial),
    blobs: /** @type {{ id: string, size: string, survives?: number }[]} */ (stored.blobs ?? []),
  };
}

/**
 * The running total of earnings less penalties.
 * @param {Posting[]} postings at least one
 * @param {number} now
 */
function chart(postings, now) {
  let net = 0n;
  const every = Math.ceil(postings.length / MAX_POINTS);
  const points = postings.map(posting => ({ x: Number(posting.timestampMillis), y: Number(net += signed(posting)) / 1e18 }))
    .filter((_, index) => (postings.length - 1 - index) % every === 0);
  const start = Number(postings[0].timestampMillis);
  const span = points[points.length - 1].x - start || Math.max(1000, now - start);
  return lineChart({
    caption: 'Earnings less penalties', points: [{ x: start - span / 20, y: 0 }, ...points],
    x: timeAxis(span), y: { label: 'ATN' }, fromZero: true, steps: true,
  });
}

/** @param {Posting[]} earnings */
function byRole(earnings) {
  const roles = [...new Set(earnings.map(({ description }) => description))]
    .map(role => ({ role, rows: earnings.filter(({ description }) => description === role) }))
    .sort((one, other) => Number(total(other.rows) - total(one.rows)));
  return table('By kind of work', ['work', '#payments', '#ATN'], roles.map(({ role, rows }) => [role, String(rows.length), amount(total(rows))]));
}

/**
 * The processes that hold a stake, then those that paid or charged, the most recent first.
 * @param {Posting[]} postings
 * @param {Stake[]} stakes
 */
function sources(postings, stakes) {
  /** @type {Map<string, Posting[]>} */
  const found = new Map(stakes.filter(stake => isStake(stake) && !stake.lock.released).map(({ lock }) => [processId(lock.holder), []]));
  for (const posting of postings.toReversed()) {
    const id = processId(posting.source);
    (found.get(id) ?? found.set(id, []).get(id))?.push(posting);
  }
  return [...found];
}

/**
 * @param {[string, Posting[]][]} all
 * @param {Names} names
 */
function sourceTable(all, names) {
  const figures = (/** @type {Posting[]} */ rows) =>
    [amount(total(rows.filter(({ penalty }) => !penalty))), amount(-total(rows.filter(({ penalty }) => penalty)))];
  const rest = all.slice(MAX_ROWS);
  return records('Projects and services', ['name', '#earned in ATN', '#penalties', 'progress'], [
    ...all.slice(0, MAX_ROWS).map(([id, rows]) => {
      const summary = names.get(id);
      return [named(id, names), ...figures(rows), summary && [phaseBadge(summary), ` ${summary.roundsDone}\u00a0of\u00a0${summary.rounds}\u00a0rounds`]];
    }),
    ...rest.length ? [[`${rest.length} others`, ...figures(rest.flatMap(([, rows]) => rows)), '']] : []]);
}

/**
 * @param {string} caption
 * @param {string} column the heading of the descriptions
 * @param {Posting[]} postings
 * @param {Names} names
 * @param {Whose} whose
 */
const postingTable = (caption, column, postings, names, whose) => [
  records(caption, [column, '#ATN', 'where', ...whose.columns, 'time'], postings.slice(-MAX_ROWS).toReversed().map(posting =>
    [posting.description, amount(signed(posting)),
      [named(processId(posting.source), names), posting.round ? `, round\u00a0${posting.round}` : '',
        posting.evidence && el('div', {}, link(processId(posting.evidence)))], ...whose.cells(posting), at(posting.timestampMillis)])),
  postings.length > MAX_ROWS ? el('p', {}, `The newest ${MAX_ROWS} of ${postings.length.toLocaleString('en')}.`) : undefined];

/** @param {Awaited<ReturnType<typeof history>>} read */
function coverage({ covered, entries, canWiden }) {
  const onclick = () => {
    widen();
    document.dispatchEvent(new Event('measured'));
  };
  return covered === entries ? undefined : el('p', { role: 'status' },
    `Earnings and penalties cover the newest ${covered.toLocaleString('en')} of ${entries.toLocaleString('en')} account entries. `,
    canWiden ? el('button', { onclick }, 'Include earlier entries') : 'The API has the rest: ListEarnings.');
}

/**
 * @param {string} text addresses, separated by commas
 * @param {string} page of the projects that they own
 * @returns {Promise<import('./widgets.js').Page>}
 */
export async function worker(text = '', page = '1') {
  const keys = addresses(text);
  if (!keys) return { title: 'This is not an address', body: [el('p', {}, `${ADDRESS_HELP} `, el('a', { href: '#/work' }, 'Try again'), '.')] };
  const [accounts, network, open, owned] = await Promise.all([Promise.all(keys.map(readAccount)), get('GetNetwork'), openProjects(OPEN_PROJECTS),
    Promise.all(keys.map(key => ownedProjects(key, pageNumber(page), keys.length > 1 ? `Projects of ${key.slice(0, 8)}` : 'Own projects')))]);
  const now = Number(network.nowMillis);
  const read = await history(accounts);
  const earnings = read.postings.filter(({ penalty }) => !penalty);
  const penalties = read.postings.filter(({ penalty }) => penalty);
  const stakes = accounts.flatMap(account => account.stakes);
  const pending = accounts.flatMap(account => account.pending);
  const blobs = accounts.flatMap(account => account.blobs);
  const paying = sources(read.postings, stakes);
  const names = await summaries([...paying.slice(0, MAX_ROWS).map(([id]) => id), ...stakes.map(({ lock }) => processId(lock.holder))]);
  /** @type {Whose} */
  const whose = keys.length > 1 ? { columns: ['key'], cells: row => [keyLink(row.address)] } : { columns: [], cells: () => [] };
  const recent = total(earnings.filter(({ timestampMillis }) => Number(timestampMillis) > now - DAY_MILLIS));
  return {
    title: keys.length > 1 ? `${keys.length} identities` : `Identity ${keys[0].slice(0, 8)}`,
    process: accounts[0].id,
    entries: accounts[0].entries,
    // Pending pay and the other keys change without an entry in that account.
    refreshMillis: REFRESH_MILLIS,
    body: [
      cards([
        ['earned', inAtn(total(earnings)), earnings.length ? [inAtn(recent), ' in 24\u00a0h'] : undefined],
        ['pending', inAtn(total(pending))],
        ['penalties', inAtn(-total(penalties))],
        ['staked', inAtn(total(stakes.filter(isStake).map(({ lock }) => lock)))],
        ['free balance', inAtn(sum(accounts.map(({ balance }) => balance)))]]),
      coverage(read),
      accounts.some(({ partial }) => partial)
        ? el('p', { role: 'status' }, 'The node did not read every holder of a stake, so some pending pay and release dates may be missing.') : undefined,
      ...owned,
      section('Earnings', read.postings.length
        ? [el('div', { class: 'charts' }, chart(read.postings, now), earnings.length ? byRole(earnings) : undefined),
          earnings.length ? part('Latest payments', () => postingTable('Payments', 'for', earnings, names, whose).filter(Boolean)) : undefined]
        : el('p', {}, 'Nothing has been earned yet. Grants, transfers and returned stakes are not earnings.')),
      pendingSection(pending, names, whose),
      paying.length ? section('Projects and services', sourceTable(paying, names)) : undefined,
      stakeSections(stakes, names, whose, now),
      section('Penalties', penalties.length ? postingTable('Penalties', 'reason', penalties, names, whose) : el('p', {}, 'No penalties.')),
      open,
      blobs.length ? section('Stored blobs', table('Blobs spread over nodes', ['id', '#bytes', '#provider losses tolerated'], blobs.map(blob =>
        [el('code', {}, hex(blob.id).slice(0, 16)), String(blob.size), String(blob.survives ?? 0)]))) : undefined,
      section(keys.length > 1 ? 'Accounts' : 'Account', keys.length > 1
        ? records('Accounts', ['key', '#earned in ATN', '#free balance', 'log'], accounts.map(({ address, balance, id }) =>
          [keyLink(address), amount(total(earnings.filter(posting => posting.address === address))), amount(balance), link(id)]))
        : facts([['address', el('code', {}, keys[0])], ['log', link(accounts[0].id)]])),
    ],
  };
}
