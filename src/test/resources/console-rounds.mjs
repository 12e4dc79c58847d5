// Finds a project by its id and watches its second round arrive. Arguments: the browser, the node's address, the id's 64 digits. At
// the line "next" the test pays for that round.
import { chromium } from 'playwright-core';

const [executablePath, base, id] = process.argv.slice(2);
const browser = await chromium.launch({ executablePath, args: ['--disable-background-networking'] });
const page = await browser.newPage();
page.setDefaultTimeout(240_000);
const problems = [];
page.on('pageerror', error => problems.push(error.message));

await page.goto(`${base}/console/`);
page.on('load', () => problems.push('the page was loaded again'));
await page.getByRole('heading', { level: 1, name: /^Network/ }).waitFor();
await page.locator('#id').fill(id);
await page.keyboard.press('Enter');
await page.getByText('Newest: round 1,').waitFor();
console.log('next');
await page.getByText('Newest: round 2,').waitFor();
await page.getByRole('cell', { name: /^model [0-9a-f]{8}$/ }).nth(1).waitFor();
await page.locator('dd', { hasText: /^complete$/ }).first().waitFor();

await browser.close();
problems.forEach(problem => console.log(problem));
console.log(problems.length ? 'failed' : 'passed');
