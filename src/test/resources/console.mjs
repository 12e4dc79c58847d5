// Looks at the console in a real browser: light, dark and narrow, with all opened that can be, and asks axe what is in the way of
// whom. Arguments: the browser, the node's address, a folder for a screenshot of each view, then pages with the texts that must
// stand on each, between them |.
import { chromium } from 'playwright-core';
import { readFileSync } from 'node:fs';

const [executablePath, base, folder, ...wanted] = process.argv.slice(2);
const axe = readFileSync('node_modules/axe-core/axe.min.js', 'utf8');
const browser = await chromium.launch({ executablePath, args: ['--disable-background-networking'] });
const problems = [];
let passed = 0;

/** Without the digits of ids, so that each run replaces the files of the last. */
const nameOf = address => address.replace(/[0-9a-f]{64}/, '').match(/[a-z]+/g)?.join('-') ?? 'network';

for (const [view, colorScheme, width] of [['light', 'light', 1280], ['dark', 'dark', 1280], ['narrow', 'light', 360]]) {
  // Only axe is brought in from outside; the page itself keeps to its policy below.
  const context = await browser.newContext({ colorScheme, viewport: { width, height: 900 }, bypassCSP: true });
  const page = await context.newPage();
  page.setDefaultTimeout(240_000);
  page.on('pageerror', error => problems.push(error.message));
  page.on('request', request => request.url().startsWith(base) || problems.push(`asks ${request.url()}`));
  // Infer changes nothing, but its inputs are too long for an address.
  page.on('request', request => request.method() === 'GET' || request.url().endsWith('/Infer') || problems.push(`writes ${request.url()}`));
  page.on('response', response => response.status() < 400 || problems.push(`${response.status()} ${response.url()}`));
  for (let at = 0; at < wanted.length; at += 2) {
    // The page before stays until the next is read, and may have the same texts.
    await page.evaluate(() => document.querySelector('main')?.replaceChildren());
    await page.goto(`${base}/console/${wanted[at]}`);
    for (const text of wanted[at + 1].split('|')) await page.getByText(text).first().waitFor();
    await page.screenshot({ path: `${folder}/${nameOf(wanted[at])}-${view}.png`, fullPage: true });
    await page.evaluate(() => document.querySelectorAll('details').forEach(part => { part.open = true; }));
    await page.evaluate(axe);
    const found = await page.evaluate(() => window.axe.run({ runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'] }));
    found.violations.forEach(rule => problems.push(`${wanted[at]}: ${rule.id}, ${rule.nodes[0].html}`));
    if (await page.evaluate(() => document.documentElement.scrollWidth) > width) problems.push(`${wanted[at]} is wider than ${width}`);
    passed++;
  }
  await context.close();
}

await browser.close();
problems.forEach(problem => console.log(problem));
console.log(`passed: ${problems.length ? 0 : passed}`);
