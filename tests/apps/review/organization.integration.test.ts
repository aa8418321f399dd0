// In Chromium, with the keyboard alone: selecting bodies and merging them.
import fs from 'node:fs/promises';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { scratchFolder } from '#tests/scratch.ts';
import { minutebook } from '../command.ts';
import { axeFindings, launchBrowser, openTab, startReview } from './browser.ts';
import { typeAt } from './document/driver.ts';

async function served() {
  const folder = await fs.mkdtemp(path.join(scratchFolder(), 'bodies-'));
  const names = ['Harbour Board', 'Port Commission', 'Harbour Board', 'Library Board', 'Quay Committee'];
  const files = await Array.fromAsync(names, async (body, at) => {
    const file = path.join(folder, `${at}.txt`);
    const lines = [
      'Town of Elm',
      `${body} Minutes`,
      `March ${at + 11}, 2024`,
      '1. Weir',
      'Resolved to repair the weir.',
    ];
    await fs.writeFile(file, lines.join('\n\n'));
    return file;
  });
  const store = path.join(folder, 'store');
  expect(await minutebook(['import', ...files, '--store', store, '--jobs', '1'])).toMatchObject({ code: 0 });
  const server = await startReview(store);
  onTestFinished(() => server.close());
  const bodies = async () => JSON.parse((await minutebook(['bodies', '--store', store, '--json'])).stdout).bodies;
  return { url: server.url, bodies };
}

it.each([
  {
    locale: 'en-GB',
    ...{ tab: 'Manage', step: 'Name', select: 'Select', merge: 'Merge selected', separate: 'Separate' },
    ...{ tooFew: 'at least two', merged: '3 bodies are merged', name: 'Name of', confirm: 'Confirm' },
  },
  {
    locale: 'da-DK',
    ...{ tab: 'Administrér', step: 'Navngiv', select: 'Vælg', merge: 'Læg de valgte sammen', separate: 'Adskil' },
    ...{ tooFew: 'mindst to', merged: '3 organer er lagt sammen', name: 'Navn på', confirm: 'Bekræft' },
  },
])('merges the selected bodies in $locale', async ({ locale, ...t }) => {
  const { url, bodies } = await served();
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, url, { locale });
  const { page } = tab;
  page.setDefaultTimeout(30_000);
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const form = page.locator('main form');
  const select = (body: string) => typeAt(form.getByRole('checkbox', { name: `${t.select} ${body}` }), ' ');

  await typeAt(page.getByRole('link', { name: t.tab, exact: true }));
  await typeAt(page.locator('.section-nav').getByRole('link', { name: t.step }));
  await select('Harbour Board');
  await typeAt(button(t.merge));
  await form.getByText(t.tooFew).waitFor();
  await select('Library Board');
  await page.keyboard.press('Enter');
  await typeAt(button(`${t.separate} Harbour Board`));
  for (const body of ['Harbour Board', 'Port Commission', 'Quay Committee']) await select(body);
  await typeAt(button(t.merge));
  await form.getByText(t.merged).waitFor();
  expect(await form.getByRole('checkbox').count()).toBe(2);
  await typeAt(form.getByLabel(`${t.name} Harbour Board`), 'Harbour Trustees');
  expect(await axeFindings(page, `merge-bodies-${locale}`)).toEqual([]);
  await typeAt(button(t.confirm));
  await page.getByText('Town of Elm · Harbour Trustees, Library Board').waitFor();
  expect(await bodies()).toMatchObject([
    { id: 'town-of-elm/harbour-board', name: 'Harbour Trustees', meetings: 4 },
    { name: 'Library Board', meetings: 1 },
  ]);
});
