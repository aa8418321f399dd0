// Reviews by exception, from the keyboard alone. The rules extract without the tagger, whose suggestions are scripted.
import path from 'node:path';
import { expect, it } from 'vitest';
import type { FactRole, FactValues, SuggestionList } from '#schemas/edits/correction.ts';
import { axeFindings, openTab } from '../browser.ts';
import { correct, highlightedText, openDocument, pagesShown, press, recordOf, selectText, upload } from './driver.ts';
import { textPdf } from './pdfs.ts';
import { startSession } from './session.ts';

const { server, browser, page } = await startSession();

const minutes = (year: number) => [
  '!Larkmere Rowing Club',
  '!Minutes of the Board Meeting',
  `Date: 14 May ${year}`,
  '',
  '!1. Repair of the jetty',
  'Alma Quill, Bruno Marlow and Cora Tennant had looked at the planks.',
  'The joiner would replace them for 900 pounds.',
  '',
  'The board resolved to approve the repair.',
  '',
  '!2. Summer regatta',
  'The course is the same as it was in the last two years.',
  '',
  'Green light for a new cup.',
  '',
  '!4. Boat house',
  'The roof has held through the winter.',
];
const [id = '', older = ''] = await Array.fromAsync([2022, 2021], async (year) =>
  upload(server, await textPdf([minutes(year)]), `board-${year}.pdf`),
);

const nearMisses: [FactRole, string, FactValues][] = [
  ['decision', 'The course is the same', { outcome: 'noted' }],
  ['decision', 'Green light for a new cup.', { outcome: 'adopted' }],
];
await page.route(`**/${id}/suggestions`, async (route) => {
  const headers = { authorization: `Bearer ${server.key}` };
  const text = await (await fetch(`${server.address}/v1/documents/${id}/text`, { headers })).text();
  const { textSha256 }: SuggestionList = await (await fetch(route.request().url(), { headers })).json();
  const suggestions = nearMisses.map(([role, quote, values]) => {
    const selection = { start: text.indexOf(quote), end: text.indexOf(quote) + quote.length };
    const evidence = [{ ...selection, page: 1, box: [70, 200, 100, 10], source: 'text', rule: 'suggestion' }];
    return { role, selection, values, text: quote, probability: 0.3, evidence };
  });
  await route.fulfill({ json: { textSha256, suggestions } });
});

const selected = () => page.getByRole('option', { selected: true }).first().textContent();
const expectSelected = (pattern: RegExp) => expect.poll(selected, { timeout: 30_000 }).toMatch(pattern);
const row = (text: string) => page.locator('.fact', { hasText: text });

/** Set SCREENSHOTS to a folder to keep a picture of each step. */
async function inspect(name: string, shown = page): Promise<void> {
  if (process.env.SCREENSHOTS) await shown.screenshot({ path: path.join(process.env.SCREENSHOTS, `${name}.png`) });
  expect(await axeFindings(shown)).toEqual([]);
}

async function stepTo(key: string, pattern: RegExp): Promise<void> {
  for (let step = 0; step < 20 && !pattern.test((await selected()) ?? ''); step++) await press(page, key);
  await expectSelected(pattern);
}

async function tabTo(name: string): Promise<void> {
  for (let step = 0; step < 30 && (await page.locator(':focus').textContent()) !== name; step++)
    await press(page, 'Tab');
}

it('explains an issue in Danish', async () => {
  await using tab = await openTab(browser, server.url, { locale: 'da' });
  await openDocument(tab.page, older);
  await tab.page.locator('.fact', { hasText: 'Ingen deltagere' }).click();
  expect(await tab.page.locator('.inspector').textContent()).toContain('Ingen er nævnt som til stede');
  expect(await tab.page.locator('main [lang=en]').count()).toBe(0);
  await inspect('danish', tab.page);
});

it('settles every doubt, corrects several facts and a decision’s details, and opens the next document', async () => {
  await openDocument(page, id);
  await row('Green light').waitFor();
  await press(page, 'Shift+Tab', 'ArrowRight');
  expect(await page.locator('.grade-summary').textContent()).toMatch(/has read \d+%.*Not found: attendees/);
  expect(await page.locator('.fact').allTextContents()).toEqual([expect.stringContaining('An item number is skipped')]);
  await press(page, 'Shift+Y');
  await expect.poll(() => row('Suggested').count()).toBe(2);
  await press(page, 'n');
  await expectSelected(/resolved to approve/);
  await press(page, 'n');
  await expectSelected(/An item number is skipped/);
  await stepTo('n', /No attendees found/);
  await inspect('to-check');

  await selectText(page, 'Alma Quill, Bruno Marlow and Cora Tennant');
  await correct(page, 'a');
  await press(page, 'Escape', 'Shift+Tab', 'ArrowLeft', 'Tab');
  await stepTo('k', /Bruno/);
  await press(page, 'Shift+ArrowDown');
  await inspect('several');
  await correct(page, '3');
  await press(page, 'Shift+A', 'Space', 'e', 'Tab', 'Tab');
  await page.keyboard.insertText('Blue');
  await correct(page, 'Enter');
  expect((await recordOf(server, id)).attendance.map(({ status, party }) => [status, party])).toEqual([
    ['present', 'Blue'],
    ['excused', 'Blue'],
    ['excused', null],
  ]);

  await stepTo('j', /resolved to approve/);
  await correct(page, 'y');
  await stepTo('n', /The course is the same.*Suggested/);
  expect(await highlightedText(page)).toBe('The course is the same');
  await inspect('suggestion');
  await correct(page, 'x');
  await expectSelected(/Green light.*Suggested/);
  expect(await page.locator('.fact.suggested .badge.neutral').allTextContents()).toContain('Adopted?');
  expect(await page.locator('.fact.suggested .badge.success').count()).toBe(0);
  await correct(page, 'y');
  await press(page, 'n');
  await stepTo('n', /An item number is skipped/);
  await correct(page, 'x');

  await page.reload();
  await page.waitForResponse(/suggestions$/);
  await pagesShown(page);
  expect(await row('An item number is skipped').textContent()).toContain('dismissed');
  expect(await row('Suggested').count()).toBe(0);

  await selectText(page, 'The joiner would replace them for 900 pounds.');
  await correct(page, 'Shift+D');
  await press(page, 'e');
  await tabTo('Add operative text');
  await press(page, 'Tab');
  await page.keyboard.insertText('950');
  await tabTo('Add dissent');
  await press(page, 'Enter');
  await page.keyboard.insertText('Alma Quill');
  await tabTo('Add an elected person');
  await press(page, 'Enter');
  await page.keyboard.insertText('Cora Tennant');
  await press(page, 'Tab');
  await page.keyboard.insertText('foreman');
  await inspect('form');
  await correct(page, 'Enter');
  await expectSelected(/Operative text: The joiner.*Amounts: 950 GBP.*Dissent: Alma Quill.*Cora Tennant \(foreman\)/);
  await inspect('details');
  await press(page, '?');
  await inspect('shortcuts');
  await press(page, 'Escape', 'Shift+R');

  await page.waitForURL(`**/documents/${older}`);
  expect(await recordOf(server, id)).toMatchObject({
    review: { status: 'reviewed' },
    items: [
      { decisions: [{ amounts: [{ value: 950 }], dissent: [{ personId: 'p1' }], elected: [{ office: 'foreman' }] }] },
      { decisions: [{ text: 'Green light for a new cup.', outcome: 'adopted' }] },
      { decisions: [] },
    ],
  });
  await pagesShown(page);
  await press(page, 'Shift+R');
  await page.getByRole('heading', { name: 'Meetings', exact: true }).waitFor();
});
