// What the console's browser scripts share. Browser.java runs them in contracts/, which has the libraries, with the browser as the
// first argument. A script begins: const { start } = await import(process.env.HARNESS);
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const require = createRequire(`${process.cwd()}/`);
const axe = readFileSync(require.resolve('axe-core/axe.min.js'), 'utf8');
const STANDARDS = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];

/** These calls change nothing, but their inputs are too long for an address. */
const READ_BY_POST = /\/v1\/(Infer|InferRow)$/;

/** Only `autonet console` has these. */
const LOCAL_CALL = /\/local\/\w+$/;

export const DESKTOP = { name: 'light', colorScheme: 'light', width: 1280 };
export const DARK = { name: 'dark', colorScheme: 'dark', width: 1280 };
export const PHONE = { name: 'narrow', colorScheme: 'light', width: 360 };

/** Starts the browser for the node at `base`, with screenshots in `folder`. */
export async function start(base, folder) {
  const browser = await require('playwright-core').chromium.launch({ executablePath: process.argv[2], args: ['--disable-background-networking'] });
  const problems = [];

  /** A page that reports script errors, foreign requests, writes, and refusals of addresses that do not match `refusable`. */
  async function open({ colorScheme, width }, refusable) {
    // Only axe is injected; the checks below hold the page to its policy.
    const context = await browser.newContext({ colorScheme, viewport: { width, height: 900 }, bypassCSP: true, reducedMotion: 'reduce' });
    const page = await context.newPage();
    page.setDefaultTimeout(Number(process.env.BROWSER_TIMEOUT_MILLIS ?? 240_000));
    page.on('pageerror', error => problems.push(error.message));
    page.on('request', request => {
      if (!request.url().startsWith(base)) problems.push(`asks ${request.url()}`);
      if (request.method() !== 'GET' && ![READ_BY_POST, LOCAL_CALL].some(call => call.test(request.url()))) problems.push(`writes ${request.url()}`);
    });
    page.on('response', response => {
      if (response.status() >= 400 && !refusable?.test(response.url())) problems.push(`${response.status()} ${response.url()}`);
    });
    return page;
  }

  /** Goes to an address such as #/nodes, and waits for these texts. */
  async function visit(page, address, ...texts) {
    // The previous page stays until the next is read, and may have the same texts.
    await page.evaluate(() => document.querySelector('main')?.replaceChildren());
    await page.goto(`${base}/console/${address}`);
    try {
      for (const text of texts) await page.getByText(text).first().waitFor();
    } catch (failure) {
      console.log(problems.join('\n'), await page.locator('main').innerText());
      throw failure;
    }
  }

  /** Saves NAME-VIEW.png in that view. Then opens all that can be opened, and checks accessibility and overflow. */
  async function inspect(page, name, view) {
    await page.setViewportSize({ width: view.width, height: 900 });
    await page.emulateMedia({ colorScheme: view.colorScheme });
    await page.screenshot({ path: `${folder}/${name}-${view.name}.png`, fullPage: true });
    const closed = await page.evaluateHandle(() => [...document.querySelectorAll('details:not([open])')]);
    await closed.evaluate(parts => parts.forEach(part => { part.open = true; }));
    if (!await page.evaluate(() => 'axe' in window)) await page.evaluate(axe);
    const found = await page.evaluate(runOnly => window.axe.run({ runOnly }), STANDARDS);
    found.violations.forEach(rule => problems.push(`${name}: ${rule.id}, ${rule.nodes[0].html}`));
    if (await page.evaluate(() => document.documentElement.scrollWidth) > view.width) problems.push(`${name} is wider than ${view.width}`);
    await closed.evaluate(parts => parts.forEach(part => { part.open = false; }));
  }

  /** Closes the browser, and prints the problems and then one of two lines. */
  async function finish(passed = 'passed', failed = 'failed') {
    await browser.close();
    problems.forEach(problem => console.log(problem));
    console.log(problems.length ? failed : passed);
  }

  return { problems, open, visit, inspect, finish };
}
