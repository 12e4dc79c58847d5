// @ts-check
// What a project's owner wants to know first: progress, time, money, whom it waits for, the curves and the model.

import { atn, brief, get, isLocal, processId, time, words } from './api.js';
import { bountySection } from './bounties.js';
import { ROUNDS, lineChart } from './chart.js';
import { measured } from './measure.js';
import { modelSection } from './model.js';
import { inAtn, summaries } from './money.js';
import { reportNotice } from './reported.js';
import { modelReviews } from './reviews.js';
import { el, link, person, section } from './view.js';
import { cards, duration, phaseBadge, progress } from './widgets.js';

/**
 * A RoundSummary of project.proto.
 * @typedef {object} Attempt
 * @property {number} round
 * @property {number} attempt
 * @property {string} model
 * @property {string} earned
 * @property {{ metric: string, valueMicros: string, lossMicros: string }} [report]
 */

/**
 * The parts of ProjectState.Founded that are read here.
 * @typedef {object} State
 * @property {{ recipe: { model: string, manifest?: object }, ownerData?: { scaling?: { bestRound?: object } } }} terms
 * @property {Attempt[]} summaries
 * @property {string[]} models
 * @property {{ kind: number, hash: string }} [bannedBy]
 * @property {{ closing: boolean }} [scaling]
 * @property {{ rounds: import('./bounties.js').Round[] }} [bountyLedger]
 * @property {{ withdrawn: { round: number }[], pending: { round: number, earnings: { amount: string }[] }[] }} [finality]
 */

/**
 * @typedef {object} Status
 * @property {import('./widgets.js').Summary} summary
 * @property {{ reason: string, members: { role: string, identity: string }[], deadlineMillis: string }} [wait]
 * @property {string} nowMillis
 * @property {number} resultRound
 */

/** @typedef {{ timestampMillis: string, events?: { events?: { name: string, body: { summary: Attempt } }[] } }} Entry */

/** The phases of a round and the escrow's balance are not in the project's log, so the page asks again. */
const REFRESH_MILLIS = 3000;

/** The time left follows from this many of the latest rounds. */
const TIMED_ROUNDS = 5;

/** @param {string[]} amounts */
const sum = amounts => amounts.reduce((total, amount) => total + BigInt(amount || 0), 0n);

/**
 * How long the latest published attempts took, and when the current one began.
 * @param {Entry[]} entries
 */
function roundTimes(entries) {
  /** @type {number[]} */
  const lengths = [];
  let opened = 0;
  for (const { timestampMillis, events } of entries) {
    for (const { name, body } of events?.events ?? []) {
      if (name === 'AttemptEnded') {
        if (opened && body.summary.model) lengths.push(Number(timestampMillis) - opened);
        opened = 0;
      } else if (name === 'RoundOpened') {
        opened = Number(timestampMillis);
      }
    }
  }
  return { lengths: lengths.slice(-TIMED_ROUNDS), opened };
}

/**
 * @param {Status} status
 * @param {State} state
 * @param {Entry[]} entries
 * @returns {[string, string]} the value and a note
 */
function timeLeft({ summary, nowMillis }, state, entries) {
  if (summary.phase === 'PROJECT_PHASE_COMPLETE') return ['none', summary.roundsDone < summary.rounds ? 'stopped early: the loss no longer fell' : 'finished'];
  if (summary.phase === 'PROJECT_PHASE_CLOSED') return ['none', state.bannedBy ? 'closed by a ruling' : 'closed by its owner'];
  if (state.scaling?.closing) return ['almost none', 'it closes after the work under way'];
  if (summary.phase !== 'PROJECT_PHASE_TRAINING') return ['unknown', 'not training now'];
  const roundsLeft = summary.rounds - summary.roundsDone;
  if (!roundsLeft) return ['almost done', 'the last rounds are being checked'];
  const { lengths, opened } = roundTimes(entries);
  if (!lengths.length) return ['unknown', 'until a round has ended'];
  const median = lengths.toSorted((one, other) => one - other)[Math.floor((lengths.length - 1) / 2)];
  const elapsed = opened ? Math.min(median, Number(nowMillis) - opened) : 0;
  return [`about ${duration(median * roundsLeft - elapsed)}`,
    `${duration(median)} a round${state.terms.ownerData?.scaling?.bestRound ? '; it may stop earlier' : ''}`];
}

/**
 * @param {Status} status
 * @param {State} state
 * @param {string | undefined} paid by the escrow, as in the owner's list: it includes jurors' fees, and no pay that is still held
 * @returns {[string, import('./widgets.js').Content, string][]}
 */
function money({ summary }, state, paid) {
  const held = sum(state.finality?.pending.flatMap(round => round.earnings.map(({ amount }) => amount)) ?? []);
  const left = BigInt(summary.escrow) > held ? BigInt(summary.escrow) - held : 0n;
  const ended = ['PROJECT_PHASE_COMPLETE', 'PROJECT_PHASE_CLOSED'].includes(summary.phase);
  return [
    ['Spent', paid === undefined ? 'unknown' : inAtn(paid),
      held ? `${atn(held)} more is held until rounds are final` : state.bannedBy ? "including the jurors' fees"
        : `${summary.bounty ? 'with fees of ' : ''}up to ${atn(summary.reward)} a round`],
    ['Remaining', inAtn(left), ended && !left ? 'any rest went back to the owner' : 'in the escrow'],
  ];
}

