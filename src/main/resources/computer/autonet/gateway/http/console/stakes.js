// @ts-check
// The sections of a worker's page that show locked money and pending pay (HTTP-21).

import { hex, processId, time } from './api.js';
import { amount, named } from './money.js';
import { records } from './records.js';
import { el, section } from './view.js';

/** @typedef {Map<string, import('./widgets.js').Summary>} Names */
/** @typedef {{ kind: number, hash: string }} Id */

/**
 * An AccountStake of earnings.proto.
 * @typedef {object} Stake
 * @property {string} number
 * @property {{ holder: Id, purpose: string, asset: string, amount: string, untilMillis: string, released: boolean }} lock
 * @property {string} earliestMillis
 * @property {boolean} leaving
 * @property {boolean} away
 * @property {string} address of its owner
 */

/** @typedef {{ source: Id, amount: string, description: string, round: number, dueMillis: string, address: string }} Pending */

/**
 * How a table says whose row it is; both are empty on the page of one key.
 * @typedef {{ columns: string[], cells: (row: { address: string }) => Node[] }} Whose
 */

/** The purposes of the locks that are stakes. */
const ROLES = new Map([['solver', 'Solver'], ['coordinator', 'Coordinator'], ['aggregator', 'Aggregator'], ['proposer', 'Proposer'],
  ['committee', 'Validator'], ['provider', 'Storage provider'], ['inference', 'Inference provider'], ['replica', 'Hosting'],
  ['juror', 'Juror'], ['team', 'Problem solver'], ['bond', 'Bond']]);

/** The stakes without an earliest date that their owner can give up at any time. */
const LEAVABLE = ['inference', 'replica', 'juror'];

/** Later times stand for "never". */
const LAST_MILLIS = 10 ** 15;

/** @param {string} millis */
export const at = millis => el('time', {}, time(millis));

/** @param {Stake} stake */
export const isStake = ({ lock }) => ROLES.has(lock.purpose) && !lock.asset;

/**
 * When a lock's money is free: a date if one is fixed, and the conditions.
 * @param {Stake} stake
 * @param {number} now
 */
function release({ number, lock, earliestMillis, leaving }, now) {
  const note = (/** @type {(Node | string)[]} */ ...text) => el('div', { class: 'soft' }, text);
  const until = Number(lock.untilMillis);
  if (until <= now) return [el('span', { class: 'good' }, 'Free now'), note(el('code', {}, `autonet account withdraw ${number}`))];
  if (lock.released) return at(lock.untilMillis);
  const latest = until < LAST_MILLIS ? note('at the latest ', at(lock.untilMillis)) : undefined;
  if (Number(earliestMillis) > now) return [leaving ? 'From ' : 'On leaving, from ', at(earliestMillis), latest];
  return [leaving ? 'When its open work ends' : Number(earliestMillis) || LEAVABLE.includes(lock.purpose) ? 'On leaving, once its open work ends'
    : 'When its holder releases it', latest];
}

/** @param {Stake} stake */
const standing = ({ lock, leaving, away }) => lock.released ? 'left' : leaving ? 'leaving' : away ? 'away' : 'locked';

/**
 * @param {Stake[]} stakes all locks
 * @param {Names} names
 * @param {Whose} whose
 * @param {number} now
 */
export function stakeSections(stakes, names, whose, now) {
  const holder = (/** @type {Stake} */ { lock }) => named(processId(lock.holder), names);
  const others = stakes.filter(stake => !isStake(stake));
  return [
    section('Stakes', stakes.some(isStake)
      ? records('Stakes', [...whose.columns, 'held by', 'role', '#ATN', 'release', 'status'], stakes.filter(isStake).map(stake =>
        [...whose.cells(stake), holder(stake), ROLES.get(stake.lock.purpose), amount(stake.lock.amount), release(stake, now), standing(stake)]))
      : el('p', {}, 'Nothing is staked.')),
    others.length ? section('Other locks', records('Other locks', [...whose.columns, 'held by', 'purpose', '#amount', 'release'], others.map(stake =>
      [...whose.cells(stake), holder(stake), stake.lock.purpose,
        stake.lock.asset ? `${stake.lock.amount} units of ${hex(stake.lock.asset).slice(-8)}` : amount(stake.lock.amount, '\u00a0ATN'), release(stake, now)]))) : undefined,
  ];
}

/**
 * @param {Pending[]} pending
 * @param {Names} names
 * @param {Whose} whose
 */
export const pendingSection = (pending, names, whose) => !pending.length ? undefined : section('Pending pay',
  records('Pending pay', [...whose.columns, 'from', 'for', '#ATN', 'due'], pending.map(pay =>
    [...whose.cells(pay), named(processId(pay.source), names), `${pay.description}${pay.round ? `, round ${pay.round}` : ''}`, amount(pay.amount),
      Number(pay.dueMillis) ? at(pay.dueMillis) : 'after its checks or trial'])),
  el('p', { class: 'soft' }, 'This pay is held until the work has been checked or can no longer be challenged. It can still be lost.'));
