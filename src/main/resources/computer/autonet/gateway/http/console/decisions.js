// @ts-check
// Proposals, trials and amendments in plain words, with the forms of those who decide them.

import { assistantSections } from './assistant.js';
import { reasonSection } from './reasons.js';
import { records } from './records.js';
import { actionForm, quote, sentence } from './signing.js';
import { el, facts, link, part, section } from './view.js';

/** @typedef {import('./signing.js').Choice} Choice */
/**
 * @typedef {{ title: string, text: string, stage: string, project?: string, standing: string, choices: Choice[], comments: Choice[],
 *   reasons?: import('./reasons.js').Reason[] }} View
 */
/** @typedef {import('./assistant.js').Assistant} Assistant */
/**
 * @typedef {View & { organisation: string, organisationName: string, author: string, review?: string, reviewTrial?: string, appeal?: string,
 *   why?: string, reviewSoFar?: string, trial?: string, for?: string, against?: string,
 *   leads?: string, ofAll: string, facts: string[], details: { alternative: number, detail: string }[], ranks: boolean,
 *   continuous: boolean, judging: boolean, assistant?: Assistant, alternatives: { number: number, text: string }[],
 *   remarks: { number: number, author: string, answers: string, side: string, text: string }[] }} Proposal
 * @typedef {View & { court: string, question: string, ruling: string, appealed: boolean,
 *   exhibits: { party: string, role: string, text?: string, blob?: string, note?: string }[],
 *   votes: { round: number, juror: string, model: string, vote: string }[] }} Trial
 * @typedef {{ number: number, title: string, text: string, author: string, open: boolean, stage: string, facts: string[],
 *   standing?: string, choices: Choice[] }} Amendment
 */

const REFRESH_MILLIS = 3000;

/** @param {string} address */
const identity = address => el('a', { href: `#/identity/${address}`, class: 'id', title: address }, address.slice(0, 8));

/** @param {string} stage */
const readable = stage => stage.replace(/(\d{4}-\d\d-\d\d)T(\d\d:\d\d)[\d:.]*Z/, '$1 $2 UTC').replace(/(:[0-9a-f]{8})[0-9a-f]{56}/, '$1');

/** @type {(label: string, maxlength: number) => HTMLElement} */
const textField = (label, maxlength) => el('label', {}, label, el('textarea', { name: 'text', rows: 3, required: '', maxlength }));

/** @type {(id: string, view: View, first?: HTMLElement) => HTMLElement | undefined} */
const decision = (id, { standing, choices }, first) => standing || choices.length
  ? section('Your decision', el('p', {}, standing), first, actionForm(id, choices)) : undefined;

/** @type {(id: string, view: Proposal) => HTMLElement | undefined} */
const rankingForm = (id, { alternatives }) => actionForm(id, [{ action: '', label: 'Vote' }], el('div', { class: 'fields' },
  alternatives.map((_, at) => el('label', {}, `Choice ${at + 1}`, el('select', { name: 'rank', required: at === 0 && '' },
    el('option', { value: '' }), alternatives.map(({ number, text }) => el('option', { value: number }, `${number}: ${text}`)),
    el('option', { value: 0 }, 'none of them'))))));

