// The page of a bridge: its status, and the next step of each transfer, as the signers have reported them.

import { atn, brief, get, hex, time } from './api.js';
import { el, facts, person, section, table } from './view.js';

const PAGE = 1000;

/** Finished transfers that are listed; unfinished ones always are. */
const RECENT = 20;

const address = base64 => el('code', {}, `0x${hex(base64)}`);

const is = (checkpoint, status) => checkpoint?.value.status === `ANCHOR_STATUS_${status}`;

/** The state with all rows of the tables that the page needs. */
async function read(id) {
  const page = async from => (await get('GetProcess', { process: id, from_row: from, max_rows: PAGE })).decoded;
  const tables = ['deposits', 'withdrawals', 'checkpoints'];
  const state = await page(0);
  for (let from = PAGE; tables.some(name => state[name].length >= from); from += PAGE) {
    const more = await page(from);
    tables.forEach(name => state[name].push(...more[name]));
  }
  return state;
}

function status(state) {
  if (state.closed) return 'closed for good; run autonet bridge exit';
  if (state.discredited) return 'halted by a rejected checkpoint';
  return state.deposits.length ? 'active' : 'waiting for its signers';
}

function progress(id, state, { key, value }) {
  if (value.claimed) return ['paid', 'nothing'];
  const command = words => el('code', {}, `autonet bridge ${words} --bridge ${brief(id)}`);
  const covering = state.checkpoints.find(checkpoint => Number(checkpoint.value.leaves) > Number(key));
  if (is(covering, 'FINAL')) return ['final', command(`claim ${key}`)];
  if (state.closed) return ['cancelled by the closure', command('exit')];
  const later = ['when final: ', command(`claim ${key}`)];
  if (!covering) return ['waits for a checkpoint', later];
  const until = is(covering, 'CHALLENGED') ? 'which is challenged' : `final after ${time(covering.value.untilSeconds * 1000)}`;
  return [`in checkpoint ${covering.key}, ${until}`, later];
}

export async function bridge(id) {
  const state = await read(id);
  const { contracts } = state.terms;
  const count = wanted => state.checkpoints.filter(checkpoint => is(checkpoint, wanted)).length;
  const pruned = Number(state.pruned?.epochs ?? 0);
  const withdrawals = state.withdrawals.filter(({ value }, at, all) => !value.claimed || at >= all.length - RECENT);
  return [
    facts([['status', status(state)], ['owner', person(state.owner)], ['chain', String(contracts.chainId)],
      ['contract', address(contracts.anchor)], ['reserve', `${atn(state.reserve)} ATN`],
      ['last checkpoint', String(pruned + state.checkpoints.length)], ['last final checkpoint', String(pruned + count('FINAL'))],
      ['open challenges', String(count('CHALLENGED'))], ['next checkpoint due', state.closed ? '' : time(state.dueMillis)]]),
    section('Withdrawals', table('Withdrawals', ['#number', 'from', 'to', '#ATN', 'status', 'next'], withdrawals.map(row =>
      [String(row.key), person(row.value.payer), address(row.value.recipient), atn(row.value.amount), ...progress(id, state, row)]))),
    section('Deposits', table('Deposits', ['#number', 'to', '#ATN', 'status'], state.deposits.slice(1).slice(-RECENT).map(({ key, value }) =>
      [String(key), person(value.owner), atn(value.amount), state.deferred.some(row => row.key === value.owner) ? 'being credited' : 'credited'])),
    el('p', {}, 'For deposits that the signers have not confirmed yet, run ', el('code', {}, 'autonet bridge show --rpc URL'), '.')),
    section('Members', table('Members', ['address', 'role'], [
      ...state.members.signers.seats.map(seat => [address(seat.address), 'signer']),
      ...state.members.referees.map(referee => [address(referee), 'referee'])])),
  ];
}
