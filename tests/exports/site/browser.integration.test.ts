// Reads a site of the sample minutes in Chromium.
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { sampleFiles } from '#apps/cli/samples.ts';
import { paths } from '#exports/site/paths.ts';
import { minutebook } from '#tests/apps/command.ts';
import { axeFindings, launchBrowser, openTab } from '#tests/apps/review/browser.ts';
import { decision, on, section } from '#tests/catalogue/invented.ts';
import { emptyFolder, removeFolders } from '../exporting.ts';
import { pdftotext } from '../pdf/reading.ts';
import { brokenLinks, decided, filesOf, meeting, publish, read, storeWith } from './publishing.ts';
import { hostSite, type WebHost } from './web-host.ts';

const out = emptyFolder();
let browser: Browser;
let host: WebHost;

beforeAll(async () => {
  const folder = emptyFolder();
  const [store, logo] = [path.join(folder, 'store'), path.join(folder, 'logo.svg')];
  fs.writeFileSync(
    logo,
    '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 2 1"><script>alert(1)</script><rect width="2" height="1"/></svg>',
  );
  expect((await minutebook(['import', ...(await sampleFiles()), '--store', store])).code).toBe(0);
  const { code, stdout, stderr } = await minutebook([
    'publish',
    '--store',
    store,
    '--out',
    out,
    '--unreviewed',
    '--people',
    '--logo',
    logo,
  ]);
  expect({ code, stdout, stderr }).toEqual({
    code: 0,
    stdout: expect.stringContaining('9 documents published'),
    stderr: expect.stringContaining('nobody has checked'),
  });
  [browser, host] = await Promise.all([launchBrowser(), hostSite(out)]);
});
afterAll(async () => {
  await browser?.close();
  await host?.[Symbol.asyncDispose]();
  removeFolders();
});

async function search(page: Page, url: string, query: string): Promise<string[]> {
  await page.goto(`${url}search.html?${query}`);
  await page.locator('#status', { hasText: /result/ }).waitFor();
  return page.locator('#results a').allTextContents();
}

describe.each([375, 1366])('at a width of %i pixels', (width) => {
  const viewport = { width, height: 768 };

  it('a citizen browses to a meeting, searches, and opens the PDF at the page of the item', async () => {
    await using tab = await openTab(browser, host.url, { viewport });
    const { page } = tab;
    expect((await page.locator('.logo').boundingBox())?.width).toBe(88);
    for (const name of ['Klithede Kommune', 'Kommunalbestyrelsen', '2024', '24. april 2024'])
      await page.getByRole('main').getByRole('link', { name, exact: true }).last().click();
    await page.getByRole('heading', { name: 'Kommunalbestyrelsen 24. april 2024' }).waitFor();
    await page.getByRole('link', { name: 'Søg', exact: true }).click();
    await page.getByLabel('Søg i referaterne').fill('vintertjenesten');
    await page.getByLabel('Referater fra').selectOption('klithede-kommune--kommunalbestyrelsen');
    await page.getByRole('link', { name: 'Udbud af vintertjeneste 2024-2025' }).click();
    const href = await page
      .locator(':target')
      .getByRole('link', { name: /^PDF, side/ })
      .getAttribute('href');
    const pdf = new URL(href ?? '', page.url());
    expect((await page.request.get(pdf.href)).headers()['content-type']).toBe('application/pdf');
    const number = pdf.hash.replace('#page=', '');
    expect(Number(number)).toBeGreaterThan(2);
    const text = pdftotext(path.join(out, 'meetings', path.basename(pdf.pathname)), '-f', number, '-l', number);
    expect(text).toMatch(/212\W+Udbud af vintertjeneste/);
  });

  it('no view has a serious axe finding or scrolls sideways', async () => {
    await using tab = await openTab(browser, host.url, { viewport });
    const { page } = tab;
    const largest = (pattern: string) =>
      filesOf(out, pattern).sort((one, other) => read(out, other).length - read(out, one).length);
    const views = [
      'bodies/*/index.html',
      'bodies/*/2*',
      'bodies/*/matters.html',
      'years/*',
      'matters/*',
      'people/*',
    ].map((pattern) => largest(pattern)[0]);
    for (const view of [
      'index.html',
      'downloads.html',
      'decisions.html',
      'people.html',
      ...views,
      ...largest('meetings/*.html').slice(0, 3),
      'search.html?q=tilskud',
    ]) {
      await page.goto(host.url + view);
      if (view?.includes('?')) await page.locator('#results li').first().waitFor();
      expect(await axeFindings(page), view).toEqual([]);
      expect(await page.evaluate('document.documentElement.scrollWidth'), view).toBeLessThanOrEqual(width);
    }
  });
});

it('has no broken link', () => {
  expect(brokenLinks(out)).toEqual([]);
});

