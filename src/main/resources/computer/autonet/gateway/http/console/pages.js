// One function for each page: it reads the API and gives a title and what stands below it.

import { KEPT, atn, brief, get, hex, isLocal, kindNames, log, process, processes, processId, size, time, words } from './api.js';
import { bridge } from './bridge.js';
import { cloud, deployment } from './deployment.js';
import { federation, studyList } from './federation.js';
import { find } from './find.js';
import { identityTree } from './identity.js';
import { market, markets } from './market.js';
import { projectOverview } from './project.js';
import { projectList, projects } from './projects.js';
import { publicConstitution, publicTrial, whyRejected, written } from './public-decisions.js';
import { el, facts, link, part, person, section, table, tree } from './view.js';
import { work } from './work.js';
import { worker } from './worker.js';

/** Entries of a log that are listed at first, and at most: what a reader has opened does not go at once. */
const SHOWN = 50;
const MOST_SHOWN = 500;

/** The most ids in a list of processes. */
const MAX_IDS = 500;

/** Processes of one kind that a table asks for, each with a request of its own. */
const MOST_ASKED = 100;

const states = ids => Promise.all(ids.map(async id => ({ id, ...await process(id) })));

/** A table of the processes of a kind, which says so where there are more than it shows. */
async function listed(kind, tableOf) {
  const ids = await processes(kind);
  const more = el('p', {}, `The first ${MOST_ASKED} of ${ids.length}. `, el('a', { href: `#/processes/${kind}` }, 'Show more'));
  return [ids.length > MOST_ASKED ? more : undefined, tableOf(await states(ids.slice(0, MOST_ASKED)))];
}

const stage = state => words(Object.keys(state.stage ?? { unfounded: {} })[0]);

/** In the words of project show. The weight is in millionths. */
const data = (isPrivate, weight, samples) => isPrivate
  ? `private, so nobody checks the training: it counts and earns ${Number(weight) / 1e4}%`
  : `public to committees, which replay ${samples ? `${samples} segment${samples === 1 ? '' : 's'} of ` : ''}each training`;

const projectData = terms => terms.ownerData ? `supplied by the owner, ${terms.ownerData.membership ? 'encrypted to named members' : 'public'}`
  : terms.safeguards?.bounty ? 'private to its holders' : data(terms.privateData, terms.privateWeight, terms.samples);

const truth = sets => !sets ? "the owner's validation set measures each round"
  : sets === 1 ? "one party's held-out set evaluates each round" : `held-out sets of ${sets} proposers evaluate each round`;

const organisationTable = found => table('Organisations', ['name', '#members', '#proposals', '#open', 'purpose'],
  found.filter(each => each.state.name).map(({ id, state }) => [
    link(id, state.name), String(state.members.length), String(state.proposals.length), String(state.authors.length), state.purpose]));

const courtTable = found => table('Courts', ['name', '#jurors', '#trials', '#bond in ATN'],
  found.filter(each => each.state.name).map(({ id, state }) => [
    link(id, state.name), String(state.jurors.length), String(state.trials.at(-1)?.key ?? 0), atn(state.terms.bond)]));

const problemTable = found => table('Problems', ['title', '#pieces', '#solved', '#teams', 'stage'],
  found.filter(each => each.state.plan).map(({ id, state }) => [
    link(id, state.plan.title), String(state.plan.pieces.length), String(state.answers.length),
    String(state.teams.length), state.stage.replace('STAGE_', '').toLowerCase()]));

async function network() {
  const [known, list, studies] = await Promise.all([get('GetNetwork'), projectList(), studyList()]);
  const changed = await written(known.law.changed ?? []);
  return {
    title: `Network ${known.name}`,
    body: [
      section('Projects', list),
      studies,
      section('This network', facts([
        ['id', el('code', {}, hex(known.networkId))],
        ['time', time(known.nowMillis)],
        ['issued', `${atn(known.issued)} ATN`],
        ['treasury', person(known.treasury)],
        ['protocol parameters', changed.map(pair => pair.join(' ')).join(', ') || 'all defaults'],
      ])),
      (known.enacted ?? []).length
        ? section('Scheduled parameter changes', table('Changes', ['from', 'parameters'], known.enacted.map(next => [time(next.fromMillis), next.changed]))) : undefined,
      section('Principles', el('ol', {}, known.principles.map(text => el('li', {}, text.replace(/^P\d /, ''))))),
    ],
  };
}

