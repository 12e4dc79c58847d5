// Elements of a page. Text is always set as text, so that nothing from a log is read as markup.

import { brief, hex, words } from './api.js';

/** Shows the controls with which a text could reorder its neighbours. */
const visible = child => typeof child === 'string'
  ? child.replace(/[\u202a-\u202e\u2066-\u2069]/g, control => `\\u${control.charCodeAt(0).toString(16)}`) : child;

export function el(name, attributes = {}, ...children) {
  const element = document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) {
    if (key.startsWith('on')) element.addEventListener(key.slice(2), value);
    else if (value !== undefined && value !== false) element.setAttribute(key, value);
  }
  element.append(...children.flat(Infinity).filter(child => child !== undefined && child !== null).map(visible));
  return element;
}

export const link = (id, text = brief(id)) => el('a', { href: `#/process/${id}`, class: 'id', title: id }, text);

export const person = base64 => {
  const address = hex(base64);
  return address ? el('a', { href: `#/identity/${address}`, class: 'id', title: address }, address.slice(0, 8)) : '';
};

export function facts(pairs) {
  return el('dl', {}, pairs.filter(([, value]) => value !== undefined && value !== '').map(([name, value]) => [el('dt', {}, name), el('dd', {}, value)]));
}

/** A longer text gets a wide column on a narrow screen: else its row would be high, and empty where the reader looks. */
const PROSE = 30;

/** @param columns names; one that begins with # has numbers */
export function table(caption, columns, rows) {
  if (!rows.length) return el('p', {}, `${caption}: none.`);
  const numeric = columns.map(column => column.startsWith('#'));
  const prose = value => typeof value === 'string' && value.length > PROSE ? 'prose' : undefined;
  const cell = (value, at) => el('td', { class: numeric[at] ? 'number' : prose(value) }, value ?? '');
  return el('div', { class: 'scroll', tabindex: '0', role: 'region', 'aria-label': caption },
    el('table', {},
      el('caption', {}, caption),
      el('thead', {}, el('tr', {}, columns.map((column, at) =>
        el('th', { scope: 'col', class: numeric[at] ? 'number' : undefined }, column.replace(/^#/, ''))))),
      el('tbody', {}, rows.map(row => el('tr', {}, row.map(cell))))));
}

export const section = (title, ...content) => el('section', {}, el('h2', {}, title), ...content);

/** What is filled when somebody opens it, so that a page need not hold all that it could show. */
export function part(label, body) {
  const details = el('details', {}, el('summary', {}, label));
  details.body = body;
  details.addEventListener('toggle', () => details.open && details.children.length === 1 && details.append(...details.body()));
  return details;
}

/** Any value of a log: short ones beside their names, others to be opened. */
export function tree(value, name = '') {
  const label = name && el('span', {}, `${words(name)}: `);
  if (value === null || typeof value !== 'object') return el('div', {}, label, told(value));
  if (value.kind !== undefined && value.hash && Object.keys(value).length === 2) {
    return el('div', {}, label, el('code', {}, hex(value.hash).slice(0, 16)));
  }
  const entries = Array.isArray(value) ? value.map((item, at) => [String(at), item]) : Object.entries(value);
  if (!entries.length) return el('div', {}, label, '—');
  return part([words(name) || 'all', Array.isArray(value) ? ` (${value.length})` : ''],
    () => entries.slice(0, 200).map(([key, item]) => tree(item, key)));
}

const told = value => typeof value === 'string' && /^[A-Za-z0-9+/]{43}=$/.test(value) ? el('code', {}, hex(value)) : String(value);

/** By what a part is found again among its neighbours: rows, sections and what can be opened by how they begin, others by their order. */
function nameOf(node) {
  let first = node;
  while (['TR', 'SECTION', 'DETAILS'].includes(node.nodeName) && first.firstChild) first = first.firstChild;
  return first === node ? node.nodeName : `${node.nodeName} ${first.textContent}`;
}

/** Makes a part of the page like a newer one and leaves alone what is the same: its reader keeps focus, place and what is open. */
export function renew(old, now) {
  if (old.nodeType === Node.TEXT_NODE) {
    if (old.data !== now.data) old.data = now.data;
    return;
  }
  // What the reader has filled in stays as long as its key is the same.
  if (now.dataset?.keep && now.dataset.keep === old.dataset.keep) return;
  const names = new Set([...old.getAttributeNames(), ...now.getAttributeNames()]);
  names.delete('open');
  for (const name of names) {
    const value = now.getAttribute(name);
    if (value === null) old.removeAttribute(name);
    else if (value !== old.getAttribute(name)) old.setAttribute(name, value);
  }
  if (now.body) {
    old.body = now.body;
    if (old.children.length > 1) now.append(...now.body());
  }
  const rest = [...old.childNodes].map(node => ({ node, name: nameOf(node) }));
  const children = [...now.childNodes].map(child => {
    const name = nameOf(child);
    const found = rest.findIndex(each => each.name === name);
    if (found < 0) return child;
    const [{ node }] = rest.splice(found, 1);
    renew(node, child);
    return node;
  });
  rest.forEach(({ node }) => node.remove());
  // What is moved loses the focus, so only what is new is put in.
  let next = old.firstChild;
  for (const child of children) {
    if (child === next) next = next.nextSibling;
    else old.insertBefore(child, next);
  }
}
