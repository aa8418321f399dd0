// In Chromium: the spending page keeps confirmed and unchecked sums apart, and its actions follow the chosen body.
import fs from 'node:fs/promises';
import { afterAll, expect, it } from 'vitest';
import { serveReview } from '#apps/server/review.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { answerTo, pointerTo, settings } from '#tests/assist/samples.ts';
import { scratchFolder } from '#tests/scratch.ts';
import { completion, startScriptedModel } from '#tests/servers/model.ts';
import { axeFindings, launchBrowser, openTab } from './browser.ts';
import { upload } from './document/driver.ts';
import { textPdf } from './document/pdfs.ts';

function answer(text: string) {
  const at = (words: string) => pointerTo(text, words) ?? words;
  const amounts = [{ at: at(/£[\d,]+/.exec(text)?.[0] ?? ''), kind: 'expenditure', payee: at('Sea Scouts') }];
  const decisions = [{ text: [at(/Resolved[^.]+/.exec(text)?.[0] ?? '')], outcome: 'adopted', amounts }];
  const items = [{ title: at('Money'), number: '1', level: 1, decisions, votes: [], attachments: [] }];
  const { meeting, ...rest } = answerTo(text);
  return completion({ ...rest, meeting: { ...meeting, body: at('Grants Committee') }, items });
}

const cleanup = new AsyncDisposableStack();
afterAll(() => cleanup.disposeAsync());
const endpoint = cleanup.use(await startScriptedModel(answer));
const server = await serveReview({
  store: scratchFolder(),
  configuration: defaultConfiguration,
  jobs: 1,
  port: 0,
  author: 'Test Reviewer',
  model: { request: settings, endpoint: { url: endpoint.url, timeoutSeconds: 50 } },
});
cleanup.defer(() => server.close());
async function add(body: string, year: number, decision: string) {
  const lines = [
    'Little Marsh Parish Council',
    `Minutes of the meeting of the ${body} held on 4 March ${year}`,
    'Present: Ada Finch (Chair), Boris Plum, Cora Reed',
    '1. Money',
    decision,
  ];
  await upload(server, await textPdf([lines.flatMap((line) => [line, ''])]), `${body}-${year}.pdf`);
}
await add('Roads Committee', 2020, 'Resolved to award the contract to Quill Paving Ltd for £9,000.');
for (let year = 2010; year <= 2020; year++)
  await add('Grants Committee', year, `Resolved to grant £${year - 2000}0 to the Sea Scouts.`);
const { page } = cleanup.use(await openTab(cleanup.use(await launchBrowser()), server.url));
const texts = async (selector: string) =>
  (await page.locator(selector).allTextContents()).map((text) => text.replaceAll(/\s/gu, ' '));
const headline = () => texts('.spending-summary dt + dd');
const click = (name: string) => page.getByRole('button', { name }).click();
const patiently = { timeout: 30_000 };

it('shows the sums of an archive that was read only offline as unchecked', async () => {
  await page.goto('/spending');
  await expect.poll(headline, patiently).toEqual(['None yet', '10,650.00 GBP', 'None']);
  expect(await texts('.spending-payees :is(h3, tbody th)')).toEqual(['Not checked', 'Quill Paving Ltd', 'Sea Scouts']);
  expect(await axeFindings(page, 'spending-offline')).toEqual([]);
});

it('downloads and checks only the chosen body and years', async () => {
  const body = await page.getByRole('option', { name: 'Grants Committee' }).getAttribute('value');
  await page.getByRole('combobox', { name: 'Body' }).selectOption(body);
  await page.getByRole('combobox', { name: 'Until' }).selectOption('2011');
  await expect.poll(headline, patiently).toEqual(['None yet', '210.00 GBP', 'None']);
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByText('Download CSV').click()]);
  expect((await fs.readFile(await download.path(), 'utf8')).match(/counted,\d+/g)).toEqual([
    'counted,100',
    'counted,110',
  ]);
  await page.getByRole('link', { name: 'Check the largest' }).click();
  await page.getByText(/0.GBP is confirmed, 210.GBP unchecked/).waitFor();
  await page.getByText('To Sea Scouts').waitFor();
  await page.getByRole('link', { name: 'Back to Spending' }).click();
  await page.getByRole('combobox', { name: 'Until' }).selectOption('');
});

it('lets the model read the ten largest, and ranks no unchecked payee with the confirmed one', async () => {
  await click('Let the model read the largest');
  await click('Estimate');
  await click('Send 10 meetings');
  await page.getByText('Finished.').waitFor();
  expect(endpoint.received.filter(({ text }) => /£100 |Quill/.test(text))).toEqual([]);
  await page.keyboard.press('Escape');
  await expect.poll(headline, patiently).toEqual(['1,550.00 GBP', '100.00 GBP', 'None']);
  await page.getByRole('combobox', { name: 'Body' }).selectOption('');
  await expect.poll(headline, patiently).toEqual(['1,550.00 GBP', '9,100.00 GBP', 'None']);
  expect(await texts('.spending-payees :is(h3, tbody th)')).toEqual(['Sea Scouts', 'Not checked', 'Quill Paving Ltd']);
  expect(await page.locator('main').textContent()).not.toMatch(/10,650|1,650/);
  expect(await axeFindings(page, 'spending-checked')).toEqual([]);
  await page.locator('.spending-payees').getByRole('link', { name: '100.00 GBP' }).click();
  await page.locator('.spending-decision', { hasText: '£100' }).waitFor();
  expect(await page.locator('.spending-decision').count()).toBe(1);
});
