// @ts-check
// The assistant on a proposal's page: its summary, and its answers to the reader's questions.

import { call, quote } from './signing.js';
import { el, section } from './view.js';

/** @typedef {{ model: string, pending?: boolean, failure?: string }} Progress */
/** @typedef {Progress & { sentences?: { text: string, sources: string }[] }} Assistant */
/** @typedef {Progress & { note: string, answer: { sentence: string, sources: string }[], sources: { source: string, text: string }[] }} Answer */

const POLL_MILLIS = 1000;
const MAX_QUESTION = 500;

/** @type {(text: string, sources: string) => HTMLElement} */
const cited = (text, sources) => el('li', {}, text, el('span', { class: 'soft' }, ` (${sources})`));

/** @param {Assistant} assistant */
function summary({ model, pending, failure, sentences = [] }) {
  const note = sentences.length ? `Written by the language model ${model}, which can be wrong or misled. Check the sources.` : `${model} wrote nothing that its sources support.`;
  return section("The assistant's summary",
    sentences.length ? el('ul', {}, sentences.map(({ text, sources }) => cited(text, sources))) : undefined,
    failure && el('p', { class: 'error' }, failure),
    failure && !sentences.length ? undefined : el('p', { class: 'soft' }, pending ? `${model} is writing…` : note));
}

/** @param {Answer} reply */
const answered = ({ failure, note, answer, sources }) => failure ? [el('p', { class: 'error' }, failure)] : [
  answer.length ? el('ul', {}, answer.map(each => cited(each.sentence, each.sources))) : undefined,
  el('p', { class: 'soft' }, note),
  sources.map(({ source, text }) => [el('p', { class: 'speaker' }, `Source: ${source}`), quote(text)]),
];

/** @type {(process: string, model: string) => HTMLElement} */
function questionForm(process, model) {
  const field = el('textarea', { name: 'question', rows: 2, required: '', maxlength: MAX_QUESTION });
  const button = el('button', {}, 'Ask');
  const output = el('div', { role: 'status' });
  const ask = async () => {
    const { id } = await call('Ask', { process, text: field.value });
    for (;;) {
      /** @type {Answer} */
      const reply = await call('Answer', { id });
      if (!reply.pending) return answered(reply);
      if (!output.isConnected) return [];
      await new Promise(resolve => { setTimeout(resolve, POLL_MILLIS); });
    }
  };
  /** @param {SubmitEvent} event */
  const onsubmit = async event => {
    event.preventDefault();
    button.disabled = true;
    output.replaceChildren(el('p', { class: 'soft' }, `${model} is answering… On a CPU this can take minutes.`));
    output.replaceChildren(el('div', {}, await ask().catch(failure => el('p', { class: 'error' }, failure.message))));
    button.disabled = false;
  };
  return el('form', { 'data-keep': process, onsubmit },
    el('label', {}, 'Your question about the proposal, its discussion or the constitution', field),
    el('div', { class: 'buttons' }, button), output);
}

/** @type {(process: string, assistant: Assistant) => HTMLElement[]} */
export const assistantSections = (process, assistant) => [summary(assistant),
  section('Ask the assistant', el('p', { class: 'soft' }, 'Your question is not published, and nothing is signed.'), questionForm(process, assistant.model))];
