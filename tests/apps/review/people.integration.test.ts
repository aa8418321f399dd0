// Sorting the list of people in Chromium.
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { openStore } from '../../../pipeline/store/objects/address.ts';
import { testFolder } from '../../catalogue/archive.ts';
import { type Listed, meeting, months } from '../../catalogue/club.ts';
import { keep } from '../../catalogue/invented.ts';
import { axeFindings, launchBrowser, openTab, startReview } from './browser.ts';

it('sorts people by office, term and attendance, and keeps the order in the address', async () => {
  const folder = path.join(testFolder(), 'store');
  const store = await openStore(folder, { create: true });
  const chair: Listed = ['Eve Marsh', { role: 'chair', title: 'Chair' }];
  const later: Listed[] = [chair, ['Cora Reed', { title: 'Treasurer' }], 'Ada Finch'];
  for (const record of [
    meeting(0, [chair, 'Cora Reed', 'Ada Finch', ['Dan Quill', { status: 'excused' }]]),
    ...months(1, 3, [...later, 'Dan Quill']),
  ])
    await keep(store, record);
  const server = await startReview(folder);
  onTestFinished(() => server.close());
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  const sort = (column: string) => page.getByRole('button', { name: column }).click();
  const leads = (...cells: string[]) =>
    expect
      .poll(() => page.locator('tbody tr:first-child td').allInnerTexts(), { timeout: 30_000 })
      .toEqual(expect.arrayContaining(cells));

  await page.getByRole('link', { name: 'People' }).click();
  await leads('Ada Finch', '4');
  expect(await page.getByRole('columnheader', { name: 'Meetings' }).getAttribute('aria-sort')).toBe('descending');
  await sort('Office');
  await leads('Eve Marsh', 'Chair', '10 Jan 2020 – 10 Apr 2020', '100%');
  expect(await axeFindings(page, 'people-by-office')).toEqual([]);
  await sort('Attendance');
  await leads('Dan Quill', '75%');
  await sort('Term');
  await leads('Eve Marsh');
  await sort('Term');
  await page.reload();
  await leads('Cora Reed', 'Treasurer');
  expect(await page.getByRole('columnheader', { name: 'Term' }).getAttribute('aria-sort')).toBe('descending');
});
