// A page that lags behind an edit, in Chromium.
import path from 'node:path';
import { expect, it } from 'vitest';
import { openLocked } from '#catalogue/database.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { board, meeting } from '#tests/catalogue/club.ts';
import { keep } from '#tests/catalogue/invented.ts';
import { newFolder } from '#tests/upgrade/frozen-store.ts';
import { axeFindings, launchBrowser, openTab, startReview } from './browser.ts';

it('says that the lists lag behind an edit, and refreshes them by itself', async () => {
  const store = await openStore(newFolder(), { create: true });
  for (const month of [0, 1, 2, 3]) await keep(store, meeting(month, board));
  const server = await startReview(store.place);
  await using _running = { [Symbol.asyncDispose]: server.close };
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  const [notice, person] = [page.getByText('Updating lists'), page.getByRole('link', { name: 'Dan Quill' })];
  await page.getByRole('link', { name: 'People', exact: true }).click();
  await person.click();
  await notice.waitFor({ state: 'detached' });
  {
    // The update has to wait for this writer, as it would for a large archive.
    using _lock = openLocked(path.join(store.place, 'catalogue.sqlite'));
    await page.getByRole('button', { name: 'Not a person' }).click();
    await page.waitForURL('/people');
    await notice.waitFor();
    await person.waitFor();
    expect(await axeFindings(page, 'lagging')).toEqual([]);
    await page.getByRole('link', { name: 'Meetings', exact: true }).click();
    await page.getByText('4 documents').first().waitFor();
    await page.getByRole('link', { name: 'People', exact: true }).click();
    await person.waitFor();
    expect(await notice.isVisible()).toBe(true);
  }
  await person.waitFor({ state: 'detached' });
  await notice.waitFor({ state: 'detached' });
  expect(await page.getByRole('link', { name: 'Ada Finch' }).count()).toBe(1);
});
