// Measures and defeats on the page Decisions, in Chromium.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { cliFor, newFolder } from '#tests/upgrade/frozen-store.ts';
import { axeFindings, launchBrowser, openTab, startReview } from './browser.ts';
import { textPdf } from './document/pdfs.ts';

const carts = [
  '!1. Ordinance No. 2023-09 Golf carts on local streets',
  'Ferris moved to pass Ordinance No. 2023-09. Seconded by Tarrant. Motion carried.',
];
const meetings = {
  8: [carts, ['!2. Fence', 'Tarrant moved to buy a new fence. Seconded by Ferris. Motion failed.']],
  22: [
    carts,
    ['!2. Harbour dues', 'Ferris moved to adopt Resolution No. 2023-14. Seconded by Quill. Motion carried.'],
    ['!3. Variance for 4 Mill Lane', 'Quill moved to deny the variance. Seconded by Ferris. Motion carried.'],
  ],
};

it('filters by measure, tells defeats apart, and counts an earlier passage as business', async () => {
  const [folder, { store, json }] = [newFolder(), cliFor(newFolder())];
  for (const [day, items] of Object.entries(meetings)) {
    const heading = ['!City of Alder Falls', `!Minutes of the City Council meeting held on May ${day}, 2023`];
    const lines = [heading, ['Present: Maud Ferris, Owen Tarrant, Ada Quill'], ...items].flatMap((own) => [...own, '']);
    fs.writeFileSync(path.join(folder, `${day}.pdf`), await textPdf([lines]));
  }
  await json('import', folder);
  const server = await startReview(store);
  await using _running = { [Symbol.asyncDispose]: server.close };
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  page.setDefaultTimeout(20_000);
  const rows = page.locator('.decision-row');
  const lists = (...texts: RegExp[]) =>
    expect
      .poll(() => rows.allTextContents(), { timeout: 20_000 })
      .toEqual(texts.map((text) => expect.stringMatching(text)));
  await page.goto('/decisions');
  await lists(/Golf carts/, /Measure: Resolution 2023-14/, /Variance.*Decided to refuse/, /Fence.*Motion failed/);
  expect(await axeFindings(page, 'decisions-measures')).toEqual([]);

  await page.getByRole('button', { name: /^Ordinances and bylaws/ }).click();
  await lists(/Measure: Ordinance 2023-09.*Earlier readings: 8 May 2023/);
  await page.getByLabel('Number').fill('2023-14');
  await lists(/Harbour dues/);
  await page.getByLabel('Number').fill('2023-09');
  await lists(/Golf carts/);
  await page.getByText('Show them too').click();
  await rows.filter({ hasText: 'Step' }).getByRole('link').first().click();
  const action = page.getByRole('button', { name: 'Count as business' });
  await action.waitFor();
  expect(await axeFindings(page, 'decisions-step')).toEqual([]);
  await action.click();
  await action.waitFor({ state: 'detached' });
  await page.goto('/decisions?measure=ordinance');
  await lists(/Golf carts/, /Golf carts/);
});
