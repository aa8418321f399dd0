// The pages for analysts in Chromium: Decisions, the votes of members, and SQL.
import fs from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, expect, it, vi } from 'vitest';
import { openStore } from '#pipeline/store/objects/address.ts';
import { drawnMeetings } from '#tests/catalogue/decisions.ts';
import { keep } from '#tests/catalogue/invented.ts';
import { scratchFolder } from '#tests/scratch.ts';
import { axeFindings, launchBrowser, openTab, startReview } from './browser.ts';
import { upload } from './document/driver.ts';
import { textPdf } from './document/pdfs.ts';

const folder = path.join(fs.mkdtempSync(path.join(scratchFolder(), 'decisions-')), 'store');
const store = await openStore(folder, { create: true });
for (const record of await drawnMeetings(1, 14)) await keep(store, record);
const server = await startReview(folder);
const browser = await launchBrowser();
afterAll(() => Promise.all([browser.close(), server.close()]));
const lines = [
  '!Minutes of the Board',
  'Date: 14 May 2023',
  '',
  '!1. Jetty',
  'The board resolved to repair the jetty for £900.',
];
await upload(server, await textPdf([lines]));

async function total(query: string): Promise<number> {
  const headers = { authorization: `Bearer ${server.key}` };
  return (await (await fetch(`${server.address}/v1/decisions?${query}`, { headers })).json()).total;
}
await vi.waitUntil(async () => (await total('query=jetty')) === 1, { timeout: 300_000, interval: 250 });

const lists = async (page: Page, count: number) => {
  await page
    .getByRole('status')
    .filter({ hasText: new RegExp(`^${count} (decision|beslutning)`) })
    .waitFor();
  await expect.poll(() => page.locator('.decision-row').count(), { timeout: 30_000 }).toBe(Math.min(count, 50));
};

it('narrows the list by filters and by the chart, and keeps the view in its address and downloads', async () => {
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  await page.getByRole('link', { name: 'Decisions', exact: true }).click();
  await lists(page, await total(''));
  await page.getByRole('button', { name: `Rejected ${await total('outcome=rejected')}` }).click();
  await page.getByRole('button', { name: /^Adopted \d/ }).click();
  await page.getByRole('button', { name: 'Quarters' }).click();
  await page.getByRole('link', { name: /^Q2 2022: / }).click();
  const query = 'from=2022-04-01&until=2022-06-30&outcome=rejected,adopted';
  await lists(page, await total(query));
  await page.getByLabel('At least').fill('£1,000');
  const count = await total(`${query}&minSum=1000`);
  expect(count).toBeGreaterThan(0);
  await page.waitForURL(/minSum=1000/);
  await page.reload();
  await lists(page, count);
  await page.locator('.decision-bars a').first().waitFor();
  expect(await axeFindings(page, 'decisions')).toEqual([]);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('link', { name: 'Download CSV' }).click(),
  ]);
  expect(
    fs
      .readFileSync(await download.path(), 'utf8')
      .trim()
      .split('\r\n'),
  ).toHaveLength(count + 1);
  await page.getByRole('button', { name: 'Clear all' }).click();
  await page.getByRole('button', { name: /^Uncertain outcome/ }).click();
  const uncertain = await total('uncertain=true');
  await lists(page, uncertain);
  expect(await page.locator('.decision-row .badge', { hasText: '(uncertain)' }).count()).toBe(uncertain);
});

it('opens a decision on its page, copies its citation, and edits it after one more click', async () => {
  await using tab = await openTab(browser, server.url, { permissions: ['clipboard-read', 'clipboard-write'] });
  const { page } = tab;
  await page.goto('/decisions?query=jetty');
  await page.getByRole('link', { name: 'Jetty' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.locator('canvas').waitFor();
  expect(await dialog.locator('.excerpt-highlight').count()).toBe(1);
  await dialog.getByRole('button', { name: 'Copy citation' }).click();
  await dialog.getByText('Copied').waitFor();
  expect(await page.evaluate('navigator.clipboard.readText()')).toMatch(
    /^“The board resolved .*” .*2023-05-14, item 1: Jetty\. .*, p\. 1\.$/,
  );
  expect(await axeFindings(page, 'decision-reader')).toEqual([]);
  await dialog.getByRole('link', { name: 'Edit' }).click();
  await page.locator('.document-page').waitFor();
});

it('opens the decisions behind a figure of People, and shows who votes with whom', async () => {
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  await page.goto('/people?sort=opposed&order=descending');
  const figure = page.getByRole('link', { name: /^Opposed: / }).first();
  const count = Number(await figure.textContent());
  await figure.click();
  await lists(page, count);
  await page.goBack();
  await page.getByRole('link', { name: 'Who votes with whom' }).click();
  await page.getByText(/name the voters on both sides: [1-9]/).waitFor();
  expect(await page.locator('.agreement td strong').count()).toBe(20);
  expect(await axeFindings(page, 'agreement')).toEqual([]);
  await page.getByLabel('From').fill('2030-01-01');
  await page.getByText('No votes to compare').waitFor();
});

it('runs a ready question, and explains a wrong query', async () => {
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  await page.goto('/sql');
  await page.getByRole('button', { name: 'Who voted against most often?' }).click();
  await page.getByText('10 rows').waitFor();
  expect(await axeFindings(page, 'sql')).toEqual([]);
  await page.getByLabel('SQL query').fill('SELECT colour FROM decisions');
  await page.keyboard.press('Control+Enter');
  await page.getByRole('alert').getByText('no such column: colour').waitFor();
});

it('fits a phone, in Danish', async () => {
  await using tab = await openTab(browser, server.url, { viewport: { width: 375, height: 700 }, locale: 'da' });
  const { page } = tab;
  const fits = async (name: string) => {
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(375);
    expect(await axeFindings(page, `phone-${name}`)).toEqual([]);
  };
  await page.goto('/decisions?until=2022-02');
  await page.getByText('Filtre', { exact: true }).click();
  await page.getByRole('button', { name: /^Ikke enstemmig/ }).click();
  await lists(page, await total('until=2022-02&divided=true'));
  await fits('decisions');
  await page.goto('/people/votes');
  await page.getByText('Delte afstemninger med navne').waitFor();
  await fits('agreement');
  await page.goto('/sql?sql=SELECT+*+FROM+members');
  await page.getByText(/^\d+ rækker/).waitFor();
  await fits('sql');
});
