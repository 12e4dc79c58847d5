// Reads the console with the keyboard while the network goes on. Arguments: the browser and the node's address. At the line "next"
// the test has something happen.
import { chromium } from 'playwright-core';

const [executablePath, base] = process.argv.slice(2);
const browser = await chromium.launch({ executablePath, args: ['--disable-background-networking'] });
// Without motion a place is reached at once, and can be compared.
const page = await browser.newPage({ viewport: { width: 1280, height: 500 }, reducedMotion: 'reduce' });
page.setDefaultTimeout(240_000);
const problems = [];
page.on('pageerror', error => problems.push(error.message));
page.on('console', message => message.type() !== 'error' || problems.push(message.text()));

await page.goto(`${base}/`);
await page.getByRole('heading', { level: 1, name: /^Network/ }).waitFor();
await page.keyboard.press('Tab');
await page.keyboard.press('Tab');
for (let tabs = 0; tabs < 11 && await page.evaluate(() => document.activeElement.id) !== 'id'; tabs++) await page.keyboard.press('Tab');
await page.keyboard.type('dao');
await page.keyboard.press('Enter');
await page.getByRole('heading', { level: 1, name: 'Readers' }).waitFor();

// Opens a part of the state and one of the log, and stays on a link in the latter.
await page.locator('summary', { hasText: /^charter$/ }).first().press('Enter');
const row = page.locator('tbody tr', { hasText: 'Propose by' }).last();
await row.locator('summary').first().press('Enter');
// A part gets its content in the toggle event, which the browser sends later.
await page.waitForFunction(() => [...document.querySelectorAll('details[open]')].every(part => part.children.length > 1));
await row.locator('a').focus();
const look = () => page.evaluate(() => {
  window.focused ??= document.activeElement;
  return {
    focused: document.activeElement === window.focused && document.activeElement.nodeName,
    opened: [...document.querySelectorAll('details[open]')].map(part => part.textContent),
    top: Math.round(document.activeElement.getBoundingClientRect().top),
  };
});
const before = await look();
const read = [];
page.on('request', request => request.url().includes('ReadEntries') && read.push(new URL(request.url()).searchParams.get('from_slot')));
const entries = await page.locator('dt', { hasText: 'entries' }).locator('+ dd').textContent();
console.log('next');
await page.getByRole('link', { name: 'Read at night' }).waitFor();
await page.locator('tbody tr', { hasText: 'Propose by' }).nth(1).waitFor();
const after = await look();
if (before.focused !== 'A' || before.opened.length !== 2 || JSON.stringify(before) !== JSON.stringify(after)) {
  problems.push(`not as it was: ${JSON.stringify(before)} ${JSON.stringify(after)}`);
}
if (read[0] !== entries || new Set(read).size !== read.length) problems.push(`of ${entries} entries and one more it read from ${read}`);

await browser.close();
problems.forEach(problem => console.log(problem));
console.log(problems.length ? 'failed' : 'passed');
