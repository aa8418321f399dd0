// The journey from an upload to a published website, in Chromium and without a terminal.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { unzipSync } from 'fflate';
import type { Locator } from 'playwright-core';
import { afterAll, expect, it } from 'vitest';
import { appHeader } from '#apps/server/auth/app-header.ts';
import { hostSite } from '#tests/exports/site/web-host.ts';
import { axeFindings, goTo, openTab } from './browser.ts';
import { correct, pagesShown, selectText } from './document/driver.ts';
import { textPdf } from './document/pdfs.ts';
import { startSession } from './document/session.ts';

const { browser, page } = await startSession();
const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-'));
afterAll(() => fs.rmSync(folder, { recursive: true }));

const minutes = (year: number, ...lines: string[]) => [
  '!Larkmere Rowing Club',
  '!Minutes of the Board Meeting',
  `Date: 14 May ${year}`,
  'Present: Alma Quill, Bruno Marlow, Cora Tennant',
  '',
  '!1. Approval of the agenda',
  'The board approved the agenda.',
  '',
  ...lines,
];
const files = {
  'board-2024.pdf': minutes(
    2024,
    '!2. Repair of the jetty',
    'Dexter Oakes fell on the planks.',
    'The board resolved to repair the jetty.',
    '',
    '!3. Salary of the boatman',
    'This item was taken in closed session.',
    'The board resolved to raise the salary to 900 pounds.',
  ),
  'board-2023.pdf': minutes(2023, '!2. Summer regatta', 'The board resolved to hold the regatta in July.'),
  'board-2022.pdf': minutes(2022, '!2. Noise', 'A neighbour complained from f.ashby@example.org about the trumpet.'),
  'board-2021.pdf': ['!Confidential minutes', ...minutes(2021, '!2. Lawsuit', 'The board resolved to settle.')],
};
const secrets = /Oakes|boatman|900 pounds|ashby|trumpet|Lawsuit/i;

const button = (name: string | RegExp) => page.getByRole('button', { name });
const row = (name: string) => page.locator('.publish-list li', { hasText: name });
const site = page.getByRole('form', { name: 'Build the website' });
const data = page.getByRole('form', { name: 'Download data' });
const openPublish = () => goTo(page, 'Manage', 'Publish');

/** Checks accessibility. */
async function look(name: string) {
  expect(await axeFindings(page, name)).toEqual([]);
}

const uploadsOf = (texts: Record<string, string[]>) =>
  Array.fromAsync(Object.entries(texts), async ([name, lines]) => ({
    name,
    mimeType: 'application/pdf',
    buffer: Buffer.from(await textPdf([lines])),
  }));

async function download(form: Locator) {
  const [saved] = await Promise.all([page.waitForEvent('download'), form.getByText('Download ZIP').click()]);
  const entries = Object.entries(unzipSync(fs.readFileSync(await saved.path())));
  const texts = entries.filter(([name]) => /\.(?:html|json|csv)$/.test(name));
  return { entries, text: texts.map(([, bytes]) => Buffer.from(bytes)).join('\n') };
}

async function confirm(action: string, result: string) {
  await button(`${action}…`).click();
  await look(action);
  await page.getByRole('dialog').getByRole('button', { name: action }).click();
  await page.getByText(result).waitFor();
}

it('publishes nothing that was only uploaded or reviewed', async () => {
  await page
    .locator('input[type=file]')
    .first()
    .setInputFiles(await uploadsOf(files));
  await openPublish();
  await button('Not approved 3').waitFor();
  await row('board-2024').getByRole('link').click();
  await pagesShown(page);
  await selectText(page, 'Dexter Oakes');
  await correct(page, 'Shift+Z');
  await correct(page, 'r');
  await openPublish();
  await button('Build the website').click();
  await site.getByText('No website was built').waitFor();
});

