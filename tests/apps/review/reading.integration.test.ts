// Reading an archive in Chromium: the start page, a meeting's summary and the list of decisions. It counts the actions.
import fs from 'node:fs';
import path from 'node:path';
import { parse } from 'csv-parse/sync';
import type { Page } from 'playwright-core';
import readExcelFile from 'read-excel-file/node';
import { afterAll, expect, it, vi } from 'vitest';
import { openStore } from '#pipeline/store/objects/address.ts';
import { ballot, decision, inventedRecord, item, keep, person, vote } from '#tests/catalogue/invented.ts';
import { newFolder } from '#tests/upgrade/frozen-store.ts';
import { axeFindings, goTo, launchBrowser, openTab, startReview } from './browser.ts';
import { pagesShown, press, upload } from './document/driver.ts';
import { textPdf } from './document/pdfs.ts';

const [organization, body] = ['Town of Wrenfield', 'Harbour Board'];
const members = ['Ada Finch', 'Boris Plum', 'Cora Reed'];

/** The clerk attends every meeting, and Cora Reed leaves before the last. */
function meetingOf(year: number, subject: string, isRejected = false) {
  const present = year === 2023 ? members.slice(0, 2) : members;
  const ballots = present.map((name, at) => ballot(name, `p${at + 1}`, isRejected && at > 0 ? 'no' : 'yes'));
  const no = ballots.filter(({ option }) => option === 'no').length;
  const counts = { yes: ballots.length - no, no, abstain: null, absent: null };
  const outcome = isRejected ? 'rejected' : 'adopted';
  return inventedRecord({
    ...{ name: `board-${year}`, language: 'en', organization, body, date: `${year}-03-04` },
    attendance: [
      ...present.map((name, at) => person(at + 1, name, { role: 'member', status: 'present' })),
      person(9, 'Abe Clerkson', { role: 'staff', status: 'present' }),
    ],
    items: [
      item(1, 'Minutes', { decisions: [decision(1, 'The minutes were approved.', { kind: 'procedure' })] }),
      item(2, `The ${subject}`, {
        decisions: [decision(2, `Moved to repair the ${subject}.`, { outcome, votes: ['i2.v1'] })],
        votes: [vote(2, ballots, { counts, result: isRejected ? 'fail' : 'pass' })],
      }),
    ],
  });
}

const folder = path.join(newFolder(), 'store');
const store = await openStore(folder, { create: true });
const partlyRead = meetingOf(2021, 'crane');
partlyRead.extraction.coverage.failedPages.push(4);
for (const record of [partlyRead, meetingOf(2022, 'ferry', true), meetingOf(2023, 'slipway')])
  await keep(store, record);
const server = await startReview(folder);
const browser = await launchBrowser();
afterAll(() => Promise.all([browser.close(), server.close()]));

const lines = (year: number) => [
  ...[`!${organization}`, `!${body} Minutes`, `May 14, ${year}`, 'Present: Ada Finch, Boris Plum'],
  ...['!1. Approval of the agenda', 'Resolved to approve the agenda.'],
  ...['!2. Jetty', `Resolved to repair the jetty in ${year} for $900.`],
];
const [older = '', latest = ''] = await Array.fromAsync([2024, 2025], async (year) =>
  upload(server, await textPdf([lines(year).flatMap((line) => [line, ''])]), `board-${year}.pdf`),
);
async function get(route: string) {
  return (await fetch(`${server.address}/v1/${route}`, { headers: { authorization: `Bearer ${server.key}` } })).json();
}
await vi.waitUntil(async () => (await get('overview')).documents === 5, { timeout: 300_000, interval: 250 });

const link = (page: Page, name: string | RegExp) => page.getByRole('link', { name }).first();
const lists = (page: Page, ...titles: string[]) =>
  expect
    .poll(() => page.locator('.decision-row h2').allTextContents(), { timeout: 30_000 })
    .toEqual(titles.map((title) => expect.stringContaining(title)));

async function download(page: Page, name: string): Promise<Buffer> {
  const [file] = await Promise.all([page.waitForEvent('download'), link(page, name).click()]);
  return fs.readFileSync(await file.path());
}