async function organisations() {
  return {
    title: 'Organisations',
    body: [
      await listed('dao', organisationTable),
      section('Courts', await listed('court', courtTable)),
      section('Problems', await listed('problem', problemTable)),
    ],
  };
}

const hosted = ({ hosting }) => hosting ? [String(hosting.shards ?? 0), String(hosting.processes ?? 0)] : ['unknown', 'unknown'];

const offered = node => (node.offers ?? []).filter(({ service }) => service === 'storage')
  .map(({ capacity, price }) => [node.address || 'this node', person(node.identity), size(capacity), price]);

/** In the words of committee show. A member that is present has no last epoch. */
const presence = ({ leaving, toEpoch }) => leaving ? 'leaving' : BigInt(toEpoch) > 10n ** 15n ? 'present' : 'away';

const certificate = ({ certificate: { number, entries, logRoot, stateRoot }, atMillis, signatures }) => facts([
  ['number', String(number)], ['covers entries until', time(atMillis)], ['new entries', String(entries)],
  ['log root', el('code', {}, hex(logRoot))], ['state root', el('code', {}, hex(stateRoot))],
  ['signed by', signatures.flatMap(({ key }) => [person(key), ' '])]]);

async function nodes() {
  const [{ members: cluster = [] }, overlay] = isLocal() ? [{}, {}] : await Promise.all([get('ListMembers'), get('GetOverlay')]);
  const asked = cluster.find(({ disk }) => disk);
  const [committee] = await states(await processes('committee'));
  const certified = committee?.state.certification?.last;
  const row = (node, self) => [node.address || 'this node', person(node.identity), node.zone,
    self ? 'this node' : `${(Number(node.roundTripMicros) / 1000).toFixed(1)} ms`];
  return {
    title: 'Nodes',
    body: [
      isLocal() ? el('p', {}, "No checkpoint covers a node's cluster, storage and overlay, so only its own console shows them.") : [
        section('Cluster', table('Nodes of the cluster', ['name', 'state', 'version', '#shards', '#processes in memory'],
          cluster.map(node => [node.name, node.reachable ? node.status : el('span', { class: 'bad' }, 'does not answer'), node.version, ...hosted(node)]))),
        section('Storage',
          asked ? facts([[`blobs on ${asked.name}`, size(asked.disk.blobBytes)], ['free disk space', size(asked.disk.freeBytes)]]) : undefined,
          table('Storage that nodes offer to others', ['address', 'identity', '#free', '#ATN per GiB per day'],
            [overlay.self, ...(overlay.nodes ?? [])].filter(Boolean).flatMap(offered))),
        section('Overlay', table('Known nodes', ['address', 'identity', 'zone', 'round-trip time'],
          [...(overlay.self ? [row(overlay.self, true)] : []), ...(overlay.nodes ?? []).map(node => row(node, false))])),
      ],
      section('Validator set', committee
        ? [facts([['process', link(committee.id)], ['epoch', String(Number(committee.state.beacon.epoch) + 1)]]),
        table('Members', ['member', '#stake in ATN', 'presence'], (committee.state.members ?? []).map(({ key, value }) =>
          [person(key), atn(value.stake), presence(value)]))]
        : el('p', {}, 'No validator has enrolled yet.')),
      section('Latest checkpoint', certified ? certificate(certified) : el('p', {}, 'No checkpoint yet.')),
    ],
  };
}

async function list(kind) {
  const ids = await processes(kind, { max_rows: MAX_IDS + 1 });
  const kinds = [...(await kindNames()).values()].sort();
  return {
    title: kind ? `Processes of kind ${kind}` : 'Processes',
    body: [
      kind ? undefined : el('p', {}, kinds.map((name, at) =>
        [at ? ', ' : '', el('a', { href: `#/processes/${name}` }, name)])),
      ids.length > MAX_IDS ? el('p', {}, `The first ${MAX_IDS}. Search for the first digits of an id to find another.`) : undefined,
      table('Processes', ['kind', 'id'], ids.slice(0, MAX_IDS).map(id => [id.split(':')[0], link(id, id.split(':')[1])])),
    ],
  };
}

