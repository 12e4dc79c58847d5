// Walks from the navigation to workers' pages and to a market. Arguments: the browser, the node's address, a folder for the
// screenshots, and the addresses and ledger figures that WorkerConsoleTest has computed, as JSON.
import assert from 'node:assert/strict';

const { DARK, DESKTOP, PHONE, start } = await import(process.env.HARNESS);

const [base, folder, figures] = process.argv.slice(3);
const expected = JSON.parse(figures);
const { open, visit, inspect, finish } = await start(base, folder);
const page = await open(DESKTOP);

const heading = name => page.getByRole('heading', { level: 1, name }).waitFor();
const follow = name => page.getByRole('navigation').getByRole('link', { name, exact: true }).click();
const rows = name => page.getByRole('region', { name, exact: true }).locator('tbody tr');
const units = async element => BigInt(await element.locator('data').first().getAttribute('value'));
const card = label => units(page.locator('.cards > div').filter({ has: page.getByText(label, { exact: true }) }));
const net = async () => await card('earned') + await card('penalties');

async function look(name, views = [PHONE, DESKTOP]) {
  for (const view of views) await inspect(page, name, view);
}

await visit(page, '#/markets', 'stripes');
await follow('Work');
await heading('Work');
assert.equal(await rows('Open projects').count(), 1, 'the complete project is not open');
assert.match(await rows('Open projects').innerText(), /Birds <b>at night<\/b>.*solvers/s);
assert.equal(await units(rows('Open projects')), BigInt(expected.updatePay));
await page.getByText('--accept-court').waitFor();
await look('work');

const address = page.getByLabel('Address', { exact: true });
await address.fill('bob');
await address.press('Enter');
assert.match(await address.evaluate(input => input.validationMessage), /64 hexadecimal digits/);
await address.fill(` ${expected.liar.toUpperCase()} `);
await address.press('Enter');
await heading(`Identity ${expected.liar.slice(0, 8)}`);
assert.equal(await net(), BigInt(expected.liarNet), 'a grant is no earning');
assert.match(await rows('Penalties').innerText(), /A court upheld a challenge/);
assert.match((await rows('By kind of work').allInnerTexts()).join(), /Solver.*Answers/s);
assert.match((await rows('Stakes').allInnerTexts()).join(), /stripes.*Solver.*at the latest \d{4}-.*Inference provider.*away/s);
await look('worker', [PHONE, DARK, DESKTOP]);

await visit(page, `#/identity/${expected.forger}`, 'A replay of the training gave a different result');
assert.ok(await net() < 0n);
assert.equal(await net(), BigInt(expected.forgerNet));
await look('slashed', [DESKTOP]);

await visit(page, `#/identity/${expected.seller}`, 'Pending pay');
assert.equal(await card('pending'), 98_000_000_000_000n, 'ten units at 0.0000125 ATN, less a royalty of a fifth and the fee');
assert.match(await rows('Stakes').filter({ hasText: 'Birds' }).innerText(), new RegExp(`On leaving, from ${expected.release}`));
await look('pending');

const unused = Array.from({ length: 13 }, (_, at) => at.toString(16).padStart(64, '0'));
await visit(page, `#/identity/${[expected.liar, expected.honest, expected.forger, ...unused].join()}`, 'cover the newest');
const whole = BigInt(expected.liarNet) + BigInt(expected.honestNet) + BigInt(expected.forgerNet);
assert.ok(await net() < whole, 'the honest solver earned before the window');
await look('keys');
await page.getByRole('button', { name: 'Include earlier entries' }).click();
await page.getByText('cover the newest').waitFor({ state: 'detached' });
assert.equal(await net(), whole);

await visit(page, `#/identity/${unused[0]}`, 'Nothing has been earned yet', 'Nothing is staked', 'No penalties');
await look('newcomer', [PHONE]);
await visit(page, '#/identity/bob', 'This is not an address');

await follow('Markets');
await heading('Markets');
assert.match(await rows('Markets').innerText(), /stripes.*0\.0000125/s);
await look('markets');
await rows('Markets').getByRole('link', { name: /^market:/ }).click();
await heading('Market for stripes');
assert.deepEqual(await rows('Providers').locator('td:nth-child(3)').allInnerTexts(), ['0.0000125', '0.0005', '0.001']);
assert.deepEqual(await rows('Challenges').locator('td:first-child').allInnerTexts(), ['Answer correct', 'Answer false: provider slashed']);
const convicted = await rows('Reputation').locator('td:last-child').allInnerTexts();
assert.deepEqual(convicted.map(text => text.replace(/court:\w+/, 'court')), ['none', 'none', '1 by court']);
assert.notEqual(await rows('Reputation').locator('td:nth-child(2)').nth(1).innerText(), '0');
await look('market', [PHONE, DARK, DESKTOP]);
await page.getByText('Show the log').click();
await page.getByRole('region', { name: /^Entries/ }).waitFor();
await rows('Challenges').last().getByRole('link', { name: expected.liar.slice(0, 8) }).click();
await heading(`Identity ${expected.liar.slice(0, 8)}`);

await follow('Cloud');
await page.getByText('There is no deployment yet').waitFor();
await finish();
