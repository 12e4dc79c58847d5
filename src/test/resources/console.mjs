// Looks at pages of the console in light and dark colours and at phone width. Arguments: the browser, the node's address, a folder
// for the screenshots, then each page with the texts that must be on it, separated by |.
const { DARK, DESKTOP, PHONE, start } = await import(process.env.HARNESS);

const [base, folder, ...wanted] = process.argv.slice(3);
const { open, visit, inspect, finish } = await start(base, folder);
const page = await open(DESKTOP);
let passed = 0;

/** Without the digits of ids, so that each run replaces the files of the last. */
const nameOf = address => address.replace(/[0-9a-f]{64}/, '').match(/[a-z]+/g)?.join('-') ?? 'network';

for (let at = 0; at < wanted.length; at += 2) {
  await visit(page, wanted[at], ...wanted[at + 1].split('|'));
  for (const view of [DESKTOP, DARK, PHONE]) {
    await inspect(page, nameOf(wanted[at]), view);
    passed++;
  }
}

await finish(`passed: ${passed}`, 'passed: 0');
