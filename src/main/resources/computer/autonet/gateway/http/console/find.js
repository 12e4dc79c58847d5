// @ts-check
// Finds a process, an identity or a model by its first digits, and a project or a market by a name.

import { get, hex, kindNames, process, processId, processes } from './api.js';
import { listedMarkets } from './market.js';
import { records } from './records.js';
import { el, link } from './view.js';

/** @typedef {{ href: string, text: string, what: string }} Match */

const MAX_MATCHES = 500;
const MAX_PROJECTS = 50;
const MAX_SEARCH = 200;

/** A node cannot look an address up by its first digits, so the browser keeps those that it has shown. */
const SHOWN = 'autonet-addresses';
const MAX_SHOWN = 2000;

/** @returns {string[]} */
function shownAddresses() {
  try {
    return localStorage.getItem(SHOWN)?.split(',') ?? [];
  } catch {
    // The browser allows no storage.
    return [];
  }
}

/** @param {Element} page */
export function rememberAddresses(page) {
  const known = new Set(shownAddresses());
  const added = [...page.querySelectorAll('a[href^="#/identity/"]')]
    .flatMap(each => each.getAttribute('href')?.match(/[0-9a-f]{64}/g) ?? []).filter(address => !known.has(address));
  try {
    if (added.length) localStorage.setItem(SHOWN, [...new Set([...known, ...added])].slice(-MAX_SHOWN).join());
  } catch {
    // Whole addresses are still found.
  }
}

/** @type {(id: string, what: string) => Match} */
const processMatch = (id, what) => ({ href: `#/process/${id}`, text: id, what });

/** @type {(address: string) => Match} */
const identityMatch = address => ({ href: `#/identity/${address}`, text: address, what: 'identity' });

/**
 * The markets whose model has this name or hash. `infer` prints the hash of a function's description, or of trained weights.
 * @param {string} text in lower case
 * @param {boolean} isHash
 */
async function marketMatches(text, isHash) {
  const { founded } = await listedMarkets();
  const found = await Promise.all(founded.map(async ({ id, state: { terms } }) => {
    const claimed = terms.function?.name?.name ?? '';
    if (claimed.toLowerCase().includes(text)) return [processMatch(id, `market that claims to sell ${claimed}`)];
    if (!isHash) return [];
    /** @type {string[]} */
    const hashes = terms.function ? [terms.function.description, ...terms.function.files]
      : await process(processId(terms.project)).then(({ state }) => state.models ?? [], () => []);
    return hashes.some(hash => hex(hash).startsWith(text)) ? [processMatch(id, 'market for this model')] : [];
  }));
  return found.flat();
}

/** @param {string} address */
async function isInUse(address) {
  const { head, account } = await get('GetAccount', { owner: address });
  return Number(head.nextSlot) > 0 || BigInt(account.balance || 0) > 0n;
}

/**
 * @param {string} text in lower case
 * @returns {Promise<Match[]>}
 */
async function matches(text) {
  const isKind = [...(await kindNames()).values()].includes(text);
  const [isId, kind, digits] = /^(?:([^:]+):)?([0-9a-f]{0,64})$/.exec(isKind ? `${text}:` : text) ?? [];
  const ids = /** @type {string[]} */ (isId ? await processes(kind, { id_prefix: digits, max_rows: MAX_MATCHES }) : []);
  const byId = ids.map(id => processMatch(id, id.split(':')[0]));
  if (ids.length && (digits.length === 64 || (kind && !isKind))) return byId;
  const isHash = Boolean(isId && !kind);
  /** @type {[{ projects: import('./widgets.js').Summary[] }, Match[]]} */
  const [{ projects }, markets] = await Promise.all([
    get('ListProjects', { search: text.slice(0, MAX_SEARCH), max_rows: MAX_PROJECTS }), marketMatches(text, isHash)]);
  const addresses = !isHash ? [] : [...shownAddresses(), ...projects.map(({ owner }) => hex(owner)),
    ...digits.length === 64 && await isInUse(digits) ? [digits] : []].filter(address => address.startsWith(digits));
  const named = projects.filter(({ name }) => name.toLowerCase().includes(text))
    .map(({ project, name }) => processMatch(processId(project), `project named ${name}`));
  return [...new Map([...byId, ...named, ...markets, ...addresses.map(identityMatch)].map(match => [match.href, match])).values()];
}

/** @param {string} text in lower case */
const nothing = text => el('p', {}, /^[0-9a-f]{64}$/.test(text)
  ? ['No process, market or account has this id. ', el('a', { href: `#/identity/${text}` }, 'Open it as an address'), '.']
  : 'Nothing matches. Enter the name of a project or a model, or the first digits of an id. An address needs all 64 digits, unless this browser has shown it.');

/**
 * @param {...string} parts of the address, which a typed slash divides
 * @returns {Promise<import('./widgets.js').Page>}
 */
export async function find(...parts) {
  const typed = parts.join('/').trim();
  const text = typed.toLowerCase();
  const here = location.hash;
  const found = text ? await matches(text) : [];
  if (found.length === 1 && location.hash === here) location.replace(found[0].href);
  return {
    title: `Matches for ${typed}`,
    body: [found.length ? records('Matches', ['id', 'what it is'], found.map(({ href, text: id, what }) =>
      [href.startsWith('#/process/') ? link(id, id) : el('a', { href, class: 'id' }, id), el('bdi', {}, what)])) : nothing(text)],
  };
}