/** Its log begins with the first amendment. */
async function constitution() {
  const [id] = await processes('constitution');
  return id ? pages.process(id) : publicConstitution('', { principles: (await get('GetNetwork')).principles, amendments: [] });
}

// One process

const inputOf = entry => {
  const input = entry.input ?? {};
  if (input.signed) return [input.signed.command?.action ?? 'message', ' by ', person(input.signed.sender)];
  if (input.fromProcess) {
    const { payload, source } = input.fromProcess;
    const what = payload.ask ? payload.ask.action : payload.bounce ? `${payload.bounce.command.action} was rejected` : `${payload.done.command.action} is done`;
    return [what, ' from ', link(processId(source))];
  }
  return [input.tick ? 'a deadline' : input.computed ? 'a computed result' : 'a message'];
};

const happened = ({ name, body = {} }) => Object.keys(body).length ? tree(body, name) : el('div', {}, words(name));

const newest = entries => section('Log', table(`Entries ${entries[0].slot} to ${entries.at(-1).slot}`, ['#slot', 'time', 'input', 'events'],
  entries.toReversed().map(entry => [
    entry.slot, el('time', {}, time(entry.timestampMillis)), el('span', {}, inputOf(entry)),
    el('div', {}, entry.events?.bounced ? el('span', { class: 'bad' }, `${entry.events.bounced.code}: ${entry.events.bounced.detail}`)
      : (entry.events?.events ?? []).map(happened))])));

const eventsOf = entries => entries.flatMap(entry => entry.events?.events ?? []);

const members = state => (state.roster ?? []).map(({ key, value }) => [
  person(key.identity), words(key.role), atn(value.stake), atn(value.earned),
  el('span', { class: value.charged === '0' ? undefined : 'bad' }, atn(value.charged))]);

const same = (one, other) => one.role === other.role && one.identity === other.identity;

const named = ({ role, identity }) => [words(role), ' ', person(identity)];

const shareOf = (pairs, identity) => Number(pairs.find(({ key }) => key === identity)?.value ?? 0) / 2 ** 32;

/** What each payment follows from, by the rules of docs/spec/rewards.md. */
const reasons = {
  ROLE_SOLVER: ({ incentives, report }, who, drawn) => {
    if (report?.bounty) return 'its part of the loss that was removed';
    const score = drawn * shareOf(incentives, who);
    return score ? `its update was accepted, with a score of ${score.toFixed(3)} of 1` : 'for work alone: its update brought no measurable gain';
  },
  ROLE_COORDINATOR: ({ dividends }, who) => `its scores count, for ${(100 * shareOf(dividends, who)).toFixed(1)}% of the dividends`,
  ROLE_PROPOSER: () => 'it supplied a held-out set',
  ROLE_AGGREGATOR: () => 'it published the average',
};

/** A solver is paid once for its training, and once for each check of another's (CHECK-09). */
function byMember(earnings) {
  const sums = [];
  for (const { member, amount } of earnings) {
    const own = sums.find(each => same(each.member, member)) ?? sums[sums.push({ member, amount: 0n, count: 0 }) - 1];
    own.amount += BigInt(amount);
    own.count++;
  }
  return sums;
}

