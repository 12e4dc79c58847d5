// Opens one page in twenty visible tabs, which share a browser's six connections. Arguments: the browser, the node's address and an
// organisation. At the line "next" the test makes a proposal there.
const { start, DESKTOP } = await import(process.env.HARNESS);

const [base, dao] = process.argv.slice(3);
const { problems, open, visit, finish } = await start(base, '');
const first = await open(DESKTOP);
const tabs = [first];
while (tabs.length < 20) tabs.push(await first.context().newPage());
const streams = [];
first.context().on('request', request => request.url().includes('/Watch') && streams.push(request.url()));
for (const tab of tabs) {
  tab.setDefaultTimeout(240_000);
  await visit(tab, `#/process/${dao}`, 'Charter');
}

console.log('next');
for (const tab of tabs) await tab.getByRole('link', { name: 'Read in tabs' }).waitFor();
if (streams.length !== 1) problems.push(`${streams.length} streams were opened`);

// Another tab takes the stream over, from the entry that it has reached.
const taken = first.context().waitForEvent('request', { predicate: request => request.url().includes('/Watch'), timeout: 240_000 });
await first.evaluate(() => {
  Object.defineProperty(document, 'hidden', { value: true });
  document.dispatchEvent(new Event('visibilitychange'));
});
if ((await taken).url() === streams[0]) problems.push('the stream began again at its old slot');
await finish();