it('opens with four tabs, a search box and at most eight other controls outside its lists', async () => {
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  await page.getByRole('heading', { level: 1, name: organization }).waitFor();
  for (const part of ['.latest-business', '.meeting-list', '.coverage', '.notice']) await page.locator(part).waitFor();
  expect(await page.locator('.app-header nav a').allTextContents()).toEqual([
    'Meetings',
    'Decisions',
    'People',
    'Manage',
  ]);
  expect(await page.locator('.app-header').getByRole('searchbox').count()).toBe(1);
  // Links count too, and so does what lies below the first screen.
  const controls = page.locator('main :is(a, button, input, select, summary):not(li *, table *):visible');
  expect(await controls.count()).toBeLessThanOrEqual(8);
  expect(await page.locator('.latest-business a').allTextContents()).toEqual([
    'Jetty',
    'Jetty',
    'The slipway',
    'The ferry',
    'The crane',
  ]);
  expect((await page.locator('main li').allTextContents()).join()).not.toContain(organization);
});

it('shows what the latest meeting decided after one click, and loads a page only for a fact', async () => {
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  const requested: string[] = [];
  await page.locator('.meeting-list').waitFor();
  page.on('request', (request) => requested.push(request.url()));
  await page.locator('.meeting-list [data-row]').first().click();
  const jetty = page.getByRole('button', { name: 'repair the jetty in 2025' });
  await jetty.waitFor();
  expect(await page.getByRole('region', { name: 'Attendance' }).textContent()).toMatch(/Ada Finch.*Boris Plum/);
  expect(await page.getByText('approve the agenda').isVisible()).toBe(false);
  await page.getByText('Procedure (1)').click();
  await page.getByText('approve the agenda').waitFor();
  expect(requested.filter((url) => url.includes('/v1/documents/'))).toEqual([]);

  await jetty.click();
  await page.locator('dialog .excerpt-highlight').waitFor();
  expect(await axeFindings(page, 'summary-fact')).toEqual([]);
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await link(page, 'Edit').click();
  await pagesShown(page);
  await link(page, 'Summary').click();
  await jetty.waitFor();
});

it('downloads the business of one year in three actions', async () => {
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  await goTo(page, 'Decisions');
  await page.getByRole('combobox', { name: 'Year' }).selectOption('2022');
  await lists(page, 'The ferry');
  const [sheet] = await readExcelFile(await download(page, 'Download Excel'));
  expect(sheet?.data).toHaveLength(2);
  expect(sheet?.data[1]).toContain('The ferry');
  expect(sheet?.data[0]).not.toContain('Warning');
  await page.getByRole('combobox', { name: 'Year' }).selectOption('2023');
  await page.getByRole('button', { name: 'Rejected 0' }).waitFor();
});

it("lists the motions that failed, and one member's votes against, in two actions each", async () => {
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  await goTo(page, 'Decisions');
  await page.getByRole('button', { name: 'Rejected 1' }).click();
  await lists(page, 'The ferry');
  expect(await page.getByTitle('Votes for and against').textContent()).toBe('1–2');

  await goTo(page, 'People');
  await link(page, 'Abe Clerkson').waitFor();
  expect(await page.locator('tbody [data-row]').allTextContents()).toEqual([...members, 'Abe Clerkson']);
  await page.getByRole('row', { name: 'Cora Reed' }).getByRole('link', { name: 'Opposed: 1' }).click();
  await lists(page, 'The ferry');
});

it('hides procedure until it is asked for, excludes words, and warns of unread pages', async () => {
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  await page.goto('/decisions?until=2022');
  await lists(page, 'The ferry', 'The crane');
  await page.getByText('2 more are steps or procedure.').waitFor();
  await page.getByRole('button', { name: 'Show them too' }).click();
  await expect.poll(() => page.locator('.decision-row').count(), { timeout: 30_000 }).toBe(4);
  await page.getByLabel('Words in the decision').fill('-minutes');
  await lists(page, 'The ferry', 'The crane');

  const warning = '1 meeting in this period has unread pages, so decisions may be missing.';
  await page.getByText(warning).waitFor();
  expect(parse(await download(page, 'Download CSV'), { bom: true, columns: true })).toMatchObject([
    { warning },
    { warning },
  ]);
  await page.goto(`/meetings/${partlyRead.id}`);
  await page.getByText('Some pages were not read').waitFor();
});

it('opens the editor with one click, and goes from one meeting to the next with one key', async () => {
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  await link(page, 'Edit board-2025.pdf').click();
  await pagesShown(page);
  expect(page.url()).toContain(latest);
  await press(page, 'Shift+R');
  await page.waitForURL(`/documents/${older}`);
});
