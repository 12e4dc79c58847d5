// @ts-check
// Calls to `autonet console`, and the confirmation that precedes each signature (HTTP-32).

import { answer } from './api.js';
import { el } from './view.js';

/** @typedef {{ action: string, label: string }} Choice */
/**
 * @typedef {{ id: string, title: string, subject: string, text: string, facts: string[], process: string, signer: string,
 *   verified: boolean }} Prepared
 */

/** Local storage belongs to one port, unlike a cookie. */
const SECRET = 'autonet-session';

export const UNVERIFIED = "The gateway's answers are not verified, so it could show you false content. The terminal says why.";

/**
 * @param {string} name
 * @param {Record<string, string>} fields
 * @param {string} secret
 */
export async function call(name, fields = {}, secret = localStorage.getItem(SECRET) ?? '') {
  const headers = { 'Content-Type': 'application/json', 'Autonet-Session': secret };
  const response = await fetch(`/local/${name}`, { method: 'POST', headers, body: JSON.stringify(fields) }).catch(() => {
    throw new Error('autonet console did not answer. Check that it is running, and reload the page.');
  });
  return (await answer(response)).json();
}

/** @param {string} token of the link */
export async function redeem(token) {
  localStorage.setItem(SECRET, (await call('Open', {}, token)).secret);
}

/** @param {string} text written by a person, and not by this program */
export const quote = text => el('blockquote', { dir: 'auto' }, text);

/** @param {string} text */
export const sentence = text => `${text.charAt(0).toUpperCase()}${text.slice(1)}${text.endsWith('.') ? '' : '.'}`;

/**
 * @param {Record<string, string>} fields of Prepare
 * @param {() => void} signed
 */
async function confirmAndSign(fields, signed) {
  /** @type {HTMLDialogElement} */
  const dialog = el('dialog', { 'aria-labelledby': 'confirmation', onclose: () => dialog.remove() });
  /** @type {(label: string) => HTMLElement} */
  const closer = label => el('button', { onclick: () => dialog.close() }, label);
  /** @type {(title: string, content: unknown[], ...buttons: HTMLElement[]) => void} */
  const show = (title, content, ...buttons) => {
    const heading = el('h2', { id: 'confirmation', tabindex: -1 }, title);
    dialog.replaceChildren(heading, el('div', {}, content), el('div', { class: 'buttons' }, buttons));
    // Never the button that signs, which a held key would press.
    heading.focus();
  };
  const present = () => {
    if (dialog.open) return;
    document.body.append(dialog);
    dialog.showModal();
  };
  /** @param {Error} failure */
  const fail = failure => show('That did not work', [el('p', { class: 'error', role: 'alert' }, failure.message)], closer('Close'));
  /** @param {Prepared} request */
  const sign = async ({ id }) => {
    show('Signing…', []);
    await call('Confirm', { id }).then(() => {
      signed();
      show('Signed', [el('p', {}, 'The gateway has accepted it. The page shows it when the network has confirmed it.')], closer('Close'));
    }, fail);
    // The outcome is shown even if Escape was pressed meanwhile.
    present();
  };
  show('Reading the current state…', [], closer('Back'));
  present();
  await call('Prepare', fields).then((/** @type {Prepared} */ request) => show(request.title, [
    quote(request.subject),
    request.text ? [el('p', { class: 'speaker' }, 'Your text'), quote(request.text)] : undefined,
    el('ul', {}, request.facts.map(fact => el('li', {}, sentence(fact)))),
    el('p', { class: 'id soft' }, request.process),
    request.verified ? undefined : el('p', { class: 'notice' }, UNVERIFIED),
  ], closer('Back'), el('button', {
    class: 'primary',
    // The second half of a double click on the page must not confirm.
    onclick: (/** @type {MouseEvent} */ event) => event.detail < 2 && sign(request),
  }, `Sign as ${request.signer}`)), fail);
}

/**
 * A refresh reuses elements with their listeners, so this reads everything from the form.
 * @param {SubmitEvent} event
 */
function onsubmit(event) {
  event.preventDefault();
  const form = /** @type {HTMLFormElement} */ (event.target);
  const values = new FormData(form);
  const action = event.submitter?.getAttribute('value') || values.getAll('rank').filter(Boolean).join();
  confirmAndSign({ process: form.dataset.process ?? '', action, text: String(values.get('text') ?? '') }, () => form.reset());
}

/**
 * A form whose buttons each lead to a confirmation. A choice without an action submits the fields named `rank`.
 * @param {string} process
 * @param {Choice[]} choices
 * @param {...unknown} fields
 */
export const actionForm = (process, choices, ...fields) => choices.length
  ? el('form', { 'data-process': process, onsubmit }, fields,
    el('div', { class: 'buttons' }, choices.map(({ action, label }) => el('button', { value: action }, label))))
  : undefined;
