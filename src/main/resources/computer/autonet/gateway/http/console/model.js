// @ts-check
// A project's model: its download, and a form that tries a prediction.

import { brief, get, hex, post } from './api.js';
import { el, section, table } from './view.js';

/** @typedef {{ name: string, choices: string[], example: string }} Column */
/** @typedef {{ downloadRefusal: string, predictionRefusal: string, target: string, columns: Column[] }} Access */
/** @typedef {{ round: number, prediction: string, classes: { label: string, probability: number }[], notes: string[] }} Answer */

const PROJECT_KIND = 3;

/** @type {{ id: string, access: Access } | undefined} It is the same in every round. */
let known;

/** @param {string} name */
const label = name => name.replaceAll('_', ' ');

/** @param {string} text a refusal without its code */
const sentence = text => `${text[0].toUpperCase()}${text.slice(1)}.`;

/** @param {string} id */
const projectMessage = id => ({
  kind: PROJECT_KIND,
  hash: btoa(String.fromCharCode(...(id.split(':')[1].match(/../g) ?? []).map(byte => parseInt(byte, 16)))),
});

/**
 * @param {Column} column
 * @param {string} id of the element
 * @returns {HTMLInputElement | HTMLSelectElement}
 */
const control = ({ choices, example }, id) => choices.length
  ? el('select', { id }, el('option', { value: '' }, '(missing)'), choices.map(choice => el('option', { value: choice }, choice)))
  : el('input', { id, maxlength: 1000, autocomplete: 'off', placeholder: example && `e.g. ${example}` });

/**
 * @param {string} target
 * @param {Answer} answer
 */
const prediction = (target, { round, prediction, classes, notes }) => [
  el('p', {}, el('bdi', {}, label(target)), ': ', el('strong', {}, el('bdi', {}, prediction)), el('span', { class: 'soft' }, ` by the model of round ${round}`)),
  ...classes.length ? [table('Most probable classes', ['class', '#probability'],
    classes.map(each => [el('bdi', {}, each.label), `${(100 * each.probability).toFixed(2)}%`]))] : [],
  ...notes.map(note => el('p', { class: 'soft' }, sentence(note))),
];

/**
 * @param {string} id
 * @param {Access} access
 */
function predictionForm(id, { target, columns }) {
  const controls = columns.map((column, at) => control(column, `cell-${at}`));
  const output = el('div', { class: 'prediction', role: 'status' });
  let asked = 0;
  /** @param {Event} event */
  const onsubmit = async event => {
    event.preventDefault();
    const mine = ++asked;
    output.replaceChildren('Predicting…');
    const cells = columns.map(({ name }, at) => ({ column: name, value: controls[at].value }));
    const shown = await post('InferRow', { project: projectMessage(id), cells }).then(
      answer => prediction(target, answer),
      failure => [el('p', { class: 'error' }, sentence(failure.message.replace(/^[A-Z_]+: /, '')))]);
    if (mine === asked) output.replaceChildren(...shown);
  };
  return el('form', { 'data-keep': id, onsubmit },
    el('h3', {}, 'Try a prediction'),
    el('p', { class: 'soft' }, 'An empty field is a missing value. The values are sent to this node.'),
    el('div', { class: 'fields' }, columns.map(({ name }, at) =>
      el('div', {}, el('label', { for: `cell-${at}` }, el('bdi', {}, label(name))), controls[at]))),
    el('button', { class: 'primary' }, 'Predict'),
    output);
}

/**
 * @param {string} href
 * @param {string} text
 * @param {string} name of the file, unless the node gives one
 * @param {...(Node | string)} note
 */
const download = (href, text, name, ...note) => [
  el('p', {}, el('a', { class: 'primary', href, download: name }, text)),
  el('p', { class: 'soft' }, ...note, " This project's models are public: anybody can fetch them, even if a market sells their answers."),
];

/**
 * @param {string} id
 * @param {Access} access
 */
function offers(id, access) {
  /** @param {string} refusal */
  const refused = refusal => el('p', { class: 'refusal' }, sentence(refusal.replace('PROJECT', brief(id))));
  const { downloadRefusal, predictionRefusal } = access;
  return [
    downloadRefusal ? refused(downloadRefusal) : download(`/v1/models/${id.split(':')[1]}`, 'Download the model', '',
      'A zip of the model folder. Run it with ', el('code', {}, 'autonet predict FILE.zip INPUT'), '.'),
    !predictionRefusal ? predictionForm(id, access)
      : predictionRefusal === downloadRefusal ? undefined : refused(`there is no prediction form, because ${predictionRefusal}`),
  ];
}

/**
 * @param {string} id
 * @param {string | undefined} model the hash of the result's parameters, if there is a result
 * @param {boolean} builtIn whether it is a built-in network, which has no model folder
 * @param {string} result a description
 */
export async function modelSection(id, model, builtIn, result) {
  if (!model) return section('Model', el('p', {}, 'There is no model yet. It can be downloaded here when a round is published.'));
  if (builtIn) {
    return section('Model', el('p', {}, result), download(`/v1/blobs/${hex(model)}`, 'Download the parameters', 'model.bin',
      'The file that ', el('code', {}, 'autonet model get'), ' writes.'));
  }
  try {
    if (known?.id !== id) known = { id, access: await get('GetModelAccess', { project: id }) };
    return section('Model', el('p', {}, result), offers(id, known.access));
  } catch (failure) {
    return section('Model', el('p', {}, result), el('p', { class: 'error' }, `The model cannot be opened. ${/** @type {Error} */ (failure).message}`));
  }
}
