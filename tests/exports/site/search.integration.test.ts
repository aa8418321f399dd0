// Compares the site's search in Chromium with the catalogue's.
import fs from 'node:fs';
import path from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { search } from '#catalogue/search/search.ts';
import { axeFindings, launchBrowser, openTab, type Tab } from '#tests/apps/review/browser.ts';
import { reading, updated } from '#tests/catalogue/archive.ts';
import { decision, item, person, section, storeOf } from '#tests/catalogue/invented.ts';
import { emptyFolder, removeFolders } from '../exporting.ts';
import { filesOf, meeting, publish, storeWith } from './publishing.ts';
import { hostSite, type WebHost } from './web-host.ts';

/** A language, a text, the queries that find it, and those that do not. */
const cases: [string, string, string[], string[]][] = [
  ['da', 'Der gives 1.250.000,00 kr. til Århus', ['1250000', '1.250.000 kr.', '1 250 000', 'Aarhus'], ['250.000']],
  ['da', 'Sag 05.04.00-P20-3-23 om Soenderbaek', ['05.04.00', 'P20-3', 'Sønderbæk', '05.04.00-P2*'], ['05.04.01']],
  ['da', 'Separatkloakering af Strandvejen', ['kloak', 'kloakeringen', 'vej', 'kloak -vej'], ['kloak -strandvej']],
  [
    'da',
    'Transporten koster 75 000',
    ['75.000', 'sport OR transport', '"transporten koster"'],
    ['sport', '"transport"'],
  ],
  ['de', 'Die Erikenbrücke in der Müllerstraße', ['Bruecke', 'Muellerstrasse', 'Straßen'], ['Brüder']],
  ['en', 'The policies cost £48,200 (25/01234/LBC)', ['£48,200', '48200', '25/01234', 'policy', 'polici*'], ['482']],
  ['da', 'Cykler ved centret', ['cykel', 'center', 'cy\u00ADkler'], ['cykel -center']],
  ['de', 'Die Bürger*innen', ['Bürger*innen', 'Bürger:innen', 'Bürgerinnen'], ['Bürger*haus']],
  ['en', 'An e-mail on wifi from the R.D.C. office', ['email', 'Wi-Fi', 'RDC', 'R. D. C.', 'oﬃce'], ['ofﬁce -email']],
  ['en', 'A solarpowered bus', ['solar', 'powered', 'solar-powered', '"solar-powered bus"', 'buses'], ['lunar']],
  ['es', 'Subvención de 3.400,50 € al niño', ['subvencion', '3.400,50€', 'niños'], ['3.401']],
  ['fi', 'Uimahallin peruskorjaukseen 62 000 euroa', ['halli', '62000', 'uimahalli'], ['koulu']],
  [
    'fr',
    'Le cœur de l’école d’Orvain : 9\u202f800 €',
    ['école', "l'ecole", 'Orvain', 'coeur', '9 800 €'],
    ["l'Orvain"],
  ],
  ['nl', 'Het fietspad bij de rioolvervanging in ’s-Gravendam', ['pad', 'vervanging', 'Gravendam'], ['brug']],
  ['no', 'Ny svømmehall på Blåfjell', ['hall', 'Blaafjell', 'svoemmehall'], ['Grønnfjell']],
  ['pt', 'Aprovação das obras, R$ 7.300,00', ['aprovacao', 'obras', 'R$ 7.300,00'], ['7.301']],
  ['sv', 'Gatubelysningen i Västerö, dnr KS 2024/117', ['belysning', 'Vaesteroe', '2024/117'], ['2024/11']],
];

const records = [...Map.groupBy(cases, ([language]) => language)].map(([language, own]) =>
  meeting(language, {
    language,
    body: `Body ${language}`,
    attendance: [person(1, language === 'de' ? 'Jörg Weißhaupt' : 'Anna Holm')],
    items: own.map((one, index) => item(index + 1, `Case ${cases.indexOf(one)}`, { sections: [section(one[1])] })),
  }),
);
const amounts = [{ value: 4100, currency: 'DKK', verbatim: '4.100 kr.' }];
const operative = [{ text: 'at taget tækkes', evidence: [] }];
records.push(
  meeting('roof', {
    items: [item(1, 'Roof', { caseNumber: 'EMN-2025-004', decisions: [decision(1, 'Ja.', { operative, amounts })] })],
  }),
);

const out = emptyFolder();
let browser: Browser;
let host: WebHost;
let tab: Tab;
let catalogue: string;

beforeAll(async () => {
  await publish(await storeWith(...records), out, { locale: 'en' });
  catalogue = (await updated(await storeOf(...records), path.join(emptyFolder(), 'catalogue.sqlite'))).file;
  [browser, host] = await Promise.all([launchBrowser(), hostSite(out)]);
  tab = await openTab(browser, `${host.url}search.html`);
});
afterAll(async () => {
  await tab?.[Symbol.asyncDispose]();
  await browser?.close();
  await host?.[Symbol.asyncDispose]();
  removeFolders();
});

