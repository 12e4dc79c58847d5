// @ts-check
// The reasons of language-model judges. A judge writes its own reason, so it is quoted like any stranger's text.

import { hex } from './api.js';
import { el, link, section } from './view.js';

/** @typedef {{ trial: string, round: number, judge: string, vote: string, reason?: string, note?: string }} Reason */

/** The first line of a transcript (TRIAL-18), or a judge's note. Earlier methods wrote neither. */
const REASON = /^(?:reason|note): ([^\n]{0,1100})/;
const FIRST_CHARACTERS = 4096;
const FETCH_MILLIS = 5000;

/** @param {Reason[]} [reasons] */
export function reasonSection(reasons = []) {
  if (!reasons.length) return undefined;
  return section("The judges' reasons",
    reasons.map(({ trial, round, judge, vote, reason, note }) => [
      el('p', { class: 'speaker' }, 'Judge ', el('a', { href: `#/identity/${judge}`, class: 'id', title: judge }, judge.slice(0, 8)),
        ' voted ', el('strong', {}, el('bdi', {}, vote)), ` on panel ${round} of `, link(trial)),
      reason ? el('blockquote', { dir: 'auto' }, reason) : el('p', {}, `No reason: ${note}.`)]),
    el('p', { class: 'soft' }, 'Judges are language models, and can be wrong. ', el('code', {}, 'autonet judge show TRIAL --replay'),
      ' checks the votes that can be replayed.'));
}

/** @param {string} blob */
async function readReason(blob) {
  try {
    const response = await fetch(`/v1/blobs/${hex(blob)}`, { signal: AbortSignal.timeout(FETCH_MILLIS) });
    if (response.ok && response.body) {
      const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
      let start = '';
      for (let part = await reader.read(); !part.done; part = await reader.read()) {
        start += part.value;
        if (start.length > FIRST_CHARACTERS) await reader.cancel();
      }
      return { reason: REASON.exec(start)?.[1].trim(), note: 'its transcript holds only the vote' };
    }
  } catch {
    // A judge can name a blob that nobody has.
  }
  return { note: 'its transcript cannot be fetched' };
}

/**
 * For a node's console, which has no key and reads the transcripts itself.
 * @param {string} trial
 * @param {import('./public-decisions.js').TrialState} state
 * @returns {Promise<Reason[]>}
 */
export const publicReasons = (trial, { matter, panels }) => Promise.all(panels.flatMap(({ seats }, at) => seats.flatMap(({ juror, choice, reasoning }) => reasoning
  ? [(matter.confidential ? Promise.resolve({ note: 'its transcript is encrypted to the parties and jurors' }) : readReason(reasoning.transcript))
    .then(found => ({ trial, round: at + 1, judge: hex(juror), vote: matter.rulings[choice - 1]?.text ?? 'cannot tell', ...found }))] : [])));
