// @ts-check
// The list of inference markets, and the page of one.

import { all, brief, get, hex, process, processId, processes, time } from './api.js';
import { amount, inAtn, named, sum, summaries } from './money.js';
import { purchaseSection, quantity, readPurchases, totalOf } from './purchases.js';
import { at } from './stakes.js';
import { records } from './records.js';
import { el, facts, link, person, section } from './view.js';
import { cards, duration } from './widgets.js';

/** @typedef {{ kind: number, hash: string }} Id */
/** @typedef {{ provider: string, challenger: string, cost: string, answer?: { reopened: boolean } }} Trial */

/**
 * A MarketProvider of market.proto.
 * @typedef {object} Provider
 * @property {{ price: string, capacity: number, round: number }} offer
 * @property {string} status
 * @property {string} stake
 * @property {number} pending
 * @property {{ answered: string, declined: string, missed: string, convicted: string }} history
 */

/**
 * A MarketState of market.proto.
 * @typedef {object} Market
 * @property {string} founder
 * @property {{ project: Id, function?: { description: string, files: string[], name?: { name: string, revision: string } }, court: Id, royalty: string, beneficiary: string, chain?: { bridge: Id }, answerMillis: string, windowMillis: string }} terms
 * @property {{ key: string, value: Provider }[]} providers
 * @property {{ key: string, value: { available: string, closing: boolean } }[]} tabs
 * @property {{ key: string, value: Trial }[]} trials
 */

/** @typedef {{ fees: string, convictions: { court: Id, count: string }[], overflowed: boolean }} Reputation A ProviderRecord of solver.proto. */

/** @typedef {{ request: string, trial: Trial, id?: string, millis?: string, ruling?: number }} Challenge */

/** One page of the state has all providers and tabs. */
const STATE_ROWS = 1000;
const PROVIDER_ROWS = 50;
const MAX_MARKETS = 50;
const MAX_CHALLENGES = 100;

/** The newest entries of a court's log that are searched for challenges: those of some hundred trials. */
const COURT_ENTRIES = 2000;

/** By a trial's ruling (MARKET-08). */
const OUTCOMES = [['No ruling', undefined], ['Answer correct', 'good'], ['Answer false: provider slashed', 'bad'], ['Evidence unavailable', undefined]];

const ACTIVE = 'PROVIDER_STATUS_ACTIVE';
const STATUS = new Map([[ACTIVE, 'active'], ['PROVIDER_STATUS_AWAY', 'away'], ['PROVIDER_STATUS_LEAVING', 'leaving']]);

/** @param {{ value: Provider }} row */
const isActive = ({ value }) => value.status === ACTIVE;

/**
 * Active providers first, each group by rising price.
 * @param {Market} state
 */
const ranked = ({ providers }) => providers.toSorted((one, other) =>
  Number(isActive(other)) - Number(isActive(one)) || Number(BigInt(one.value.offer.price) - BigInt(other.value.offer.price)));

/** @param {Market} state */
const lowestPrice = state => ranked(state).find(isActive)?.value.offer.price;

/**
 * The body of a decoded event.
 * @param {{ name: string, body: any }[] | undefined} events
 * @param {string} name
 */
const event = (events, name) => events?.find(each => each.name === name)?.body;

/** What has been read of the shown market's court. */
let known = { market: '', from: 0, next: 0, challenges: /** @type {Map<string, Challenge>} */ (new Map()) };

/**
 * A market's state forgets a trial when it ends, and its own log is mostly requests. So the outcomes come from the court's log.
 * @param {string} market
 * @param {string} court
 */
async function tried(market, court) {
  const end = Number((await get('GetProcess', { process: court, max_rows: 1 })).head.nextSlot);
  const from = Math.max(0, end - COURT_ENTRIES);
  if (known.market !== market || known.next < from) known = { market, from, next: from, challenges: new Map() };
  const read = known;
  const first = read.next;
  const entries = first < end ? await all('ReadEntries', { process: court, from_slot: first, max_entries: end - first }) : [];
  for (const entry of entries.map((/** @type {{ decoded: any }} */ each) => each.decoded).filter(Boolean)) {
    const message = entry.input.fromProcess;
    const [claimed, settled] = [event(entry.events.events, 'Claimed'), event(entry.events.events, 'Settled')];
    const admitted = claimed && message && processId(message.source) === market && event(message.payload.done?.events, 'Challenged');
    if (admitted) {
      read.challenges.set(claimed.number, { request: admitted.request, trial: admitted.trial, id: processId(claimed.docket.trial), millis: entry.timestampMillis });
    }
    const ended = settled && read.challenges.get(settled.number);
    if (ended) ended.ruling = message.payload.ask.body.ruling;
  }
  read.next = first + entries.length;
  return { challenges: [...read.challenges.values()].reverse(), complete: read.from === 0 };
}

