// The page of a tree of Auto IDs.

import { get, hex, time } from './api.js';
import { el, facts, person, section, table } from './view.js';
import { MAX_KEYS } from './work.js';

const PAGE = 1000;

/** Rows come in hash order, so a part of a larger tree can lack ancestors. */
const MAX_ROWS = 10000;

async function read(id) {
  const rows = new Map();
  const addresses = new Map();
  for (let from = 0; from < MAX_ROWS; from += PAGE) {
    const { decoded } = await get('GetProcess', { process: id, from_row: from, max_rows: PAGE });
    decoded.rows.forEach(({ value }) => rows.set(value.path, value));
    decoded.keys.forEach(({ key, value: path }) => addresses.set(path, [...addresses.get(path) ?? [], key]));
    if (Math.max(decoded.rows.length, decoded.keys.length) < PAGE) break;
  }
  return { rows, addresses };
}

function status(rows, path, now) {
  const lineage = path.split('/').map((label, at, labels) => rows.get(labels.slice(0, at + 1).join('/')));
  if (lineage.some(row => row?.revokedBy > 0)) return 'revoked';
  if (lineage.includes(undefined)) return 'unknown';
  let recovered = 0;
  for (const row of lineage) {
    if (Number(row.credential.slot) <= recovered) return 'suspended';
    recovered = Math.max(recovered, Number(row.recoveredSlot));
  }
  return lineage.every(row => now < Number(row.credential.untilMillis)) ? 'active' : 'expired';
}

/** An issuer can record an expiry beyond the range of dates. */
const expiry = millis => Number.isNaN(new Date(Number(millis)).getTime()) ? 'never' : time(millis);

export async function identityTree(id, state) {
  const { rows, addresses } = await read(id);
  const now = Number((await get('GetNetwork')).nowMillis);
  const order = row => row.path.replaceAll('/', ' ');
  const sorted = [...rows.values()].sort((a, b) => order(a) < order(b) ? -1 : 1);
  const keysOf = row => addresses.get(row.path) ?? [];
  const keys = sorted.flatMap(keysOf).map(hex);
  return [
    facts([['ids', rows.size < MAX_ROWS ? String(rows.size) : `${MAX_ROWS} shown; autonet id show lists all`],
      ['recovery key', state.recovery ? person(state.recovery) : 'none'],
      ['earnings', el('a', { href: `#/identity/${keys.slice(0, MAX_KEYS).join()}` },
        keys.length > MAX_KEYS ? `of the first ${MAX_KEYS} of ${keys.length} keys` : 'of all keys, including replaced ones')]]),
    section('Auto IDs', table('Auto IDs', ['name', 'keys', 'kind', 'status', 'until', 'allowance from'], sorted.map(row => [
      `${rows.get('')?.label ?? ''}${row.path}`, keysOf(row).map(key => [person(key), ' ']),
      row.kind.replace('HOLDER_KIND_', '').toLowerCase(), status(rows, row.path, now),
      expiry(row.credential.untilMillis), row.allowance ? person(row.allowance.payer) : ''])),
    el('p', {}, "Kinds and labels are only the issuer's word.")),
  ];
}
