// @ts-check
// The page of a federation's study: its progress, and who is missing. Nodes know neither its name nor how many sums it will have.

import { brief, process, processes, time } from './api.js';
import { records } from './records.js';
import { el, facts, link, person, section } from './view.js';
import { cards, duration } from './widgets.js';

/**
 * @typedef {{members: string[], threshold: number, waitMillis: string, settings: string[]}} Terms
 * @typedef {{number: number, awaited: string[], deals: {key: string, value: {everyone: boolean}}[], confirmed: string[],
 *   opened: string[], dueMillis: string}} Sum
 * @typedef {{phase: string, joins: {key: string, value: {terms: Terms}}[], terms?: Terms, keyed: string[],
 *   columns: {key: string, value: string}[], sum: Sum}} Study
 * @typedef {[done: boolean, text: string]} Standing
 */

/** @type {Record<string, string>} */
const PHASES = {
  JOINING: 'joining', PREPARING: 'preparing', DEALING: 'running', OPENING: 'running', FINISHED: 'finished', STOPPED: 'stopped',
};

/** @type {(a: unknown, b: unknown) => boolean} */
const same = (a, b) => JSON.stringify(a) === JSON.stringify(b);

/** @type {<T>(values: T[]) => T} */
const commonest = values => values.map(value => ({ value, count: values.filter(other => same(other, value)).length }))
  .sort((a, b) => b.count - a.count)[0].value;

/** @param {Study} study */
const phaseOf = study => study.phase.replace('FEDERATION_PHASE_', '');

/** @type {(study: Study, terms: Terms, member: string) => Standing} */
function standing(study, terms, member) {
  const { sum } = study;
  const awaited = sum.awaited.includes(member);
  switch (phaseOf(study)) {
    case 'JOINING': {
      const join = study.joins.find(({ key }) => key === member);
      if (!join) return [false, 'has not joined'];
      return same(join.value.terms, terms) ? [true, 'has joined'] : [false, 'has another study file or protocol'];
    }
    case 'PREPARING': {
      if (study.keyed.length < terms.members.length) return study.keyed.includes(member) ? [true, 'has sent its keys'] : [false, 'has not sent its keys'];
      const listed = study.columns.find(({ key }) => key === member);
      if (!listed) return [false, 'has not listed its columns'];
      return listed.value === commonest(study.columns.map(({ value }) => value)) ? [true, 'is ready'] : [false, 'has other columns'];
    }
    case 'DEALING':
      if (sum.deals.some(({ key }) => key === member)) return [true, 'has sent its part'];
      return [false, awaited ? 'has not sent its part' : 'missed the previous sum'];
    case 'OPENING':
      if (sum.opened.includes(member)) return [true, 'has opened its share'];
      if (sum.confirmed.includes(member)) return [sum.confirmed.length < terms.threshold, 'has confirmed the contributors'];
      return [false, awaited ? 'has not confirmed the contributors' : 'is absent from this sum'];
    case 'FINISHED':
      return [true, awaited ? 'was present at the end' : 'missed the last sum'];
    default:
      return [true, 'must start a new study'];
  }
}

/** @type {(study: Study, terms: Terms) => string} */
function nextStep(study, terms) {
  const phase = phaseOf(study);
  if (phase === 'FINISHED') return 'A member that missed the end gets the result by running its command again.';
  if (phase === 'STOPPED') return 'A member found a damaged message. The log names the cause.';
  if (Number(study.sum.dueMillis)) return `The sum has a quorum, and goes on without the others at ${time(study.sum.dueMillis)}.`;
  const everyone = phase === 'DEALING' ? study.sum.deals.some(({ value }) => value.everyone) : phase !== 'OPENING';
  return `This step waits for ${everyone ? 'all' : terms.threshold} members, without a deadline.`;
}

/**
 * @param {string} id
 * @param {Study} study one that a member has joined
 */
export function federation(id, study) {
  const terms = study.terms ?? commonest(study.joins.map(({ value }) => value.terms));
  const members = terms.members.map(member => {
    const [done, text] = standing(study, terms, member);
    return { member, done, text };
  });
  const missing = members.filter(({ done }) => !done);
  return {
    title: `Study ${brief(id).split(':')[1]}`,
    body: [
      cards([['state', PHASES[phaseOf(study)]], ['complete sums', String(study.sum.number)],
        ['missing', `${missing.length} of ${members.length}`],
        ['quorum', `${terms.threshold} of ${members.length}`, `then waits ${duration(Number(terms.waitMillis))}`]]),
      facts([['missing now', missing.length ? missing.map(({ member }, at) => [at ? ', ' : '', person(member)]) : ''], ['next', nextStep(study, terms)]]),
      section('Members', records('Members', ['member', 'status'],
        members.map(({ member, done, text }) => [person(member), done ? text : el('strong', {}, text)]))),
      el('p', { class: 'soft' }, "Only members know the study's name, its planned rounds and its results."),
    ],
  };
}

/** Each listed study costs a request. */
const MAX_LISTED = 10;

/** The first page's section, if there are studies. */
export async function studyList() {
  /** @type {string[]} */
  const ids = await processes('federation', { max_rows: MAX_LISTED + 1 });
  const found = await Promise.all(ids.slice(0, MAX_LISTED).map(async id => ({ id, study: /** @type {Study} */ ((await process(id, 1)).state) })));
  const rows = found.filter(({ study }) => study.terms || study.joins?.length).map(({ id, study }) => [link(id), PHASES[phaseOf(study)],
    String((study.terms ?? study.joins[0].value.terms).members.length), String(study.sum.number)]);
  return ids.length ? section('Studies', records('Studies', ['study', 'state', '#members', '#complete sums'], rows),
    ids.length > MAX_LISTED ? el('p', {}, el('a', { href: '#/processes/federation' }, 'All studies')) : undefined) : undefined;
}