/** The attempts that a log tells of, the newest first: who was paid and charged, and why. */
function attempts(entries) {
  const found = [];
  const checked = eventsOf(entries).some(({ name }) => name === 'CheckChanged');
  let drawn = 0;
  let result;
  let charges = [];
  const explained = [];
  const explanation = member => {
    const index = explained.findLastIndex(each => same({ role: member.role, ...each }, member));
    return index < 0 ? undefined : explained.splice(index, 1)[0].why;
  };
  const penalties = wrong => charges.map(({ member, amount }) => [named(member), el('span', { class: 'bad' }, `−${atn(amount)}`),
    explanation(member) ?? (wrong.some(each => same(each, member)) ? 'slashed for signing a false result' : 'it missed a deadline')]);
  for (const { name, body } of eventsOf(entries)) {
    if (name === 'TaskCreated') drawn = body.solvers.length;
    else if (name === 'TaskDecided') result = body.result;
    else if (name === 'Charged') charges.push(body);
    else if (name === 'StampSlashed') explained.push({ role: 'ROLE_COORDINATOR', identity: body.seat, why: 'slashed for copying a forced error' });
    else if (name === 'ChallengeEnded') explained.push(...body.convicted.map(member => ({ ...member, why: 'convicted by a challenge' })));
    else if (name === 'CheckRuled') explained.push(body.forged ? { identity: body.solver, why: 'convicted by a check' } : { identity: body.accuser, why: 'fined for a false accusation' });
    else if (name === 'DamagesAssigned') explained.push({ ...body.forger, why: 'convicted by a check' });
    else if (name === 'RewardSpent') Object.assign(found.find(({ summary }) => summary.task && processId(summary.task) === processId(body.task))?.summary ?? {}, { earned: body.amount });
    else if (name === 'PayHeld') explained.push(...body.pending.liability.dissenters.map(member => ({ ...member, why: 'slashed for signing a false result' })));
    else if (name === 'RoundSettled') {
      found.find(({ summary }) => summary.model && summary.round === body.round)?.moved.push(
        ...byMember(body.earnings).map(({ member, amount, count }) => [named(member), atn(amount),
          checked ? `paid after the checks${count > 1 ? `: ${count} payments, including those for checking others` : ''}` : 'paid after the challenge window']));
    } else if (name === 'AttemptEnded') {
      const { summary, earnings } = body;
      const paid = earnings.map(({ member, amount }) => [named(member), atn(amount),
        result ? reasons[member.role](result, member.identity, drawn) : '']);
      found.unshift({ summary, moved: [...paid, ...penalties(summary.wrong)] });
      result = undefined;
      charges = [];
    }
  }
  if (explained.length) found[0]?.moved.push(...penalties([]));
  return found;
}

/** The newest attempt as it is, others to be opened. */
function pay([last, ...others]) {
  if (!last) return el('p', {}, 'No attempt has ended yet.');
  const title = ({ summary }) => `round ${summary.round}, attempt ${summary.attempt}: ${atn(summary.earned)} ATN`;
  const told = ({ summary, moved }) => [
    table('Payments and penalties', ['member', '#ATN', 'why'], moved),
    summary.task ? el('p', {}, 'What each coordinator measured: ', link(processId(summary.task))) : undefined,
  ].filter(Boolean);
  return [el('p', {}, `Newest: ${title(last)}`), told(last), others.map(each => part(title(each), () => told(each)))];
}

function published({ round, model }, finality) {
  const name = `model ${hex(model).slice(0, 8)}`;
  const withdrawn = finality?.withdrawn.find(each => each.round === round);
  if (withdrawn) return el('span', { class: 'bad' }, `${name} withdrawn by `, link(processId(withdrawn.trial)));
  const pending = finality?.pending.find(each => each.round === round);
  if (!pending) return el('span', { class: 'good' }, name);
  if (pending.checks) {
    const { updates } = pending.checks;
    return `${name}, pending: ${updates.filter(each => each.step.closed).length} of ${updates.length} updates checked`;
  }
  return `${name}, ${pending.openChallenges ? 'challenged' : `open to challenges until ${time(pending.closesMillis)}`}`;
}