async function found(page: Page, query: string): Promise<string[]> {
  await page.evaluate(
    `q.value = ${JSON.stringify(query)}; document.getElementById('status').textContent = ''; q.form.requestSubmit()`,
  );
  await page.locator('#status', { hasText: /result|failed/ }).waitFor();
  return page.locator('#results a').allTextContents();
}

it.each(cases)('finds in %s "%s" what the catalogue finds', async (_, text, wanted, others) => {
  const title = `Case ${cases.findIndex((one) => one[1] === text)}`;
  for (const query of [...wanted, ...others]) {
    const { hits } = reading(catalogue, (db) => search(db, query, {}, 50));
    const isInCatalogue = hits.some((hit) => hit.title.text === title);
    const isOnSite = (await found(tab.page, query)).includes(title);
    expect.soft([isInCatalogue, isOnSite], query).toEqual([wanted.includes(query), wanted.includes(query)]);
  }
});

it('finds attendees, operative text and parts of case numbers', async () => {
  expect(await found(tab.page, 'Joerg Weisshaupt')).toEqual([expect.stringMatching(/, 4 March 2024$/)]);
  expect(await found(tab.page, 'taekkes')).toEqual(['Roof']);
  expect(await found(tab.page, '2025-004')).toEqual(['Roof']);
});

it('shows the text as printed, with the matches marked', async () => {
  await found(tab.page, 'Aarhus 1250000');
  expect(await tab.page.locator('#results p').textContent()).toBe('Der gives 1.250.000,00 kr. til Århus');
  expect(await tab.page.locator('#results mark').allTextContents()).toEqual(['1.250.000', 'Århus']);
  await found(tab.page, 'email');
  expect(await tab.page.locator('#results mark').allTextContents()).toEqual(['e', 'mail']);
});

it('follows few results with the nearest, as the catalogue does', async () => {
  const nearest = tab.page.locator('#partial li');
  for (const [query, expected] of [
    [
      'Hvornår kom der kloak på Strandvejen ved Århus?',
      ['Case 2 Lacks: kom, Århus', 'Case 0 Lacks: kom, kloak, Strandvejen'],
    ],
    ['kloak Strandvejen Århus -gives', ['Case 2 Lacks: Århus']],
    ['Hans kloak', ['Case 2 Lacks: Hans']],
    ['"til Århus" kloak', ['Case 0 Lacks: kloak']],
    ['Où est l’école d’Orvain ?', ['Case 12 Lacks only minor words']],
  ] as const) {
    expect(await found(tab.page, query)).toEqual([]);
    const titles = await nearest.locator('a').allTextContents();
    const lacks = await nearest.locator('.result-missing').allTextContents();
    expect(titles.map((title, at) => `${title} ${lacks[at]}`)).toEqual(expected);
    const { partial } = reading(catalogue, (db) => search(db, query, {}, 10));
    expect(partial?.map(({ title }) => title.text)).toEqual(titles);
  }
  expect(await tab.page.locator('#status').textContent()).toBe('No result has all the words.');
  expect(await axeFindings(tab.page, 'site-nearest')).toEqual([]);
  expect(await found(tab.page, 'kloak Strandvejen')).toEqual(['Case 2']);
  expect(await tab.page.locator('#nearest').isVisible()).toBe(false);
});

it.each(['"', '€', '-kloak', 'OR', '*'])('has no results for %s', async (query) => {
  await found(tab.page, query);
  expect(await tab.page.locator('#status').textContent()).toMatch(/^No results/);
});

describe('an index file', () => {
  const damages = {
    missing: (file: string) => fs.rmSync(file),
    'cut off': (file: string) => fs.truncateSync(file, 40),
    'an error page': (file: string) => fs.writeFileSync(file, '<html>Not found</html>'),
  };
  it.each<[string, keyof typeof damages]>([
    ['no-*/index/*', 'missing'],
    ['no-*/filter/*', 'an error page'],
    ['no-*/fragment/*', 'cut off'],
    ['stemmer-no.js', 'missing'],
  ])('%s that is %s is an error, until it is back', async (pattern, damage) => {
    const files = filesOf(out, `search/${pattern}`).map((file) => path.join(out, file));
    const originals = new Map(files.map((file) => [file, fs.readFileSync(file)]));
    files.forEach(damages[damage]);
    await using own = await openTab(browser, `${host.url}search.html?year=2024&q=Blaafjell`);
    const status = await own.page.locator('#status', { hasText: /result|failed/ }).textContent();
    for (const [file, bytes] of originals) fs.writeFileSync(file, bytes);
    expect(status).toMatch(/^Search failed/);
    expect(await own.page.locator('#fallback').isVisible()).toBe(true);
    expect(await found(own.page, 'Blaafjell')).toHaveLength(1);
  });
});

it('shows the amounts of a result', async () => {
  await found(tab.page, 'tækkes');
  expect(await tab.page.locator('.result-facts').textContent()).toBe('Amounts mentioned: 4,100 DKK');
});
