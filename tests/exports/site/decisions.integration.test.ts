// Filters and searches the page of decisions in Chromium, and finds the way around a site of several organizations.
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { paths } from '#exports/site/paths.ts';
import { axeFindings, launchBrowser, openTab } from '#tests/apps/review/browser.ts';
import { decision } from '#tests/catalogue/invented.ts';
import { elm, region } from '#tests/catalogue/region.ts';
import { emptyFolder, removeFolders } from '../exporting.ts';
import { decided, meeting, publish, put, storeWith } from './publishing.ts';
import { hostSite } from './web-host.ts';

const out = emptyFolder();
const url = pathToFileURL(path.join(out, paths.decisions)).href;
let browser: Browser;

/** Of its 20 decisions, one is rejected, one amended and one doubtful. */
const held = (body: string, year: number) => {
  const special = [
    { outcome: 'rejected' },
    { outcome: 'adopted-amended' },
    { outcome: 'rejected', doubtful: true },
  ] as const;
  const items = Array.from({ length: 20 }, (_, at) =>
    decided(at + 1, `${body} ${year} <i>${at + 1}`, {
      decisions: [decision(at + 1, `Settled in ${year}.`, special[at] ?? { outcome: 'adopted' })],
    }),
  );
  return meeting(`${body} ${year}`, {
    language: 'en',
    organization: 'Town of Elm',
    body,
    date: `${year}-03-04`,
    items,
  });
};

beforeAll(async () => {
  const records = [2022, 2023, 2024].flatMap((year) => [held('Town Board', year), held('Parks Committee', year)]);
  await publish(await storeWith(...records), out);
  browser = await launchBrowser();
});
afterAll(async () => {
  await browser?.close();
  removeFolders();
});

it('filters by year, body and outcome, and loads only the years that it shows', async () => {
  const page = await browser.newPage({ viewport: { width: 375, height: 700 } });
  page.setDefaultTimeout(10_000);
  const titles = async (status: string) => {
    await page.getByRole('status').getByText(status, { exact: true }).waitFor();
    return page.locator('#results a').allTextContents();
  };
  await page.goto(url);
  expect(await titles('120 results')).toHaveLength(50);
  expect(await page.locator('script[src^="decisions/"]').count()).toBe(2);
  expect(await axeFindings(page)).toEqual([]);
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(375);
  await page.getByRole('button', { name: 'Show more' }).click();
  await page.locator('#results li:nth-child(51) a:focus').waitFor();
  await page.getByLabel('Outcome').selectOption('adopted');
  await titles('108 results');
  await page.getByLabel('Outcome').selectOption('rejected');
  await page.getByLabel('Minutes from').selectOption({ label: 'Town Board' });
  expect(await titles('3 results')).toEqual([2024, 2023, 2022].map((year) => `Town Board ${year} <i>1`));
  await page.getByLabel('Year').selectOption('2023');
  await page.getByLabel('Outcome').selectOption({ label: 'Outcome unclear' });
  await page.reload();
  expect(await titles('1 result')).toEqual(['Town Board 2023 <i>3']);
  expect(await page.locator('#results li').textContent()).toMatch(/Outcome unclear.*4 March 2023 Machine-read/);
  await page.locator('#results a').click();
  expect(await page.locator(':target h2').textContent()).toContain('Town Board 2023 <i>3');

  await page.goto(`${url}?outcome=withdrawn`);
  expect(await titles('No decisions were found. Try fewer filters.')).toEqual([]);
  fs.rmSync(path.join(out, paths.decisionsOf('2022')));
  await page.goto(`${url}?outcome=rejected`);
  expect(await titles('Some decisions could not be loaded. Reload the page to try again.')).toHaveLength(4);
});

it('shows each of many decisions once and in order, also with a filter', async () => {
  const sizes = { 2024: 130, 2023: 7, 2022: 63 };
  const titlesOf = (year: string, length: number) => Array.from({ length }, (_, at) => `Matter ${at + 1} of ${year}`);
  const years = Object.entries(sizes).reverse();
  const records = years.map(([year, size]) => {
    const items = titlesOf(year, size).map((title, at) =>
      decided(at + 1, title, {
        decisions: [decision(at + 1, 'Settled.', { outcome: at % 3 ? 'adopted' : 'rejected' })],
      }),
    );
    return meeting(year, { language: 'en', body: 'Town Board', date: `${year}-03-04`, items });
  });
  const large = emptyFolder();
  await publish(await storeWith(...records), large);
  const page = await browser.newPage();
  page.setDefaultTimeout(10_000);
  const more = page.getByRole('button', { name: 'Show more' });
  const expectAll = async (titles: string[]) => {
    await page.getByRole('status').getByText(`${titles.length} results`).waitFor();
    for (let shown = 50; shown < titles.length; shown += 50) {
      await more.click();
      await page.locator(`#results li:nth-child(${shown + 1}) a:focus`).waitFor();
    }
    expect(await page.locator('#results a').allTextContents()).toEqual(titles);
    expect(await more.isVisible()).toBe(false);
  };
  await page.goto(pathToFileURL(path.join(large, paths.decisions)).href);
  await expectAll(years.flatMap(([year, size]) => titlesOf(year, size)));
  await page.getByLabel('Outcome').selectOption('adopted');
  await expectAll(years.flatMap(([year, size]) => titlesOf(year, size).filter((_, at) => at % 3)));
});

