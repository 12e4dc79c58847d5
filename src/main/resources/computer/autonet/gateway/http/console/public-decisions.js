// @ts-check
// Trials, the constitution and a proposal's rejection, read from their states. A node's console has no program that describes them.

import { ask, hex, processId, time, words } from './api.js';
import { constitutionPage, trialPage } from './decisions.js';
import { publicReasons } from './reasons.js';

/** @typedef {{ kind: number, hash: string }} Id */
/** @typedef {{ key: string, value: string }[]} Changes */

/**
 * A TrialState.Opened of trial.proto.
 * @typedef {object} TrialState
 * @property {{ court: Id, parties: string[], question: string, text: string, confidential: boolean, rulings: { text: string }[], report?: { project: Id, owner: string } }} matter
 * @property {{ party: string, text: string, blob: string }[]} evidence
 * @property {{ seats: { juror: string, model: string, seal: string, choice: number, reasoning?: { transcript: string } }[] }[]} panels
 * @property {number} ruling
 * @property {string} stage
 * @property {string} dueMillis
 */

/** @typedef {{ author: string, title: string, text: string, verdict: string, changes: Changes, opinions: { value: { support: boolean } }[], governor?: Id, court?: Id }} Amendment */

const STAGES = new Map([['STAGE_HEARING', 'the parties submit evidence'], ['STAGE_CONVENING', 'the court convenes'], ['STAGE_DRAWING', 'jurors are drawn'],
  ['STAGE_SEALING', 'jurors vote in secret'], ['STAGE_OPENING', 'jurors reveal their votes'], ['STAGE_RULED', 'ruled, and open to an appeal']]);

/**
 * @param {string} id
 * @param {TrialState} state
 */
export async function publicTrial(id, state) {
  const { matter, evidence, panels, ruling, stage, dueMillis } = state;
  const { report } = matter;
  const role = (/** @type {string} */ party) => report ? (report.owner === party ? 'owner' : 'reporter') : matter.parties[0] === party ? 'claimant' : 'party';
  return trialPage(id, {
    title: `Trial ${id.split(':')[1].slice(0, 8)}`,
    question: matter.question,
    text: matter.text,
    court: processId(matter.court),
    project: report && processId(report.project),
    stage: STAGES.has(stage) ? `${STAGES.get(stage)}${Number(dueMillis) ? ` until ${time(dueMillis)}` : ''}` : words(stage),
    ruling: matter.rulings[ruling - 1]?.text ?? 'none',
    appealed: false,
    exhibits: evidence.map(({ party, text, blob }) => ({
      party: hex(party), role: role(party), ...matter.confidential ? { note: 'Only the parties and jurors can read it.' } : { text, blob: hex(blob) },
    })),
    votes: panels.flatMap(({ seats }, at) => seats.map(({ juror, model, seal, choice }) => ({
      round: at + 1, juror: hex(juror), model, vote: choice < 0 ? seal && 'not revealed' : matter.rulings[choice - 1]?.text ?? 'cannot tell',
    }))),
    reasons: await publicReasons(id, state),
    standing: '',
    choices: [],
    comments: [],
  });
}

/**
 * Protocol parameters with their units, as `law show` writes them.
 * @param {Changes} changes
 * @returns {Promise<[string, string][]>}
 */
export async function written(changes) {
  const values = changes.length ? await (await ask(`parameters?${new URLSearchParams(changes.map(({ key, value }) => [key, value]))}`)).json() : {};
  return changes.map(({ key }) => [key, values[key]]);
}

/** @param {Amendment} amendment */
async function amendmentFacts({ changes, governor, court, opinions }) {
  const yes = opinions.filter(({ value }) => value.support).length;
  return [
    ...(await written(changes)).map(([name, value]) => `If it is adopted, ${name} becomes ${value}.`),
    ...governor ? [`It sets who can change the protocol parameters: ${processId(governor)}.`] : [],
    ...court ? [`It sets the constitution's court: ${processId(court)}.`] : [],
    `Guardians' votes: ${yes} for and ${opinions.length - yes} against.`];
}

/**
 * @param {string} id
 * @param {{ principles: string[], amendments: { key: string, value: Amendment }[] }} state
 */
export const publicConstitution = async (id, { principles, amendments }) => constitutionPage(id, {
  principles,
  amendments: await Promise.all(amendments.map(async ({ key, value }) => {
    const open = value.verdict === 'VERDICT_OPEN';
    return {
      number: Number(key), title: value.title, text: value.text, author: hex(value.author), open, choices: [],
      stage: value.verdict === 'VERDICT_WAITING' ? 'waits for the judges' : words(value.verdict), facts: open ? await amendmentFacts(value) : [],
    };
  })),
});

/**
 * In the words of `proposal show`. The rules note no reason for a proposal that lacked votes.
 * @param {{ count: { support: string, against: string }, motion: { roll: { weight: string }, charter: { procedure: { vote?: { quorum: string, threshold: string } } } } }} state
 */
export function whyRejected({ count, motion }) {
  const { vote } = motion.charter.procedure;
  if (!vote) return 'too few members approved it';
  const support = BigInt(count.support);
  const reaches = (/** @type {string} */ millionths, /** @type {bigint} */ whole) => support * 1_000_000n >= whole * BigInt(millionths);
  if (!reaches(vote.threshold, support + BigInt(count.against))) return 'too few of the votes cast were for it';
  return reaches(vote.quorum, BigInt(motion.roll.weight)) ? 'nobody voted for it'
    : `it missed the quorum: ${Number(vote.quorum) / 1e4}% of all votes had to be for it`;
}
