import * as api from './api.js';
import { el, renew } from './view.js';
import { rememberAddresses } from './find.js';
import { pages } from './pages.js';
import { LIST_REFRESH_MILLIS } from './projects.js';
import { watch } from './watch.js';

const PAUSE_MILLIS = 500;
const RETRY_MILLIS = 5000;

/** A page that follows a log also shows figures from other logs. */
const FOLLOWED_REFRESH_MILLIS = 30_000;

const main = document.getElementById('main');
const status = document.getElementById('status');
const search = document.getElementById('search');
const searchField = document.getElementById('id');
let leave = () => {};
let shown = 0;
let settled = false;
let waiting;
let changed = false;
let refresh;

/** Whether the reader has begun a search, so that a page that finishes loading must leave the focus there. */
let searching = false;

/** An address that was typed may have a percent sign that escapes nothing. */
function decoded(part) {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

/** The page that the address names, with what follows it. */
function route() {
  const [name, ...rest] = location.hash.replace(/^#\//, '').split('/').map(decoded);
  return Object.hasOwn(pages, name || 'network') ? [pages[name || 'network'], rest] : [pages.lost, []];
}

/** Shows what has changed, one time after another, at most twice a second. */
function soon() {
  changed = true;
  waiting ??= setTimeout(async () => {
    changed = false;
    await show(false);
    waiting = undefined;
    if (changed) soon();
  }, PAUSE_MILLIS);
}

/** A hidden tab waits until it is looked at. */
function whenVisible() {
  if (document.hidden) document.addEventListener('visibilitychange', whenVisible, { once: true });
  else soon();
}

/** Changes the page, but not where on the screen its reader is: at what has the focus, or else at what stands first. */
function inPlace(change) {
  const top = element => element.getBoundingClientRect().top;
  const mark = [document.activeElement, ...main.querySelectorAll('h1, h2, dt, tr, summary')]
    .find(each => each !== main && main.contains(each) && top(each) >= 0 && top(each) < window.innerHeight);
  const before = mark && top(mark);
  change();
  if (mark?.isConnected) window.scrollBy({ top: top(mark) - before, behavior: 'instant' });
}

/**
 * @param moved whether the reader has come to another page
 * @param retried whether that page has failed to load before, so that the focus stays where it is
 */
async function show(moved, retried = false) {
  if (moved) {
    clearTimeout(refresh);
    leave();
    leave = () => {};
    settled = false;
    main.setAttribute('aria-busy', 'true');
    status.textContent = 'Loading…';
  } else if (!settled) {
    changed = true;
    return;
  }
  const mine = ++shown;
  const [page, parameters] = route();
  for (const item of document.querySelectorAll('nav a')) {
    const current = item.getAttribute('href') === (location.hash || '#/').split('/', 2).join('/');
    current ? item.setAttribute('aria-current', 'page') : item.removeAttribute('aria-current');
  }
  let content;
  let failed;
  try {
    await api.kindNames();
    content = await page(...parameters);
  } catch (failure) {
    if (!moved) {
      // What is there can still be read.
      if (mine === shown) status.textContent = `This page may be out of date. ${failure.message}`;
      setTimeout(soon, RETRY_MILLIS);
      return;
    }
    failed = failure;
    content = {
      title: 'This cannot be shown',
      body: [el('p', { class: 'error', role: 'alert' }, failure.message), !failure.lasting && el('p', {}, 'This page tries again every few seconds.')],
    };
  }
  if (mine !== shown) return;
  main.removeAttribute('aria-busy');
  status.textContent = '';
  clearTimeout(refresh);
  if (!failed) refresh = setTimeout(whenVisible, content.refreshMillis ?? (content.process ? FOLLOWED_REFRESH_MILLIS : LIST_REFRESH_MILLIS));
  else if (!failed.lasting) refresh = setTimeout(() => show(true, true), RETRY_MILLIS);
  document.title = `${content.title} – Autonet`;
  const now = main.cloneNode(false);
  now.append(el('h1', {}, content.title), ...content.body.flat(Infinity).filter(Boolean));
  rememberAddresses(now);
  if (!moved) {
    inPlace(() => renew(main, now));
    return;
  }
  main.replaceChildren(...now.childNodes);
  // Who has just come begins at the top; who has followed a link goes on with what it shows.
  if (mine > 1 && !retried) {
    if (!searching || !search.contains(document.activeElement)) main.focus({ preventScroll: true });
    window.scrollTo(0, 0);
  }
  settled = true;
  if (content.process) leave = watch(content.process, content.entries, soon);
}

search.addEventListener('submit', async event => {
  event.preventDefault();
  searching = false;
  const text = searchField.value.trim();
  if (text) location.hash = `#/find/${encodeURIComponent(text)}`;
});
for (const type of ['focus', 'click', 'input']) searchField.addEventListener(type, () => { searching = true; });
document.querySelector('.skip').addEventListener('click', event => {
  event.preventDefault();
  main.focus();
});
document.addEventListener('measured', soon);
window.addEventListener('hashchange', () => show(true));
show(true);
