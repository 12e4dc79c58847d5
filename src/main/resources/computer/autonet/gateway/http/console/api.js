// The node's public API (/openapi.json), and how its values are read.

/** Whether `autonet console` serves the pages, and not a node. */
export const isLocal = () => Boolean(document.querySelector('script[src="local.js"]'));

/** `lasting` says that asking again would not help. */
export class Refusal extends Error {
  lasting = false;
}

/** A browser says only "Failed to fetch". */
function unanswered() {
  throw new Error(`${isLocal() ? 'autonet console' : 'The node'} does not answer: it has stopped, or this machine is offline.`);
}

export const ask = (address, options) => fetch(address, options).then(answer, unanswered);

export async function answer(response) {
  if (response.ok) return response;
  const problem = await response.json().catch(() => ({ detail: response.statusText }));
  const refusal = new Refusal(`${problem.code ?? response.status}: ${problem.detail}${problem.remedy ? `; ${problem.remedy}` : ''}`);
  refusal.lasting = response.status < 500 && response.status !== 429;
  throw refusal;
}

export const query = fields => new URLSearchParams(Object.entries(fields).flatMap(([name, value]) => [value].flat().map(each => [name, String(each)])));

export async function get(call, fields = {}) {
  return (await ask(`/v1/${call}?${query(fields)}`)).json();
}

export async function post(call, body) {
  const headers = { 'Content-Type': 'application/json' };
  return (await ask(`/v1/${call}`, { method: 'POST', headers, body: JSON.stringify(body) })).json();
}

/** All messages of a call that streams, and ends. */
export async function all(call, fields = {}) {
  const text = await (await ask(`/v1/${call}?${query(fields)}`)).text().catch(unanswered);
  const events = text.split(/\n\n+/).map(event => Object.fromEntries(
    event.split('\n').filter(line => line.includes(':')).map(line => [line.slice(0, line.indexOf(':')), line.slice(line.indexOf(':') + 1)])));
  const problem = events.find(event => event.event === 'problem');
  if (problem) throw new Refusal(JSON.parse(problem.data).detail);
  return events.filter(event => event.data && !event.event).map(event => JSON.parse(event.data));
}

/** How much of a log a page keeps: that of some hundred rounds. */
export const KEPT = 5000;

let reading = Promise.resolve({});

/**
 * The log of the process that is shown, from that many entries before its end on, and how many of them have come since. What was
 * read before is not read again.
 */
export function log(process, end, newest) {
  reading = reading.catch(() => ({})).then(async known => {
    const before = known.process === process ? known : { process, began: end, next: Math.max(0, end - newest), entries: [] };
    const more = before.next < end
      ? await all('ReadEntries', { process, from_slot: before.next, max_entries: end - before.next }) : [];
    return {
      ...before,
      next: Math.max(before.next, end),
      entries: [...before.entries, ...more.map(each => each.decoded).filter(Boolean)].slice(-KEPT),
    };
  });
  return reading.then(({ entries, next, began }) => ({ entries, since: next - began }));
}

let kinds;

/** The names of kinds by their numbers. */
export async function kindNames() {
  kinds ??= new Map((await get('GetNetwork')).kinds.map(kind => [kind.number, kind.label]));
  return kinds;
}

export const hex = base64 => Array.from(atob(base64 ?? ''), byte => byte.charCodeAt(0).toString(16).padStart(2, '0')).join('');

export const processId = id => `${kinds.get(id.kind) ?? id.kind}:${hex(id.hash)}`;

export const brief = id => id.replace(/([0-9a-f]{8})[0-9a-f]{56}$/, '$1');

/** The ids of one kind, or of all if it is empty, that pass further filters of ListProcesses. */
export async function processes(kind, filters = {}) {
  const numbers = [...await kindNames()].filter(([, label]) => label === kind).map(([number]) => number);
  if (kind && !numbers.length) return [];
  return (await all('ListProcesses', { kinds: numbers, ...filters })).filter(each => each.process).map(each => processId(each.process));
}

/** The state of a process, as its only variant if it has several. */
export async function process(id, rows = 200) {
  const found = await get('GetProcess', { process: id, max_rows: rows });
  const state = found.decoded ?? {};
  const names = Object.keys(state);
  const variant = names.length === 1 && state[names[0]]?.constructor === Object ? names[0] : undefined;
  return { head: found.head, entries: Number(found.head.nextSlot), phase: variant, state: variant ? state[variant] : state };
}

const UNIT = 10n ** 18n;

/** As the commands write an amount: rounded down, to these decimals or to three significant digits. */
export function atn(units, least = 4) {
  const value = BigInt(units || 0);
  const decimals = Math.max(least, 21 - String(value).length);
  const rest = (value % UNIT).toString().padStart(18, '0').slice(0, decimals).replace(/0+$/, '');
  return `${(value / UNIT).toLocaleString('en')}${rest ? `.${rest}` : ''}`;
}

/** Bytes as people read them. */
export function size(bytes) {
  let value = Number(bytes ?? 0);
  let unit = 0;
  while (value >= 999.5 && unit < 5) {
    value /= 1000;
    unit++;
  }
  return `${Number(value.toPrecision(3))}\u00a0${['bytes', 'kB', 'MB', 'GB', 'TB', 'PB'][unit]}`;
}

export const time = millis => Number(millis) ? new Date(Number(millis)).toISOString().replace('T', ' ').replace(/\..*/, 'Z') : '';

/** ROLE_SOLVER and roundOpened as people read them. */
export const words = name => name.replace(/^[A-Z]+_(?=[A-Z])/, '').replace(/([a-z0-9])([A-Z])/g, '$1 $2').replace(/_/g, ' ').toLowerCase();
