// @ts-check
// The first script of `autonet console`. It adds the user's own pages and actions to those of a node, and then starts the shell.

import { time } from './api.js';
import { constitutionPage, proposalPage, trialPage } from './decisions.js';
import { ownedProjects } from './owner.js';
import { pages } from './pages.js';
import { reasonSection } from './reasons.js';
import { records } from './records.js';
import { UNVERIFIED, actionForm, call, redeem } from './signing.js';
import { el, link, part } from './view.js';

/** @typedef {import('./widgets.js').Page} Page */
/** @typedef {{ name: string, address: string, gateway: string, verified: boolean }} Session */

const LINK = /^#\/open\/([0-9a-f]+)$/;

const RENEW_MILLIS = 30 * 60_000;
const CLOCK_CHECK_MILLIS = 1000;

const DECISIONS = new Map(Object.entries({ proposal: proposalPage, trial: trialPage, constitution: constitutionPage }));

const publicPage = pages.process;
const warning = el('p', { class: 'notice' }, UNVERIFIED);

/** Says on every page who signs, and whether reads are verified. */
async function showSession() {
  /** @type {Session} */
  const session = await call('Session');
  if (!session.verified) {
    document.querySelector('header')?.after(warning);
  } else if (warning.isConnected && !warning.childElementCount) {
    // The pages cache what they read before.
    warning.replaceChildren('The network now gives proofs. ', el('button', { onclick: () => location.reload() }, 'Reload to verify'));
  }
  document.querySelector('footer')?.replaceChildren(el('p', {}, `Signs as ${session.name}, after you confirm.`,
    warning.isConnected ? '' : ` States and logs from ${session.gateway} are verified.`));
  return session;
}

/** @type {(owner: string, title: string) => Promise<HTMLElement | undefined>} */
const projectsOf = (owner, title) => ownedProjects(owner, 1, title)
  .catch(failure => el('p', { class: 'error' }, `${title} cannot be listed. ${failure.message}`));

/** @returns {Promise<Page>} */
async function waiting() {
  const { address } = await showSession();
  /** @type {[{ items: { process: string, title: string, task: string, source: string, dueMillis: number }[] }, HTMLElement | undefined]} */
  const [{ items }, projects] = await Promise.all([call('Waiting'), projectsOf(address, 'Your projects')]);
  return {
    title: 'Waiting for you',
    body: [
      items.length ? records('Open decisions', ['subject', 'your part', 'from', 'until (UTC)'], items.map(({ process, title, task, source, dueMillis }) => [
        el('a', { href: `#/process/${process}`, class: 'named' }, el('bdi', {}, title)), task, link(source), el('time', {}, time(dueMillis).slice(0, 16))]))
        : el('p', {}, 'Nothing is waiting for you.'),
      projects,
    ],
  };
}

/**
 * @param {string} id
 * @returns {Promise<Page>}
 */
async function personalPage(id) {
  const [kind, hash] = id.split(':');
  await showSession();
  const page = await publicPage(id);
  if (!page.entries && ['project', 'proposal', 'trial'].includes(kind)) {
    return { ...page, body: [el('p', {}, 'No checkpoint covers it yet. The page appears with the next one.')] };
  }
  if (kind === 'project') {
    const { choices, reasons } = await call('View', { process: id });
    const [byline, figures, ...rest] = page.body.flat(2);
    return { ...page, body: [byline, figures, actionForm(id, choices), reasonSection(reasons), rest] };
  }
  if (kind === 'dao') {
    const [summary, ...rest] = page.body;
    return { ...page, body: [summary, await projectsOf(hash, 'Projects'), ...rest] };
  }
  const decisionPage = DECISIONS.get(kind);
  if (!decisionPage) return page;
  const own = decisionPage(id, await call('View', { process: id }));
  const raw = part('Show the log and the raw state', () => page.body.filter(Boolean));
  return { ...page, ...own, body: [el('div', { class: 'reading' }, own.body), el('div', { class: 'raw' }, raw)] };
}

/** Each call renews the cookie for reads, which lasts some hours. It goes by the clock, because timers stop while a machine sleeps. */
function keepSession() {
  let renewed = Date.now();
  setInterval(() => {
    if (Date.now() - renewed < RENEW_MILLIS) return;
    renewed = Date.now();
    // A console that has ended shows at the page's next read.
    call('Session').catch(() => {});
  }, CLOCK_CHECK_MILLIS);
}

async function start() {
  const [, token] = LINK.exec(location.hash) ?? [];
  if (token || !location.hash) history.replaceState(null, '', '#/waiting');
  // The browser that has used the link may open it again.
  if (token) await redeem(token).catch(refusal => call('Session').catch(() => { throw refusal; }));
  const { address } = await showSession();
  document.querySelector('nav')?.prepend(el('a', { href: '#/waiting' }, 'Waiting for you'), el('a', { href: '#/earnings' }, 'Your earnings'));
  document.querySelector('.home')?.setAttribute('href', '#/waiting');
  const earnings = async () => ({ ...await pages.identity(address), title: 'Your earnings' });
  Object.assign(pages, { waiting, earnings, process: personalPage });
  keepSession();
  await import('./console.js');
}

// A link that is pasted into an open tab changes only the fragment.
window.addEventListener('hashchange', () => LINK.test(location.hash) && location.reload());
start().catch(failure => {
  document.querySelectorAll('nav, #search, footer').forEach(element => element.remove());
  document.querySelector('main')?.replaceChildren(el('h1', {}, 'The console is locked'), el('p', { class: 'error', role: 'alert' }, failure.message));
});