/** @type {(id: string, view: Proposal) => import('./widgets.js').Page} */
export function proposalPage(id, view) {
  const isPoll = view.alternatives.length > 1;
  const review = view.review ?? view.reviewSoFar;
  const trial = view.reviewTrial ?? view.trial;
  return {
    title: view.title,
    // Continuous approvals and trials have other logs, which the page does not follow.
    refreshMillis: view.assistant?.pending || view.continuous || view.judging ? REFRESH_MILLIS : undefined,
    body: [
      facts([['organisation', [el('bdi', {}, view.organisationName), ' ', link(view.organisation)]], ['author', identity(view.author)],
        ['stage', readable(view.stage)], ['why', view.why], ['review', review && readable(review)],
        [view.appeal ? 'appeal at' : 'trial', trial && link(trial)], ['project', view.project && link(view.project)],
        ['leading', isPoll ? view.leads : undefined],
        ['votes', view.for === undefined ? undefined : `${view.for} for and ${view.against} against, of ${view.ofAll}`]]),
      section('What it does',
        el('ol', {}, view.facts.map(fact => el('li', {}, fact.startsWith('Its author says: ') ? ['Its author says:', quote(view.text)] : fact))),
        view.details.length ? [el('h3', {}, 'Details'), el('ul', {}, view.details.map(({ alternative, detail }) =>
          el('li', {}, isPoll ? `Alternative ${alternative}: ` : '', sentence(detail))))] : undefined),
      reasonSection(view.reasons),
      ...view.assistant ? assistantSections(id, view.assistant) : [],
      decision(id, view, view.ranks ? rankingForm(id, view) : undefined),
      section('Discussion',
        el('div', {}, view.remarks.length ? view.remarks.map(({ number, author, answers, side, text }) => [
          el('p', { class: 'speaker' }, `Comment ${number} by `, identity(author), side && `, ${side}`, answers && `, in reply to ${answers}`), quote(text)])
          : el('p', {}, 'No comments.')),
        actionForm(id, view.comments, textField('Your comment', 4000))),
    ],
  };
}

/** @type {(id: string, view: Trial) => import('./widgets.js').Page} */
export function trialPage(id, view) {
  return {
    title: view.title,
    body: [
      facts([['court', link(view.court)], ['project', view.project && link(view.project)], ['stage', readable(view.stage)],
        ['ruling', view.appealed ? `${view.ruling}, by the named jurors` : view.ruling]]),
      view.question === view.title ? undefined : section('The question', quote(view.question.replace(/(?<=[?;]) (?=P\d )/g, '\n'))),
      view.text ? section('The case', quote(view.text)) : undefined,
      section('Statements',
        el('div', {}, view.exhibits.length ? view.exhibits.map(({ party, role, text, blob, note }) => [
          el('p', { class: 'speaker' }, `The ${role} `, identity(party)), text && quote(text), note && el('p', {}, note),
          blob && el('p', {}, el('a', { href: `/v1/blobs/${blob}`, download: `exhibit-${blob.slice(0, 8)}` }, 'Save the attached file'))])
          : el('p', {}, 'No statements.')),
        actionForm(id, view.comments, textField('Your statement', 10_000))),
      reasonSection(view.reasons),
      decision(id, view),
      section('Jurors', records('Jurors', ['juror', '#panel', 'language model', 'vote'],
        view.votes.map(({ round, juror, model, vote }) => [identity(juror), String(round), model.replace(/^(replay:[0-9a-f]{8}).*/, '$1'), vote || 'not cast']))),
    ],
  };
}

/** @type {(id: string, view: { principles: string[], amendments: Amendment[] }) => import('./widgets.js').Page} */
export function constitutionPage(id, { principles, amendments }) {
  /** @param {Amendment} each */
  const content = each => el('div', {},
    el('p', { class: 'speaker' }, 'Proposed by ', identity(each.author)), quote(each.title), each.text === each.title ? undefined : quote(each.text),
    each.open ? el('ul', {}, each.facts.map(fact => el('li', {}, fact))) : undefined,
    each.standing && el('p', {}, each.standing), actionForm(id, each.choices));
  const decided = amendments.filter(each => !each.open).reverse();
  return {
    title: 'The constitution',
    body: [
      el('div', {}, amendments.filter(each => each.open).map(each => section(`Open amendment ${each.number}`, content(each)))),
      decided.length ? section('Earlier amendments', decided.map(each => part(`Amendment ${each.number}: ${each.stage}`, () => [content(each)]))) : undefined,
      section('Principles', el('ul', {}, principles.map(text => el('li', {}, text)))),
    ],
  };
}