async function project(id, state, entries) {
  const rounds = state.summaries ?? [];
  const logged = attempts(entries);
  const fee = Number(state.escrow?.networkFee ?? 0) / 1e4;
  const overview = await projectOverview(id, state, entries, logged.map(({ summary }) => summary).reverse());
  const details = [
    section('Terms', facts([['stage', state.bannedBy ? 'banned' : overview.cancelled ? 'closed by its owner' : stage(state)], [state.terms.safeguards?.bounty ? 'fees' : 'reward', `${atn(state.terms.reward)} ATN a round`],
      ['model', state.terms.recipe.manifest ? `${state.terms.recipe.model}, ${state.terms.recipe.manifest.parameterCount} trainable parameters`
        : `${state.terms.recipe.model} ${state.terms.recipe.rows}x${state.terms.recipe.cols}, ${state.terms.recipe.classes} classes`],
      ['data', projectData(state.terms)], ['evaluation', truth(state.terms.truths)]])),
    section('Rounds', table('Attempts', ['#round', '#attempt', 'accepted', 'rejected', 'inactive', 'outcome', '#earned in ATN', 'task'],
      rounds.map(each => [String(each.round), String(each.attempt), each.accepted.flatMap(who => [person(who), each.unaveraged.includes(who) ? ' (not averaged) ' : ' ']),
        each.rejected.flatMap(who => [person(who), ' ']),
        String(each.silent.length || ''), each.model ? published(each, state.finality) : el('span', { class: 'bad' }, words(each.voided)),
        atn(each.earned), link(processId(each.task))]))),
    section('Who earned what, and why', pay(logged.slice(0, 100)),
      fee ? el('p', { class: 'soft' }, `As in the report of train, this pay is before the validators' fee of ${fee}%.`) : undefined),
    section('Members', table('Members', ['member', 'role', '#stake in ATN', '#earned', '#penalties'], members(state)),
      fee ? el('p', { class: 'soft' }, `As in their accounts, members' earnings are after the validators' fee of ${fee}%.`) : undefined),
  ];
  return { ...overview, body: [overview.body, details] };
}

/** What the last committee of a task measured. */
function task(entries) {
  const events = eventsOf(entries);
  const terms = events.find(({ name }) => name === 'Opened')?.body.terms;
  if (!terms) return [];
  const seated = events.findLastIndex(({ name }) => name === 'CommitteeSeated');
  const votes = events.slice(seated + 1).filter(({ name }) => name === 'VoteOpened').map(({ body }) => body);
  const measure = (vote, solver) => {
    const score = vote.scores.find(({ key }) => key === solver);
    if (vote.unaveraged.includes(solver)) return 'not averaged';
    if (score) return (Number(score.value) / 1e6).toFixed(3);
    return ['forged', 'rejected', 'unreadable'].find(list => vote[list].includes(solver)) ?? 'no update';
  };
  return [
    facts([['project', link(processId(terms.project))], ['round', `${terms.round}, attempt ${terms.attempt}`],
      ['data', data(!terms.data.length, terms.weight, terms.samples)], ['evaluation', truth(terms.truths.length)]]),
    section('Scores', votes.length
      ? table('By solver and coordinator, from 0 to 1', ['solver', ...votes.map(({ coordinator }) => `#by ${hex(coordinator).slice(0, 8)}`)],
        terms.solvers.map(solver => [person(solver), ...votes.map(({ vote }) => measure(vote, solver))]))
      : el('p', {}, 'No coordinator has revealed its scores yet.')),
  ];
}

async function organisation(id, state) {
  const weight = state.charter.electorate.stakers || state.charter.electorate.stakingPeople ? atn : String;
  const treasury = await get('GetAccount', { owner: id.split(':')[1] });
  return [
    facts([['purpose', state.purpose], ['treasury', `${atn(treasury.account.balance)} ATN`], ['founder', person(state.founder)]]),
    section('Charter', tree(state.charter, 'charter')),
    section('Proposals', table('Proposals', ['#number', 'title', 'author', 'stage'], state.proposals.map(({ key, value }) =>
      [String(key), link(processId(value.proposal), value.title), person(value.author), words(value.stage)]))),
    section('Members', table('Members', ['member', '#weight', 'delegates to'], state.members.map(({ key, value }) =>
      [person(key), weight(value.weight), (value.delegations ?? []).flatMap(({ value: { to } }) =>
        [person(to), state.members.some(member => member.key === to) ? ' ' : ' (agent) '])]))),
  ];
}

