// Opens every page of both consoles. Arguments: the browser, the node's address, the link of `autonet console`, a folder for the
// screenshots, and the ids that EveryConsolePageTest has made, as JSON.
import assert from 'node:assert/strict';

const { DESKTOP, PHONE, start } = await import(process.env.HARNESS);

const [node, link, folder, json] = process.argv.slice(3);
const ids = JSON.parse(json);
const { problems, open, inspect, finish } = await start('http://127.0.0.1:', folder);
const seller = ids.seller.slice(0, 8);

/** By the names in `pages`: what follows the name in the address, and the texts that must be there. */
const PAGES = {
  network: ['', 'stripes', 'Studies', 'Principles'],
  projects: ['', 'stripes'],
  work: ['', 'Open projects'],
  markets: ['', 'example/letters (claimed)', `function ${ids.function.slice(0, 8)}`],
  cloud: ['', ids.deployment.slice(0, 19)],
  organisations: ['', 'Readers', 'replay'],
  constitution: ['', 'A lower fee', 'Sellers keep more.', 'Principles'],
  nodes: ['', 'Validator set'],
  processes: ['', ids.market.split(':')[1]],
  find: [`/${ids.function}`, 'market for this model'],
  process: [`/${ids.project}`, 'Learning curve'],
  identity: [`/${ids.seller}`, 'Answers or royalties', 'Solver'],
  lost: ['', 'There is no such page'],
  waiting: ['', 'Nothing is waiting for you'],
  earnings: ['', 'Answers or royalties'],
};

/** By the kinds in `processPages`. */
const KINDS = {
  project: ['stripes', 'Who earned what', "after the validators' fee of 2%"],
  market: ['example/letters', '0123abc', 'the claim of', `${seller} 24 rows`, '0.00048', 'finished', 'OUT.receipts', 'Reputation'],
  deployment: ['Providers'],
  federation: ['has not joined'],
  trial: ['Is the answer to request', 'Statements', 'Jurors'],
  constitution: ['A lower fee', 'network-fee', '1%'],
  bridge: ['reserve', 'credited'],
  autoid: ['Auto IDs', 'revoked'],
  task: ['By solver and coordinator'],
  dao: ['Read more', 'Members'],
  proposal: ['rejected', 'it missed the quorum: 50%'],
};

/** Signs of a value that a page did not understand. */
const GARBLED = /\bundefined\b|\bNaN\b|\[object |\bnull\b/;

const text = page => page.locator('main').innerText().then(shown => shown.replace(/\s+/g, ' '));

/** Waits until the page at this address, or the one that it leads to, has loaded. */
async function go(page, address) {
  await page.evaluate(hash => {
    document.querySelector('main').replaceChildren();
    location.hash = hash;
  }, address);
  await page.locator('main:not([aria-busy]) h1').waitFor();
}

async function check(page, name, address, texts) {
  await go(page, address);
  const shown = await text(page);
  const errors = await page.locator('main .error, main [role=alert], #status:not(:empty)').allInnerTexts();
  const faults = [...errors, ...texts.filter(each => !shown.includes(each)).map(each => `lacks "${each}"`), ...GARBLED.exec(shown) ?? []];
  if (faults.length) problems.push(`${name}: ${faults.join('; ')} in: ${shown.slice(0, 1500)}`);
}

async function enter(address) {
  const page = await open(DESKTOP);
  page.on('console', message => message.type() === 'error' && problems.push(`logged at ${page.url()}: ${message.text()}`));
  await page.goto(address);
  await page.locator('main h1').waitFor();
  return page;
}

/** It asks the console itself which pages it has, so that a new page needs a line above. */
async function openAll(page, which) {
  const [names, kinds, menu] = await page.evaluate(async () => {
    const { pages, processPages } = await import('./pages.js');
    return [Object.keys(pages), Object.keys(processPages), [...document.querySelectorAll('nav a')].map(item => item.hash.slice(2) || 'network')];
  });
  assert.deepEqual(names.filter(name => !PAGES[name]), [], 'add these pages to PAGES');
  assert.deepEqual(kinds.filter(kind => !KINDS[kind] || !ids[kind]), [], 'add these kinds to KINDS, and make one of each in the test');
  assert.deepEqual(menu.filter(name => !names.includes(name)), [], 'the menu leads nowhere');
  assert.ok(menu.includes('constitution'));
  for (const name of names) await check(page, `${which} ${name}`, `#/${name}${PAGES[name][0]}`, PAGES[name].slice(1));
  for (const kind of kinds) {
    await check(page, `${which} ${kind}`, `#/process/${ids[kind]}`, KINDS[kind]);
    if (which === 'node' && ['market', 'trial', 'constitution'].includes(kind)) await inspect(page, kind, kind === 'market' ? PHONE : DESKTOP);
    if (which === 'local' && kind === 'market') await inspect(page, kind, DESKTOP);
  }
}

async function searches(page) {
  const leads = async (typed, address) => {
    await page.locator('#id').fill(typed);
    await page.keyboard.press('Enter');
    await page.waitForURL(url => url.hash === address);
    await page.locator('main:not([aria-busy]):focus h1').filter({ hasNotText: 'Matches for' }).waitFor();
  };
  await leads(seller.toUpperCase(), `#/identity/${ids.seller}`);
  await leads(ids.dao.toUpperCase(), `#/process/${ids.dao}`);
  await leads('Stripes', `#/process/${ids.project}`);
  await leads('example/LETTERS', `#/process/${ids.market}`);
  await check(page, 'a stray percent sign', '#/find/50%', ['Matches for 50%', 'Nothing matches']);
  await check(page, 'an unknown hash', `#/find/${'7'.repeat(64)}`, ['No process, market or account has this id']);
  await check(page, 'a name that every object has', '#/constructor', ['There is no such page']);
}

/** A page that finishes loading takes the focus, but not from a reader who is typing a search. */
async function keepsTyping(page) {
  let release;
  const held = new Promise(resolve => { release = resolve; });
  await page.route(/ListProcesses/, route => held.then(() => route.continue()));
  await Promise.all([page.waitForRequest(/ListProcesses/), page.evaluate(() => { location.hash = '#/cloud'; })]);
  await page.locator('#id').fill('Stri');
  release();
  await page.getByRole('heading', { level: 1, name: 'Cloud' }).waitFor();
  await page.keyboard.type('pes');
  assert.equal(await page.locator('#id').inputValue(), 'Stripes');
  await page.unrouteAll({ behavior: 'ignoreErrors' });
}

/** On the browser's clock, which is moved by hand. It logs each failed request, so this page is not held to an empty log. */
async function recovers() {
  const page = await open(DESKTOP);
  await page.clock.install();
  await page.goto(`${node}/console/#/lost`);
  await page.locator('main h1').waitFor();
  await page.context().setOffline(true);
  await go(page, '#/cloud');
  assert.match(await text(page), /The node does not answer.*tries again/);
  await page.context().setOffline(false);
  await page.clock.runFor(5000);
  await page.getByRole('heading', { level: 1, name: 'Cloud' }).waitFor();
  await Promise.all([page.waitForRequest(/ListProcesses/), page.clock.runFor(11_000)]);
}

const own = await enter(`${node}/console/`);
await openAll(own, 'node');
await searches(own);
await keepsTyping(own);
await own.close();
await recovers();
await openAll(await enter(link), 'local');
await finish();