/**
 * @param {Challenge} challenge
 * @param {Market} state
 */
function outcome({ request, ruling }, { trials }) {
  if (ruling === undefined) return 'On trial';
  const [text, tone] = OUTCOMES[ruling];
  const reopened = !ruling && trials.some(({ key, value }) => key === request && value.answer?.reopened);
  return el('span', { class: tone }, reopened ? `${text}: can be challenged again` : text);
}

/**
 * @param {Awaited<ReturnType<typeof tried>>} read
 * @param {Market} state
 */
function challengeSection({ challenges, complete }, state) {
  /** @type {Challenge[]} */
  const older = state.trials.filter(({ key }) => !challenges.some(({ request }) => request === key))
    .map(({ key, value }) => ({ request: key, trial: value, ruling: value.answer?.reopened ? 0 : undefined }));
  const rows = [...older, ...challenges];
  return section('Challenges',
    rows.length ? records('Challenges', ['outcome', 'provider', 'challenger', '#request', '#cost in ATN', 'trial', 'filed'],
      rows.slice(0, MAX_CHALLENGES).map(row => [outcome(row, state), person(row.trial.provider), person(row.trial.challenger), row.request,
        amount(row.trial.cost), row.id && link(row.id), row.millis && at(row.millis)]))
      : el('p', {}, complete ? 'No answer has been challenged.' : 'No answer has been challenged recently.'),
    rows.length > MAX_CHALLENGES ? el('p', {}, `The newest ${MAX_CHALLENGES} of ${rows.length}.`) : undefined,
    complete ? undefined : el('p', { class: 'soft' }, `Ended trials are from the newest ${COURT_ENTRIES.toLocaleString('en')} entries of the court's log.`));
}

/** The page is redrawn far more often than a reputation changes. */
const REPUTATION_MILLIS = 60_000;

/** @type {Map<string, { until: number, record: Reputation | undefined }>} */
let reputations = new Map();

/**
 * Reads the records in all markets of this market's providers (MARKET-11).
 * @param {Market} state
 */
async function readReputations({ providers }) {
  const now = Date.now();
  reputations = new Map(await Promise.all(providers.map(async ({ key }) => {
    const earlier = reputations.get(key);
    const read = earlier && earlier.until > now ? earlier
      : { until: now + REPUTATION_MILLIS, record: (await get('GetSolver', { owner: hex(key) })).solver?.provided };
    return /** @type {const} */ ([key, read]);
  })));
}

/** @param {Reputation | undefined} record */
function convictions(record) {
  const courts = (record?.convictions ?? []).map(({ court, count }) => el('div', { class: 'bad' }, `${count} by `, link(processId(court))));
  return courts.length ? [...courts, record?.overflowed ? el('div', { class: 'bad' }, 'and by further courts') : undefined] : 'none';
}

/** @param {Market} state */
const providerSection = state => section('Providers', state.providers.length ? [
  records('Providers', ['provider', 'status', '#price in ATN', '#stake', '#model round', '#busy', '#pieces answered', '#declined', '#missed', '#convicted'],
    ranked(state).map(({ key, value: { offer, status, stake, pending, history } }) =>
      [person(key), el('span', { class: status === ACTIVE ? 'badge complete' : 'badge waiting' }, STATUS.get(status)),
        amount(offer.price), amount(stake), String(offer.round), `${pending}\u00a0of\u00a0${offer.capacity}`, history.answered, history.declined,
        ...[history.missed, history.convicted].map(count => el('span', { class: count === '0' ? undefined : 'bad' }, count))])),
  el('p', { class: 'soft' }, 'A price is for one input, or one token of a language model. Only active providers take requests.'),
] : el('p', {}, 'Nobody sells answers here now. A provider joins with ', el('code', {}, 'autonet market serve'), '.'));

/** @param {Market} state */
const reputationSection = state => state.providers.length ? section('Reputation in all markets',
  records('Reputation', ['provider', '#record in ATN', 'convictions'], ranked(state).map(({ key }) => {
    const record = reputations.get(key)?.record;
    return [person(key), amount(record?.fees ?? '0'), convictions(record)];
  })),
  el('p', { class: 'soft' }, "A record is the sum of the validators' fees on a provider's sales. Buyers avoid a provider that this market's court or the network's own has convicted."))
  : undefined;

/**
 * The name of the function that a market sells, unless it sells a project's models.
 * @param {Market} state
 */
const functionName = ({ terms }) => terms.function && `function ${brief(hex(terms.function.description))}`;

/**
 * A name is only the word of the market's founder (MARKET-40).
 * @param {Market} state
 */
const claimedName = ({ terms }) => terms.function?.name
  && [el('bdi', {}, terms.function.name.name), ' ', el('span', { class: 'soft' }, '(claimed)')];

/** @type {Map<string, string>} */
const creations = new Map();