function proposal(state, phase) {
  const { motion } = state;
  const sums = new Map((state.piles ?? []).map(({ key, value }) => [key, value]));
  const weight = motion.charter.electorate.stakers || motion.charter.electorate.stakingPeople ? atn : String;
  const agents = (state.ballots ?? []).filter(({ value }) => value.weight === '0');
  return [
    facts([['stage', words(phase ?? '')], ['organisation', link(processId(motion.dao))], ['author', person(motion.author)], ['text', motion.text],
      ['review by judges', motion.review ? link(processId(motion.review.trial)) : ''],
      ['outcome', state.ending ? `${words(state.ending)}${state.note ? `: ${state.note}` : ''}` : ''],
      ['why', state.ending === 'ENDING_REJECTED' && !state.note ? whyRejected(state) : ''],
      ['for', state.count ? weight(state.count.support) : ''], ['against', state.count ? weight(state.count.against) : ''],
      ['total voting weight', weight(motion.roll.weight)]]),
    section('Effects if adopted', motion.alternatives.map((each, at) => tree(each.measures, each.text || `alternative ${at + 1}`))),
    sums.size ? section('Votes', table('Rankings', ['ranking (0 means no change)', '#weight'],
      [...sums].map(([ranking, sum]) => [ranking ? ranking.split('').join(' > ') : 'abstain', weight(sum)]))) : undefined,
    agents.length ? section('Votes of agents', table('Agents', ['agent', 'votes for', 'ranking'], agents.map(({ key, value }) =>
      [person(key), (state.represented ?? []).filter(each => each.value.by === key).map(each => person(each.key)),
        value.pile ? value.pile.split('').join(' > ') : 'abstain']))) : undefined,
    section('Discussion', table('Remarks', ['#number', 'author', 'text'], (state.remarks ?? []).map(({ key, value }) =>
      [String(key), person(value.author), value.hidden ? `(hidden: ${value.hidden})` : value.text]))),
  ];
}

const sections = body => ({ body, withState: true });

const reading = page => ({ ...page, body: [el('div', { class: 'reading' }, page.body)] });

/** The pages of the kinds that have more than their raw state. Each gives nothing for a process that is not founded yet. */
export const processPages = {
  project: (id, { state }, log) => state.terms && project(id, state, log),
  market: (id, { state }) => state.terms && market(id),
  deployment: (id, { state }) => state.circle && deployment(id),
  federation: (id, { state }) => (state.terms || state.joins?.length) && federation(id, state),
  trial: async (id, { state }) => state.matter && !isLocal() && reading(await publicTrial(id, state)),
  constitution: async (id, { state }) => !isLocal() && reading(await publicConstitution(id, state)),
  bridge: async (id, { state }) => state.terms && sections(await bridge(id)),
  autoid: async (id, { state }) => state.rows?.length && sections(await identityTree(id, state)),
  task: (id, found, log) => sections(task(log)),
  dao: async (id, { state }) => state.charter && sections(await organisation(id, state)),
  proposal: (id, { state, phase }) => state.motion && sections(proposal(state, phase)),
};

async function one(id = '') {
  const kind = id.split(':')[0];
  const found = await process(id);
  const { state, entries, phase } = found;
  const { entries: read, since } = await log(id, entries, kind === 'project' || kind === 'task' ? KEPT : SHOWN);
  const raw = () => [
    section('State', facts([['id', el('code', {}, id)], ['phase', words(phase ?? '')], ['entries', String(entries)]]), tree(state, 'state')),
    ...read.length ? [newest(read.slice(-Math.min(SHOWN + since, MOST_SHOWN)))] : []];
  const page = await processPages[kind]?.(id, found, read) || sections([]);
  return {
    title: state.motion?.title ?? state.name ?? brief(id),
    ...page,
    process: id,
    entries,
    body: page.withState ? [...page.body, ...raw()] : [page.body, el('div', { class: 'raw' }, part('Show the log and the raw state', raw))],
  };
}

const lost = async () => ({ title: 'There is no such page', body: [el('p', {}, 'Begin at ', el('a', { href: '#/' }, 'the network'), '.')] });

export const pages = { network, projects, work, markets, cloud, organisations, constitution, nodes, processes: list, find, process: one, identity: worker, lost };
