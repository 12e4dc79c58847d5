// Counts the requests of the first page, and turns to the second. Arguments: the browser, the node's address, a folder for
// screenshots, and the number of projects as the page writes it.
const { DESKTOP, PHONE, start } = await import(process.env.HARNESS);

const [base, folder, total] = process.argv.slice(3);
const { open, visit, inspect, finish } = await start(base, folder);
const page = await open(DESKTOP);
// The page's periodic refresh would make the count depend on the machine's speed.
await page.clock.install();
await page.clock.pauseAt(Date.now() + 60_000);
let requests = 0;
page.on('request', request => {
  if (!request.url().endsWith('.svg')) requests++;
});

await visit(page, '#/', '1 to 20 of');
await page.waitForLoadState('networkidle');
console.log(`requests ${requests}`);
await page.clock.resume();
await page.getByText(`1 to 20 of ${total}`).waitFor();
await page.getByRole('link', { name: 'Older' }).click();
await page.getByText(`21 to 40 of ${total}`).waitFor();
await inspect(page, `projects-${total}`, PHONE);

await finish();