/** @param {string} id */
async function created(id) {
  if (!creations.has(id)) {
    const [first] = await all('ReadEntries', { process: id, from_slot: 0, max_entries: 1 });
    if (first?.decoded) creations.set(id, first.decoded.timestampMillis);
  }
  return time(creations.get(id)).slice(0, 16);
}

/**
 * The title and sections of a market's page.
 * @param {string} id
 */
export async function market(id) {
  /** @type {{ state: Market, entries: number }} */
  const { state, entries } = await process(id, STATE_ROWS);
  const { terms } = state;
  const [project, court] = [processId(terms.project), processId(terms.court)];
  const [names, trials, bought, createdAt] = await Promise.all([
    summaries(terms.function ? [] : [project]), tried(id, court), readPurchases(id, entries), created(id), readReputations(state)]);
  const sold = totalOf(bought.purchases);
  const sellers = new Set(bought.purchases.flatMap(({ providers }) => [...providers.keys()])).size;
  const claim = terms.function?.name;
  const price = lowestPrice(state);
  const unit = terms.function ? 'per input, token or million gas' : 'per input or token';
  const tabs = state.tabs.filter(({ value }) => !value.closing);
  return {
    title: `Market for ${(claim && `“${claim.name}”`) ?? functionName(state) ?? names.get(project)?.name ?? brief(project)}`,
    body: [
      claim && el('p', { class: 'soft' }, "The model's name is the claim of the market's founder. Only the hash of its function says what is sold."),
      cards([
        ['lowest price', price ? inAtn(price) : 'none', price ? unit : 'no active provider'],
        ['active providers', String(state.providers.filter(isActive).length), `${sellers} ${sellers === 1 ? 'has' : 'have'} sold here`],
        [bought.complete ? 'sold' : 'sold recently', quantity(sold), ['for ', inAtn(sold.cost)]],
        ['open tabs', String(tabs.length), [inAtn(sum(tabs.map(({ value }) => value.available))), ' unspent']]]),
      purchaseSection(bought, state.tabs),
      providerSection(state),
      reputationSection(state),
      challengeSection(trials, state),
      section('Terms', facts([
        ['model', terms.function ? claimedName(state) ?? 'its founder gave no name' : named(project, names)],
        ['revision', claim?.revision && el('code', {}, claim.revision)],
        ['function', terms.function && el('code', {}, hex(terms.function.description))],
        ['royalty', [`${Number(terms.royalty) / 1e4}% of each payment, to `,
          terms.chain ? ['an address on the chain, through ', link(processId(terms.chain.bridge))] : person(terms.beneficiary)]],
        ['time to answer', duration(Number(terms.answerMillis))],
        ['challenge window', duration(Number(terms.windowMillis))],
        ['court', link(court)],
        ['founder', person(state.founder)],
        ['created (UTC)', el('time', {}, createdAt)],
        ['to buy', terms.function
          ? [el('code', {}, 'autonet infer --input'), ' or ', el('code', {}, 'autonet program map'), ' with this model or program']
          : el('code', {}, `autonet infer --market ${id} --budget 1 --input FILE`)]])),
    ],
  };
}

/** The first markets, and the number of all. */
export async function listedMarkets() {
  const ids = /** @type {string[]} */ (await processes('market'));
  /** @type {{ id: string, state: Market }[]} */
  const read = await Promise.all(ids.slice(0, MAX_MARKETS).map(async id => ({ id, ...await process(id, PROVIDER_ROWS) })));
  return { founded: read.filter(({ state }) => state.terms), count: ids.length };
}

/** @returns {Promise<import('./widgets.js').Page>} */
export async function markets() {
  const { founded, count } = await listedMarkets();
  const names = await summaries(founded.filter(({ state }) => !state.terms.function).map(({ state }) => processId(state.terms.project)));
  const dated = await Promise.all(founded.map(async each => ({ ...each, createdAt: await created(each.id) })));
  const rows = dated.sort((one, other) => other.createdAt.localeCompare(one.createdAt)).map(({ id, state, createdAt }) => {
    const price = lowestPrice(state);
    const model = state.terms.function ? [el('div', {}, claimedName(state)), functionName(state)] : named(processId(state.terms.project), names);
    return [link(id), model, price ? amount(price) : 'none', String(state.providers.filter(isActive).length), person(state.founder), el('time', {}, createdAt)];
  });
  return {
    title: 'Markets',
    body: [
      rows.length ? records('Markets', ['market', 'model', '#lowest price in ATN', '#active providers', 'founder', 'created (UTC)'], rows)
        : el('p', {}, "There is no market yet. A market sells a published model's answers: ", el('code', {}, 'autonet market create'), '.'),
      count > MAX_MARKETS ? el('p', {}, `The first ${MAX_MARKETS} of ${count}. `, el('a', { href: '#/processes/market' }, 'Show more')) : undefined,
    ],
  };
}
