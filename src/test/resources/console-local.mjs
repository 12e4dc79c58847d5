// Uses `autonet console` as people do. Arguments: the browser, a folder for screenshots, a scene, and the links that consoles printed.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';

const { DARK, DESKTOP, PHONE, start } = await import(process.env.HARNESS);

const [folder, scene, ...links] = process.argv.slice(3);
const { open, inspect, finish, problems } = await start('http://127.0.0.1:', folder);
const opened = [];

const see = (page, text) => page.getByText(text).first().waitFor();
const follow = (page, name) => page.getByRole('link', { name }).first().click();
const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
const signButton = page => page.getByRole('button', { name: /^Sign as / });

async function look(page, name, wide = DESKTOP) {
  await inspect(page, name, { ...PHONE, width: 390 });
  await inspect(page, name, wide);
}

async function enter(link, refusable) {
  const page = await open(DESKTOP, refusable);
  opened.push(page);
  await page.goto(link);
  await page.getByRole('heading', { level: 1 }).waitFor();
  assert.match(page.url(), /#\/waiting$/);
  return page;
}

async function sign(page) {
  await signButton(page).click();
  await page.getByRole('heading', { name: 'Signed' }).waitFor();
  await press(page, 'Close');
}

/** A page on another port of this host, in the member's browser. It is even given the secret and the id of an open confirmation. */
async function visitOtherOrigin(page, id) {
  const base = new URL(page.url()).origin;
  const secret = await page.evaluate(() => localStorage.getItem('autonet-session'));
  const server = createServer((_, response) => response.setHeader('Content-Type', 'text/html').end(`<iframe src="${base}/console/"></iframe>
    <form method="post" enctype="text/plain" action="${base}/local/Confirm"><input name='{"id":"${id}","x":"' value='"}'><button>Go</button></form>`));
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const other = await page.context().newPage();
  const framed = other.waitForResponse(`${base}/console/`);
  await other.goto(`http://127.0.0.1:${server.address().port}/`);
  assert.equal((await framed).status(), 403);
  const outcomes = await other.evaluate(async given => {
    const post = { method: 'POST', credentials: 'include', body: JSON.stringify({ id: given.id }), headers: { 'Autonet-Session': given.secret } };
    const tries = await Promise.allSettled([fetch(`${given.base}/local/Confirm`, post), fetch(`${given.base}/local/Confirm`, { ...post, mode: 'no-cors' }),
      fetch(`${given.base}/v1/GetNetwork`, { credentials: 'include' })]);
    return [localStorage.length, ...tries.map(({ value }) => Boolean(value?.ok))];
  }, { base, id, secret });
  assert.deepEqual(outcomes, [0, false, false, false]);
  await press(other, 'Go');
  await see(other, 'ORIGIN_NOT_ALLOWED');
  await other.close();
  server.close();
}

async function poll() {
  // The test's gateway has no index of projects.
  const page = await enter(links[0], /ListProjects/);
  await see(page, 'are not verified');
  await see(await enter(links[0], /local/), 'TOKEN_USED');

  let release;
  const held = new Promise(resolve => { release = resolve; });
  await page.route('**/local/View', route => held.then(() => route.continue()), { times: 1 });
  await follow(page, '<img src=x> Colour');
  await page.locator('#status', { hasText: 'Loading' }).waitFor();
  release();
  await see(page, 'Members choose red. (fact 2)');
  await see(page, '<script>alert(1)</script> \\u202e');

  await page.getByLabel('Your comment').fill('<b>Green</b> is calmer');
  await press(page, 'Comment');
  await sign(page);
  await see(page, 'Comment 1 by');
  await see(page, 'Green is calmer. (comment 1)');
  assert.equal(await page.locator('main :is(img, script, b)').count(), 0);
  await look(page, 'poll', DARK);

  await press(page, 'Abstain');
  await signButton(page).waitFor();
  await press(page, 'Back');
  await page.getByLabel('Choice 1').selectOption('2');
  await page.getByLabel('Choice 2').selectOption('1');
  const prepared = page.waitForResponse(/Prepare/);
  await press(page, 'Vote');
  await visitOtherOrigin(page, (await (await prepared).json()).id);
  await see(page, 'You have not decided yet.');
  await look(page, 'poll-confirm');
  await sign(page);
  await see(page, 'Your vote: 2 (green), then 1 (red).');
  await follow(page, 'Waiting for you');
  await see(page, 'Nothing is waiting');
}

async function amendment() {
  const page = await enter(links[0], /ListProjects/);
  await follow(page, '<b>Dearer');
  await see(page, 'solver-stake changes from 50');
  await look(page, 'amendment');
  await press(page, 'Vote yes');
  await sign(page);
  await see(page, 'Amendment 1: adopted');
}

/** The second argument is a proposal that judges have ruled against. */
async function judges() {
  const page = await enter(links[0], /ListProjects/);
  await page.goto(page.url().replace('waiting', `process/${links[1]}`));
  await see(page, 'which is not final');
  await see(page, 'It pays for <img src=x> spying');
  await see(page, '<b>privacy</b>.\\u202e');
  await page.getByLabel('Your question').fill('What do they film?');
  await press(page, 'Ask');
  await see(page, 'film only the door. (comment 1)');
  await see(page, 'Its author says safety. (fact 1)');
  await see(page, 'Source: comment 1');
  assert.equal(await page.getByText('9 ATN').count(), 0);
  assert.equal(await page.locator('main :is(img, script, b)').count(), 0);
  await look(page, 'reasons');

  await follow(page, /^trial:/);
  await see(page, "Does 'Cameras' respect the constitution?");
  await press(page, 'Appeal to the jurors');
  await see(page, 'You pay up to 1 ATN');
  await sign(page);
  await press(page, "Rule 'yes'");
  await see(page, 'passes its review');
  assert.equal(await page.getByText('lose your bond').count(), 0);
  await sign(page);
  await press(page, 'Reveal your vote');
  await sign(page);
  await see(page, 'yes, by the named jurors');
  await look(page, 'overruled');

  // A node's console reads the transcripts in the browser.
  const shown = await page.evaluate(async () => {
    const id = location.hash.split('/').at(-1);
    const [{ process }, { publicTrial }] = await Promise.all([import('./api.js'), import('./public-decisions.js')]);
    const part = document.createElement('div');
    part.append(...(await publicTrial(id, (await process(id)).state)).body.filter(Boolean));
    return { text: part.textContent, markup: part.querySelectorAll('img, b').length };
  });
  assert.equal(shown.markup, 0);
  for (const text of ['<img src=x> spying', '<b>privacy</b>', 'holds only the vote', 'rulingyes']) assert.ok(shown.text.includes(text), shown.text);

  await page.goBack();
  await see(page, 'on appeal, jurors found it consistent');
}

async function guide() {
  const [alice, bob] = await Promise.all(links.map(link => enter(link)));
  await see(alice, 'Approve or decline');
  await look(alice, 'waiting');
  for (const member of [alice, bob]) {
    await follow(member, 'Penguins');
    await see(member, member === alice ? '0 for' : '1 for');
    await press(member, 'Approve');
    await see(member.getByRole('dialog'), '100 ATN');
    if (member === bob) await look(bob, 'approve');
    await sign(member);
  }
  // The test saves the model, creates two projects and reports one.
  console.log('next');
  await alice.getByRole('link', { name: /^project:/ }).first().waitFor();
  await look(alice, 'proposal');

  for (const member of [alice, bob]) {
    await follow(member, 'Waiting for you');
    await press(member, 'Reload to verify');
    await see(member, /States and logs from .* are verified/);
  }
  await follow(bob, 'Wrong label');
  await press(bob, 'Cancel the project');
  await see(bob, 'unspent budget returns');
  await look(bob, 'cancel');
  await sign(bob);
  await see(bob, 'closed by its owner');

  await alice.goBack();
  await follow(alice, /^dao:/);
  await alice.getByRole('link', { name: /^Penguins/ }).click();
  const download = alice.waitForEvent('download');
  await follow(alice, 'Download the model');
  assert.equal(await (await download).failure(), null);
  await follow(alice, 'Waiting for you');
  await follow(alice, 'respect the constitution');
  await see(alice, 'It is meant to harm people.');
  await look(alice, 'trial');
  await press(alice, 'No, close the project');
  await sign(alice);
  await follow(alice, /^project:/);
  await see(alice, 'closed by a ruling');
  await look(alice, 'closed');

  await follow(bob, 'Your earnings');
  await see(bob, 'free balance');
  await follow(bob, 'Network');
  await see(bob, 'beacon-time 1m');
  await follow(bob, 'Penguins');
  await bob.getByRole('region', { name: 'Payments and penalties' }).getByRole('link').first().click();
  await see(bob, 'Latest payments');
  await look(bob, 'earnings');
  await follow(bob, 'Nodes');
  await see(bob, 'state root');
}

try {
  await { poll, amendment, judges, guide }[scene]();
} catch (failure) {
  problems.push(failure.stack, ...await Promise.all(opened.map(page => page.locator('body').innerText())));
}
await finish();
