// @ts-check
// Courts' verdicts on a project's language models (TRIAL-17).

import { all, get, hex, process, processId, processes } from './api.js';
import { el, link, person, section, table } from './view.js';

/** @typedef {{ trial: string, court: string, asker: string, round: number, model: string, verdict: string }} Review */

const VERDICTS = ['no verdict', 'meets the description', 'does not meet the description', "no verdict: the asker's evidence was refused"];
const RULINGS = 'yes,no,review refused';
const HEADER = /^project ([0-9a-f]{64})\nround ([1-9][0-9]{0,5})\nmodel ([0-9a-f]{64})\n/;
const PAGE_ROWS = 1000;

/** The search reads every court, and the page is redrawn more often than that is worth. */
const FRESH_MILLIS = 30_000;

/** Anybody can found courts and fill them with trials, so the page waits no longer for the search. */
const SEARCH_MILLIS = 2_000;

/** The model families that generate text. */
const FAMILIES = ['llama-dpo', 'llama', 'llama-grpo'];

/** @typedef {{ project: string, until: number, reviews: Review[], complete: boolean, stopped: boolean }} Search */

/** @type {Search | undefined} */
let last;

/** @typedef {{ question: string, trial: object }} Docket */
/** @type {Map<string, { next: number, dockets: Docket[] }>} */
const logs = new Map();

/**
 * All trials of a court that has archived some (COURT-10). Reading goes on where the last search stopped.
 * @param {string} court
 * @param {number} end the length of its log
 * @param {Search} run
 */
async function logged(court, end, run) {
  let known = logs.get(court) ?? { next: 0, dockets: [] };
  while (known.next < end && !run.stopped) {
    /** @type {{ decoded: { events: { events: { body?: { docket?: Docket } }[] } } }[]} */
    const entries = await all('ReadEntries', { process: court, from_slot: known.next, max_entries: PAGE_ROWS });
    if (!entries.length) throw new Error(`the log of ${court} ends before its state`);
    const opened = entries.flatMap(entry => entry.decoded.events.events).flatMap(event => event.body?.docket ?? []);
    known = { next: known.next + entries.length, dockets: [...known.dockets, ...opened] };
    logs.set(court, known);
  }
  return known.dockets;
}

/**
 * The trials of a court that ask this question.
 * @param {string} court
 * @param {string} question
 * @param {Search} run
 * @returns {Promise<string[]>}
 */
async function trials(court, question, run) {
  const found = [];
  for (let from = 0, more = true; more && !run.stopped; from += PAGE_ROWS) {
    const page = await get('GetProcess', { process: court, from_row: from, max_rows: PAGE_ROWS });
    /** @type {{ key: string, value: Docket }[]} */
    const rows = page.decoded?.founded?.trials ?? [];
    if (rows.some((row, at) => Number(row.key) !== from + at + 1)) {
      const dockets = await logged(court, Number(page.head.nextSlot), run);
      return dockets.filter(docket => docket.question === question).map(docket => processId(docket.trial));
    }
    found.push(...rows.filter(row => row.value.question === question).map(row => processId(row.value.trial)));
    more = rows.length === PAGE_ROWS;
  }
  return found;
}

/**
 * Adds reviews to the search until all courts are read or it is stopped.
 * @param {Search} run
 */
async function search(run) {
  const hash = run.project.split(':')[1];
  for (const court of /** @type {string[]} */ (await processes('court'))) {
    for (const trial of await trials(court, `Does ${hash} meet its description?`, run)) {
      if (run.stopped) return;
      const { matter, stage, ruling } = (await process(trial)).state;
      const [, named, round, model] = HEADER.exec(matter?.text ?? '') ?? [];
      /** @type {{ text: string }[]} */
      const rulings = matter?.rulings ?? [];
      if (named === hash && matter.recomputed && rulings.length === 3 && rulings.map(each => each.text).join() === RULINGS) {
        const verdict = stage === 'STAGE_OVER' ? VERDICTS[ruling ?? 0] : 'pending';
        run.reviews.push({ trial, court, asker: matter.parties[0], round: Number(round), model, verdict });
      }
    }
  }
  run.complete = !run.stopped;
}

/**
 * The section on reviews, if there are any.
 * @param {string} project
 * @param {string} family
 * @param {string[]} models the ids of the published models by round, in base64
 */
export async function modelReviews(project, family, models) {
  if (!models.length || !FAMILIES.includes(family)) return undefined;
  let run = last;
  if (run?.project !== project || run.until < Date.now()) {
    run = { project, until: Date.now() + FRESH_MILLIS, reviews: [], complete: false, stopped: false };
    // A failed read only leaves the search incomplete.
    await Promise.race([search(run).catch(() => {}), new Promise(resolve => { setTimeout(resolve, SEARCH_MILLIS); })]);
    run.stopped = true;
    last = run;
  }
  const rows = run.reviews.filter(({ round, model }) => hex(models[round - 1]) === model).map(review =>
    [String(review.round), review.verdict, link(review.court), person(review.asker), link(review.trial)]);
  if (!rows.length && run.complete) return undefined;
  return section('Reviews by judges',
    el('p', {}, 'Anybody can found a court and choose the prompts, so a verdict is worth as much as your trust in both.'),
    ...(run.complete ? [] : [el('p', {}, 'Not all courts were read. autonet model list --court ID reads one in full.')]),
    ...(rows.length ? [table('Verdicts on the model', ['#round', 'verdict', 'court', 'asked by', 'trial'], rows)] : []));
}