/** @param {Status} status */
function waiting({ wait, nowMillis }) {
  if (!wait) return undefined;
  const left = Number(wait.deadlineMillis) - Number(nowMillis);
  return el('div', { class: 'notice' },
    el('p', {}, el('strong', {}, 'Waiting for '), `${wait.reason}.`),
    wait.members.length ? el('ul', {}, wait.members.map(({ role, identity }) => el('li', {}, `${words(role)} `, person(identity)))) : undefined,
    Number(wait.deadlineMillis)
      ? el('p', { class: 'soft' }, 'Deadline: ', el('time', {}, time(wait.deadlineMillis)), left > 0 ? `, in ${duration(left)}` : '') : undefined);
}

/**
 * The metric and the loss that each round's committee reported.
 * @param {Attempt[]} attempts
 * @param {State} state
 * @param {number} resultRound
 */
function curves(attempts, { bountyLedger, finality, terms }, resultRound) {
  const reports = attempts.flatMap(({ round, model, report }) =>
    model && report && !finality?.withdrawn.some(each => each.round === round) ? [{ round, ...report }] : []);
  if (!reports.length) return section('Learning curve', el('p', {}, 'The curve begins when the first round is published.'));
  const { metric } = reports[0];
  const mark = { x: resultRound, label: `${terms.ownerData?.scaling?.bestRound ? 'best' : 'result'}: round ${resultRound}` };
  /** @type {(label: string, key: 'valueMicros' | 'lossMicros') => HTMLElement} */
  const curve = (label, key) => lineChart({
    caption: `${label} by round`,
    points: reports.map(report => ({ x: report.round, y: Number(report[key]) / 1e6 })),
    x: ROUNDS,
    y: { label, format: label === 'accuracy' ? value => `${Number((100 * value).toFixed(2))}%` : undefined },
    mark,
  });
  return section('Learning curve',
    el('div', { class: 'charts' }, metric === 'loss' ? undefined : curve(metric === 'rmse' ? 'RMSE' : metric, 'valueMicros'), curve('loss', 'lossMicros')),
    el('p', { class: 'soft' }, "Measured on held-out examples by each round's committee.",
      bountyLedger ? ' Each round has different examples, so even an unchanged model can score worse.' : undefined));
}

/**
 * @param {Status} status
 * @param {State} state
 * @param {Attempt[]} attempts
 */
function describeResult({ resultRound }, { terms, finality }, attempts) {
  const report = attempts.find(({ round, model }) => round === resultRound && model)?.report;
  const value = Number(report?.valueMicros) / 1e6;
  const score = !report ? '' : ` Its ${report.metric === 'rmse' ? 'RMSE' : report.metric} on held-out examples is `
    + `${report.metric === 'accuracy' ? `${(100 * value).toFixed(1)}%` : Number(value.toPrecision(5))}.`;
  const pending = finality?.pending.some(({ round }) => round === resultRound) ? ' It is not final yet: a check or a challenge can withdraw it.' : '';
  return `The result is round ${resultRound}, ${terms.ownerData?.scaling?.bestRound ? 'with the lowest validation loss' : 'the newest valid one'}.${score}${pending}`;
}

/**
 * @param {string} id
 * @param {State} state
 * @param {Entry[]} entries the latest of its log
 * @param {Attempt[]} logged the attempts that ended in these entries, the oldest first; the state keeps only the last 100
 * @returns {Promise<import('./widgets.js').Page & { cancelled: boolean }>}
 */
export async function projectOverview(id, state, entries, logged) {
  /** @type {[Status, Map<string, import('./widgets.js').Summary>]} */
  const [status, listed] = await Promise.all([get('GetProjectStatus', { project: id }), summaries([id])]);
  const { summary, resultRound } = status;
  const [oldest] = state.summaries;
  const attempts = [...logged.filter(({ round, attempt }) => oldest && (round - oldest.round || attempt - oldest.attempt) < 0), ...state.summaries];
  const builtIn = !state.terms.recipe.manifest;
  return {
    title: summary.name,
    cancelled: summary.phase === 'PROJECT_PHASE_CLOSED',
    refreshMillis: status.wait || summary.openReports?.length || BigInt(summary.escrow) ? REFRESH_MILLIS : undefined,
    body: [
      el('p', { class: 'byline' }, phaseBadge(summary), el('span', { class: 'id', title: id }, brief(id)),
        el('span', {}, 'owner ', person(summary.owner)), el('span', {}, 'created ', el('time', {}, time(summary.createdMillis)))),
      cards([['Rounds', progress(summary)], ['Time left', ...timeLeft(status, state, entries)], ...money(status, state, listed.get(id)?.paid)]),
      state.bannedBy && el('p', { class: 'error' }, 'Jurors ruled that this project breaks the constitution, so its model is not offered. See ',
        link(processId(state.bannedBy)), '.'),
      summary.openReports?.map(reportNotice),
      waiting(status),
      bountySection(summary, state.bountyLedger?.rounds.filter(({ round }) => !state.finality?.withdrawn.some(each => each.round === round)) ?? []),
      builtIn && !state.terms.ownerData ? (isLocal() || state.bannedBy ? undefined : measured(id, state)) : curves(attempts, state, resultRound),
      state.bannedBy ? undefined : await modelSection(id, state.models[resultRound - 1], builtIn, describeResult(status, state, attempts)),
      await modelReviews(id, state.terms.recipe.model, state.models),
    ],
  };
}
