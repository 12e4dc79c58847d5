// @ts-check
// The reasons of language-model judges. A judge writes its own reason, so it is quoted like any stranger's text.

import { hex } from './api.js';
import { el, facts, link, section } from './view.js';

/** @typedef {{ trial: string, round: number, judge: string, vote: string, reason?: string, note?: string }} Reason */
/** @typedef {{ juror: string, choice?: number, reasoning?: { transcript: string } }} Seat */
/**
 * @typedef {{ matter: { question: string, confidential?: boolean, rulings: { text: string }[] }, ruling?: number,
 *   panels?: { seats: Seat[] }[] }} TrialState
 */

/** The same limits as in JudgeReasons.java. */
const MAX_TRANSCRIPT_BYTES = 4 << 20;
const MAX_REASON = 1000;
const FETCH_MILLIS = 5000;
const NOTE = 'note: ';

/** @param {Reason[]} [reasons] */
export function reasonSection(reasons = []) {
  if (!reasons.length) return undefined;
  return section("The judges' reasons",
    reasons.map(({ trial, round, judge, vote, reason, note }) => [
      el('p', { class: 'speaker' }, 'Judge ', el('a', { href: `#/identity/${judge}`, class: 'id', title: judge }, judge.slice(0, 8)),
        ' voted ', el('strong', {}, el('bdi', {}, vote)), ` on panel ${round} of `, link(trial)),
      reason ? el('blockquote', { dir: 'auto' }, reason) : el('p', {}, `No reason is shown, because ${note}.`)]),
    el('p', { class: 'soft' }, 'Judges are language models, and can be wrong. ', el('code', {}, 'autonet judge show TRIAL --replay'),
      ' checks the votes that can be replayed.'));
}

/** @param {string} transcript */
function reasonIn(transcript) {
  if (transcript.startsWith(NOTE)) return transcript.slice(NOTE.length);
  try {
    const { reason } = JSON.parse(transcript);
    return typeof reason === 'string' ? reason : '';
  } catch {
    return '';
  }
}

/** @param {string} blob */
async function readReason(blob) {
  try {
    const response = await fetch(`/v1/blobs/${hex(blob)}`, { signal: AbortSignal.timeout(FETCH_MILLIS) });
    if (response.ok && Number(response.headers.get('Content-Length')) <= MAX_TRANSCRIPT_BYTES) {
      const reason = reasonIn(await response.text()).trim();
      return { reason: reason.length > MAX_REASON ? `${reason.slice(0, MAX_REASON)}...` : reason, note: 'its transcript has no reason' };
    }
    await response.body?.cancel();
  } catch {
    // A judge can name a blob that nobody has.
  }
  return { note: 'its transcript cannot be fetched' };
}

/**
 * A trial on a node's console, which has no key and reads the transcripts itself.
 * @param {string} trial
 * @param {TrialState} state
 */
export async function publicTrial(trial, { matter, ruling, panels = [] }) {
  /** @type {(choice: number | undefined, otherwise: string) => string} */
  const named = (choice, otherwise) => matter.rulings[(choice ?? 0) - 1]?.text ?? otherwise;
  const reasons = await Promise.all(panels.flatMap(({ seats }, at) => seats.flatMap(({ juror, choice, reasoning }) => reasoning
    ? [(matter.confidential ? Promise.resolve({ note: 'its transcript is encrypted to the parties and jurors' }) : readReason(reasoning.transcript))
      .then(found => ({ trial, round: at + 1, judge: hex(juror), vote: named(choice, 'cannot tell'), ...found }))] : [])));
  return [el('div', { class: 'reading' }, facts([['question', matter.question], ['ruling', named(ruling, 'none')]]), reasonSection(reasons))];
}