it('can be browsed from disk without JavaScript', async () => {
  const context = await browser.newContext({ javaScriptEnabled: false });
  const page = await context.newPage();
  await page.goto(pathToFileURL(path.join(out, 'search.html')).href);
  for (const name of ['Kommunalbestyrelsen', /Egede Roklub/]) await page.getByRole('link', { name }).click();
  expect(await page.locator(':target .decision').textContent()).toContain('Indstillingen blev godkendt.');
  // The style sheet hides it.
  expect((await page.locator('.skip').boundingBox())?.y).toBeLessThan(0);
  await context.close();
});

it('searches all languages and shards, with filters, and shows markup as text', async () => {
  const markup = '<img src=x onerror=alert(1)><mark>Zebra</mark> &amp;';
  const filler = { sections: [section('Parti C stemte for. '.repeat(15_000))] };
  const records = [
    meeting('svensk', { language: 'sv', date: '2020-01-01', items: [decided(1, 'Nya förskolorna')] }),
    meeting('english', { language: 'en', date: '2021-01-01', items: [decided(1, 'Council policies')] }),
    meeting('a', { date: '2022-01-01', items: [decided(1, 'Lokalplaner i nord'), decided(2, 'Fyld', filler)] }),
    meeting('b', {
      date: '2023-01-01',
      items: [decided(1, 'Lokalplanen i syd', { decisions: [] }), decided(2, 'Fyld', filler)],
    }),
    meeting('markup', { items: [decided(1, markup)] }),
  ];
  const site = emptyFolder();
  await publish(await storeWith(...records), site, { locale: 'da' });
  expect(JSON.parse(read(site, paths.shardList)).da.length).toBeGreaterThan(1);
  await using other = await hostSite(site);
  await using tab = await openTab(browser, other.url);
  const found = async (query: string) => (await search(tab.page, other.url, query)).sort();
  expect(await found('q=förskola')).toEqual(['Nya förskolorna']);
  expect(await found('q=policy')).toEqual(['Council policies']);
  expect(await found('q=council')).toEqual(['Council policies']);
  expect(await found('q=lokalplanerne')).toEqual(['Lokalplanen i syd', 'Lokalplaner i nord']);
  expect(await found('q=lokalpl+syd')).toEqual(['Lokalplanen i syd']);
  expect(await found('q=lokalplan&year=2023')).toEqual(['Lokalplanen i syd']);
  expect(await found('q=lokalplan&outcome=adopted')).toEqual(['Lokalplaner i nord']);
  expect(await found('year=2020')).toEqual(['Nya förskolorna']);
  expect(await found('q=partiløs')).toEqual([]);
  expect(await found('year=2024')).toEqual([markup]);
  expect(await tab.page.locator('#results p[lang]').textContent()).toContain(markup);
  expect(await tab.page.locator('#results :is(img, mark)').count()).toBe(0);
});

it('states no doubtful outcome, and prints a title that is a paragraph once', async () => {
  const paragraph = `Fra Amtet forelaa ${'en lang Skrivelse om Vejen til Stranden og '.repeat(4)}Sagen sendtes til Sognefogden.`;
  const postponed = (number: number, title: string, text: string, confidence: number) =>
    decided(number, title, {
      evidence: on(1, 0, title.length),
      sections: [],
      decisions: [decision(number, text, { outcome: 'postponed', confidence })],
    });
  const items = [
    postponed(1, paragraph, paragraph, 0.18),
    postponed(2, 'Broen', 'Sagen venter.', 0.5),
    postponed(3, 'Skolen maa vente', 'Skolen maa vente.', 1),
  ];
  const [record, site] = [meeting('old', { items }), emptyFolder()];
  await publish(await storeWith(record), site, { locale: 'da' });
  await using other = await hostSite(site);
  await using tab = await openTab(browser, other.url + paths.meeting(record.id));
  const [first, second, third] = await tab.page.locator('section.item').allTextContents();
  expect(await tab.page.locator('#item-1 h2').textContent()).toMatch(/^1 Fra Amtet forelaa .{30,60} …$/);
  expect(first?.split(paragraph)).toHaveLength(2);
  expect([first, second, third].map((text) => text?.includes('Udsat'))).toEqual([false, true, true]);
  expect(third?.split('Skolen')).toHaveLength(2);
  expect(await axeFindings(tab.page)).toEqual([]);
  expect((await search(tab.page, other.url, 'outcome=postponed')).sort()).toEqual(['Broen', 'Skolen maa vente']);
  expect(await search(tab.page, other.url, 'q=sognefogden')).toEqual([expect.stringMatching(/…$/)]);
  expect(read(site, 'downloads/2024-decisions.csv').match(/postponed/g)).toHaveLength(2);
  expect(JSON.parse(read(site, paths.meeting(record.id, 'json'))).items).toEqual(items);
});
