// Follows projects as their owner does. Arguments: the browser, the node's address, a folder for screenshots, the file to download
// to, and the ids of a trained classifier, a project that lacks solvers and a confidential one. At the line "next" the test has the
// missing solvers join, who then never train. It prints the form's prediction.
const { DARK, DESKTOP, PHONE, start } = await import(process.env.HARNESS);

const [base, folder, file, trained, waiting, confidential] = process.argv.slice(3);
const { problems, open, visit, inspect, finish } = await start(base, folder);
const page = await open(DESKTOP, /InferRow/);
const look = async (name, views = [PHONE, DESKTOP]) => {
  for (const view of views) await inspect(page, name, view);
};
const card = label => page.locator('.cards div', { hasText: label }).locator('strong').innerText();

await visit(page, '#/', '<b>Five</b> solvers', 'Table regression');
await look('network');
await page.getByLabel('Search the projects').fill('PENGUIN S');
await page.keyboard.press('Enter');
await page.getByText('1 to 1 of 1').waitFor();
await page.getByRole('link', { name: 'Penguin species' }).click();
await page.getByRole('heading', { level: 1, name: 'Penguin species' }).waitFor();
if (!page.url().endsWith(trained)) problems.push(`the search led to ${page.url()}`);
for (const text of ['accuracy by round', 'loss by round', 'The result is round', 'finished']) await page.getByText(text).first().waitFor();
console.log(`rounds ${await card('Rounds')}, spent ${await page.locator('.cards div', { hasText: 'Spent' }).locator('data').getAttribute('value')}`);
const payees = await page.getByRole('region', { name: 'Payments and penalties' }).first().locator('td:first-child').allInnerTexts();
if (!payees.length || new Set(payees).size !== payees.length) problems.push(`the newest round paid: ${payees}`);
await page.getByText("earnings are after the validators' fee of 2%").waitFor();

await page.getByLabel('bill length mm').fill('long');
await page.getByRole('button', { name: 'Predict' }).click();
console.log(`error ${await page.locator('.prediction .error').innerText()}`);
await page.getByLabel('island').selectOption('Dream');
await page.getByLabel('bill length mm').fill('46.5');
await page.getByLabel('flipper length mm').fill('192');
await page.getByRole('button', { name: 'Predict' }).click();
console.log(`predicted ${await page.locator('.prediction strong').innerText()} ${await page.locator('.prediction td.number').first().innerText()}`);
await look('project', [PHONE, DARK, DESKTOP]);
const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name: 'Download the model' }).click()]);
await download.saveAs(file);
if (!/^model-[0-9a-f]{8}-round-\d\.zip$/.test(download.suggestedFilename())) problems.push(`saved as ${download.suggestedFilename()}`);

// Real rounds end too soon to be watched, so the node's answer is changed to say that 1,000 more follow.
await page.route(/GetProjectStatus/, async route => {
  const status = await (await route.fetch()).json();
  await route.fulfill({ json: { ...status, summary: { ...status.summary, phase: 'PROJECT_PHASE_TRAINING', rounds: 1005 } } });
});
await page.reload();
await page.getByText(/^about \d+ (s|min|h)$/).waitFor();
await page.unrouteAll({ behavior: 'wait' });

await visit(page, `#/process/${confidential}`, 'The project is confidential');
if (await page.locator('main .primary').count()) problems.push('a confidential model is offered');

await visit(page, `#/process/${waiting}`, '<b>Five</b> solvers', 'more participants: solvers (3 of 5)', 'There is no model yet');
console.log(`remaining ${await card('Remaining')}`);
console.log('next');
await page.getByText('solvers to train').waitFor();
await page.waitForFunction(() => document.querySelectorAll('.notice li').length === 2);
await page.getByText(/^Deadline: .* in \d+ min$/).waitFor();
console.log(`awaited ${(await page.locator('.notice a').evaluateAll(links => links.map(link => link.title))).sort()}`);
await look('waiting');

await page.locator('.byline a').click();
await page.getByText('1 to 6 of 6').waitFor();
console.log(`owner spent ${await page.getByRole('row', { name: 'Penguin species' }).locator('data').first().getAttribute('value')}`);
await look('owner');

await finish();