it('says what is withheld and why, and previews the public PDF', async () => {
  await button('Withheld 1').click();
  expect(await row('board-2021').textContent()).toMatch(/whole document is marked as closed.*Confidential/);
  await look('withheld');
  await button('Not approved 3').click();
  await row('board-2024').getByText('2 of 3 items · 1 passage is masked').waitFor();
  expect(await row('board-2024').textContent()).toMatch(/Salary of the boatman: .*closed session/);
  await look('waiting');
  await row('board-2024').getByRole('button', { name: 'Public PDF' }).click();
  await page.locator('.publish-pdf canvas').waitFor();
  await look('preview');
  await button('Close').click();
});

it('clears many documents at once, but not one with an undecided e-mail address', async () => {
  await row('board-2022').getByText('Will be skipped').waitFor();
  await button('Select all').click();
  await confirm('Approve 3 documents for publication', 'You have approved 2 of 3 documents');
  expect(await page.locator('dialog .notice').textContent()).toMatch(/board-2022.pdf: Skipped/);
  await look('cleared');
  await button('Done').click();
  await button('Will be public 2').click();
});

it('builds a website that can be previewed, downloaded and hosted', async () => {
  await site.getByLabel('Title').fill('Larkmere minutes');
  await site.getByText('Links, logo').click();
  await site.getByLabel('Privacy policy').fill('our policy');
  await button('Build the website').click();
  await site.getByRole('alert').getByText('privacy link must be').waitFor();
  await site.getByLabel('Privacy policy').fill('https://example.org/privacy');
  await site.getByLabel('Contact').fill('archive@example.org');
  const logo = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 2 2"><circle cx="1" cy="1" r="1"/></svg>';
  await site.getByLabel('Logo').setInputFiles({ name: 'a.svg', mimeType: 'image/svg+xml', buffer: Buffer.from(logo) });
  await button('Remove the logo').waitFor();
  await look('settings');
  await button('Build the website').click();
  await site.getByText('The website has 2 documents. Left out: 1 not approved, 1 closed.').waitFor();
  await page.reload();
  expect(await site.getByLabel('Title').inputValue()).toBe('Larkmere minutes');
  await row('board-2023').waitFor();
  await look('built');

  const [preview] = await Promise.all([
    page.context().waitForEvent('page'),
    site.getByText('Preview the website').click(),
  ]);
  await preview.getByRole('link', { name: 'Search', exact: true }).click();
  await preview.getByRole('searchbox').fill('regatta');
  await preview.locator('#results').getByText('Summer regatta').first().waitFor();
  await preview.close();

  const { entries, text } = await download(site);
  expect(text).not.toMatch(secrets);
  expect(entries.filter(([name]) => name.endsWith('.pdf'))).toHaveLength(2);
  for (const [name, bytes] of entries) {
    fs.mkdirSync(path.dirname(path.join(folder, 'host', name)), { recursive: true });
    fs.writeFileSync(path.join(folder, 'host', name), bytes);
  }
  await using host = await hostSite(path.join(folder, 'host'));
  await using visitor = await openTab(browser, host.url);
  expect(await visitor.page.locator('.brand:has(.logo)').textContent()).toBe('Larkmere minutes');
  expect(await visitor.page.getByRole('link', { name: 'Contact' }).getAttribute('href')).toBe(
    'mailto:archive@example.org',
  );
  await visitor.page.locator('li', { hasText: '14 May 2024' }).getByRole('link').first().click();
  await visitor.page.getByRole('heading', { name: 'Repair of the jetty' }).waitFor();
});

it('exports the cleared documents, and everything only on request', async () => {
  await data.getByLabel('Format').selectOption('csv');
  await button('Prepare the download').click();
  await data.getByText('The download has 2 documents.').waitFor();
  const { text } = await download(data);
  expect(text).toContain('Summer regatta');
  expect(text).not.toMatch(secrets);
  await data.getByLabel('Format').selectOption('json');
  await button('Prepare the download').click();
  await data.getByText('Download ZIP (json)').waitFor();
  await look('dataset');
  const dataset = await download(data);
  expect(dataset.entries.filter(([name]) => /^(?:datapackage|meetings\/.+)\.json$/.test(name))).toHaveLength(3);
  expect(dataset.text).not.toMatch(secrets);
  await data.getByLabel('Format').selectOption('csv');
  await data.getByLabel('For internal use').check();
  await button('Prepare the download').click();
  await data.getByText(/has 4 documents.*do not publish it/).waitFor();
  expect((await download(data)).text).toContain('boatman');
});

