// The list of people and a person's timeline in Chromium.
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { openStore } from '#pipeline/store/objects/address.ts';
import { testFolder } from '#tests/catalogue/archive.ts';
import { board, type Listed, meeting, months, strangers, surnames } from '#tests/catalogue/club.ts';
import { item, keep, vote } from '#tests/catalogue/invented.ts';
import { axeFindings, launchBrowser, openTab, startReview } from './browser.ts';

it('sorts people by office, term and attendance, and keeps the order in the address', async () => {
  const folder = path.join(testFolder(), 'store');
  const store = await openStore(folder, { create: true });
  const chair: Listed = ['Eve Marsh', { role: 'chair', title: 'Chair' }];
  const later: Listed[] = [chair, ['Cora Reed', { title: 'Treasurer' }], 'Ada Finch'];
  for (const record of [
    meeting(0, [chair, 'Cora Reed', 'Ada Finch', ['Dan Quill', { status: 'excused' }]]),
    ...months(1, 2, [...later, 'Dan Quill']),
    meeting(3, [...later, 'Dan Quill'], {
      items: ['Ada Finch', null, null].map((mover, at) =>
        item(at + 1, 'Pier', { votes: [vote(at + 1, [], { result: 'pass', mover })] }),
      ),
    }),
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
  await page.getByRole('row', { name: 'Ada Finch' }).getByTitle('Mover unknown for 2').waitFor();
  await page.getByText('The count of motions may be too low').waitFor();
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

it('lists a member of two bodies once, and shows both on a timeline that the keyboard can use', async () => {
  const folder = path.join(testFolder(), 'store');
  const store = await openStore(folder, { create: true });
  const chair: Listed = ['Finch', { role: 'chair', title: 'Chair' }];
  for (const record of [
    ...months(0, 24, [chair, ...surnames.slice(1)]),
    ...[12, 13, 14].map((month) => meeting(month, board, { name: `house-${month}`, body: 'House Committee' })),
    ...[12, 13].map((month) =>
      meeting(month, ['Ada Finch', ...strangers], { name: `regatta-${month}`, body: 'Regatta Committee' }),
    ),
  ])
    await keep(store, record);
  const server = await startReview(folder);
  onTestFinished(() => server.close());
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  const texts = async (selector: string) =>
    (await page.locator(selector).allInnerTexts()).map((text) => text.replaceAll(/\s+/g, ' ').trim());
  const shows = (selector: string, expected: unknown[]) =>
    expect.poll(() => texts(selector), { timeout: 30_000 }).toEqual(expected);

  await page.goto('/people?q=finch');
  await shows('tbody tr', [
    expect.stringMatching(/^Ada Finch Board .*and House Committee Chair .* 27 100%/),
    expect.stringMatching(/^Ada Finch Regatta Committee/),
  ]);
  for (const key of ['j', 'Enter']) await page.keyboard.press(key);
  await shows('.person-timeline tbody tr', [
    'Board Member 10 Jan 2020 – 10 Dec 2021 24',
    'Chair 10 Jan 2020 – 10 Dec 2021',
    'House Committee Member 10 Jan 2021 – 10 Mar 2021 3',
  ]);
  await shows('h1', ['Ada Finch']);
  await page.getByText('The same name, but perhaps another person, in Regatta Committee').waitFor();
  const [whole, part] = await Promise.all(
    [0, 1].map((at) => page.locator('.person-track .member').nth(at).boundingBox()),
  );
  expect(((part?.x ?? 0) - (whole?.x ?? 0)) / (whole?.width ?? 1)).toBeCloseTo(12 / 23, 1);
  expect(await axeFindings(page, 'person-timeline')).toEqual([]);

  for (const key of ['j', 'j', 'Enter']) await page.keyboard.press(key);
  await page.getByRole('heading', { name: 'Attendance House Committee' }).waitFor();
  await shows('.person-timeline [aria-current]', ['House Committee']);
  await page.getByRole('button', { name: 'Dansk' }).click();
  await page.getByRole('heading', { name: 'Tidslinje' }).waitFor();
  await page.getByRole('rowheader', { name: 'Board Medlem' }).waitFor();
});