it.each([
  ['one organization', () => [held('Town Board', 2024)], 'en'],
  ['several', () => [held('Town Board', 2024), meeting('Ny cykelsti ved Søndergade')], 'da'],
] as const)('has a decision on the first screen of a phone, with %s', async (_, records, locale) => {
  const site = emptyFolder();
  await publish(await storeWith(...records()), site, { locale, people: true, title: 'Hollowbrook Parish Council' });
  const page = await browser.newPage({ viewport: { width: 360, height: 640 } });
  await page.goto(pathToFileURL(path.join(site, paths.decisions)).href);
  await page.locator('#status:not(:empty)').waitFor();
  const { y = Infinity, height = 0 } = (await page.locator('#results li p').first().boundingBox()) ?? {};
  expect(y + height).toBeLessThan(640);
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(360);
});

it('searches only decisions, until the reader asks for everything', async () => {
  const site = emptyFolder();
  const items = [decided(1, 'Harbour dues'), decided(2, 'Harbour report', { decisions: [] })];
  await publish(await storeWith(meeting('June', { language: 'en', items })), site);
  await using host = await hostSite(site);
  const page = await browser.newPage();
  page.setDefaultTimeout(10_000);
  await page.goto(`${host.url}${paths.decisions}`);
  await page.getByLabel('Search the decisions').fill('harbour');
  await page.getByRole('button', { name: 'Search' }).click();
  await page.waitForURL(/search\.html/);
  await page.getByRole('status').getByText('1 result').waitFor();
  expect(await page.locator('#results a').allTextContents()).toEqual(['Harbour dues']);
  expect(await axeFindings(page)).toEqual([]);
  await page.getByLabel('Only decisions').uncheck();
  await page.getByRole('status').getByText('2 results').waitFor();
});

it('shows the latest decisions without JavaScript', async () => {
  const page = await browser.newPage({ javaScriptEnabled: false });
  await page.goto(url);
  expect(await page.locator('#results li').count()).toBe(50);
  expect(await page.getByText('The filters need JavaScript').isVisible()).toBe(true);
});

it.each([
  ['Adopted', 'settled', 'Town Board 2023 <i>2'],
  ['Outcome unclear', 'board', 'Town Board 2023 <i>3'],
])('searches with its filters: %s', async (label, word, title) => {
  await using host = await hostSite(out);
  const page = await browser.newPage();
  page.setDefaultTimeout(10_000);
  await page.goto(`${host.url}${paths.decisions}?year=2023`);
  await page.getByLabel('Search the decisions').fill(word);
  await page.getByLabel('Minutes from').selectOption({ label: 'Town Board' });
  await page.getByLabel('Outcome').selectOption({ label });
  const status = label === 'Adopted' ? '18 results' : '1 result';
  await page.getByRole('status').getByText(status).waitFor();
  await page.getByRole('button', { name: 'Search' }).click();
  await page.waitForURL(new RegExp(`search.html\\?q=${word}&body=.+&year=2023&outcome=`));
  await page.getByRole('status').getByText(status).waitFor();
  expect(await page.locator('#results a').allTextContents()).toContain(title);
});

it('has the organizations in the menu of a phone, links their names, and forwards an #item', async () => {
  const [store, joint] = [await storeWith(...region), emptyFolder()];
  await publish(store, joint, { locale: 'en' });
  const draft = meeting('draft', {
    items: [decided(1, 'Havn'), decided(2, 'Skole')],
    more: { approvalStatus: 'draft' },
  });
  const signed = meeting('signed', { items: draft.items, more: { approvalStatus: 'approved' } });
  for (const record of [draft, signed]) put(store, record);
  for (const record of region.slice(5, 7))
    put(store, { ...record, meeting: { ...record.meeting, organization: 'Lind Kommune' } });
  await publish(store, joint, { locale: 'en' });
  await using host = await hostSite(joint);
  await using tab = await openTab(browser, host.url, { viewport: { width: 375, height: 700 } });
  const { page } = tab;
  page.setDefaultTimeout(10_000);
  await page.getByRole('navigation', { name: 'Main menu' }).getByRole('link', { name: 'Organisations' }).click();
  await page.getByRole('heading', { name: 'Organisations' }).waitFor();
  expect([await axeFindings(page), await page.evaluate('document.documentElement.scrollWidth')]).toEqual([[], 375]);
  for (const file of [paths.organizations, paths.home, paths.decisions, paths.meeting(region[0]?.id ?? '')]) {
    await page.goto(host.url + file);
    expect(await axeFindings(page)).toEqual([]);
    await page.getByRole('main').getByRole('link', { name: elm, exact: true }).first().click();
    await page.waitForURL(host.url + paths.organization('elmby-kommune'));
  }

  await page.goto(`${host.url}${paths.meeting(draft.id)}#item-2`);
  await page.getByRole('link', { name: 'Go to the current version' }).click();
  await page.waitForURL(`${host.url}${paths.meeting(signed.id)}#item-2`);
  expect(await page.locator(':target h2').textContent()).toBe('2 Skole');
  await page.goto(`${host.url}${paths.organization('egeskov-kommune')}#content`, { waitUntil: 'commit' });
  await page.waitForURL(`${host.url}${paths.organization('lind-kommune')}#content`);
});