it('withdraws a document, and asks for a new build', async () => {
  await row('board-2023').getByRole('checkbox').check();
  await confirm('Withdraw 1 document', 'You have withdrawn 1 of 1 document.');
  await button('Done').click();
  await site.getByText('Documents have changed').waitFor();
  await button('Build the website').click();
  await site.getByText('The website has 1 document.').waitFor();
  expect((await download(site)).text).not.toContain('regatta');
  await button('Dansk').click();
  await look('danish');
});

it('skips a document with a possible match of a masked name or a sensitive matter, until it is decided', async () => {
  await button('English').click();
  const more = {
    'board-2020.pdf': minutes(2020, '!2. Boathouse', 'A letter from Cornelia Burnett was read.'),
    'board-2019.pdf': minutes(2019, '!2. Fees', 'Edith Pryor is in arrears with her fee.'),
  };
  await page.goto(new URL('/manage', page.url()).href);
  await page
    .locator('input[type=file]')
    .first()
    .setInputFiles(await uploadsOf(more));
  await openPublish();
  await button('Not approved 4').click();
  await page.evaluate(
    async (header) =>
      (
        await fetch('/v1/masks', {
          method: 'POST',
          headers: { [header]: '1', 'content-type': 'application/json' },
          body: JSON.stringify({ quote: 'Cornelia Barnett' }),
        })
      ).ok,
    appHeader,
  );
  await row('board-2020').getByText('a name that you have masked: Cornelia Burnett').waitFor();
  for (const name of ['board-2020', 'board-2019']) await row(name).getByRole('checkbox').check();
  await confirm('Approve 2 documents for publication', 'You have approved 0 of 2 documents');
  const notices = await page.locator('dialog .notice').allTextContents();
  expect(notices.join()).toMatch(/2020.pdf: Skipped. It may have a masked name.*2019.pdf: Skipped. It names a person/);

  await page.getByRole('dialog').getByRole('link', { name: '14 May 2019 · board-2019.pdf' }).click();
  await pagesShown(page);
  await page.locator('.fact', { hasText: 'arrears: “arrears”' }).click();
  await look('sensitive');
  await correct(page, 'y');
  await page.keyboard.press('w');
  await page.getByRole('dialog').getByText(/█{20}/).waitFor();
  expect(await page.getByRole('dialog').textContent()).not.toMatch(/Pryor|arrears/);
  await page.getByRole('dialog').getByRole('button', { name: 'Pages' }).click();
  await page.locator('.publish-pdf canvas').waitFor();
  await look('public-pages');
  await button('Close').click();
  await openPublish();
  await row('board-2019').getByRole('checkbox').check();
  await confirm('Approve 1 document for publication', 'You have approved 1 of 1 document');
});

it('says that the website leaves out a typed name with masked words', async () => {
  await button('Done').click();
  const name = 'Cornelia Barnett Committee';
  const isRenamed = await page.evaluate(
    async ([header = '', name]) => {
      const edit = { action: 'rename', targets: ['Board'], name };
      const headers = { [header]: '1', 'content-type': 'application/json' };
      return (await fetch('/v1/links/body', { method: 'POST', headers, body: JSON.stringify(edit) })).ok;
    },
    [appHeader, name],
  );
  expect(isRenamed).toBe(true);
  await button('Build the website').click();
  await site.getByText(`because they may have masked words: ${name}`).waitFor();
  await look('typed-name');
  expect((await download(site)).text).not.toContain(name);
});
