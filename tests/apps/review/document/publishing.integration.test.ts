// Prepares documents for publication from the keyboard: masks, suggested masks, the public view and clearance.
import { expect, it } from 'vitest';
import { content, onePage } from '#fixtures/hostile/raw-pdf.ts';
import { makePdf } from '#tests/apps/command.ts';
import { linesAt, wholePage } from '#tests/pipeline/ocr/pictured.ts';
import { axeFindings, goTo } from '../browser.ts';
import { correct, highlightedText, openDocument, pagesShown, press, recordOf, selectText, upload } from './driver.ts';
import { textPdf } from './pdfs.ts';
import { startSession } from './session.ts';

const { server, page } = await startSession();

const minutes = (year: number) => [
  '!Larkmere Rowing Club',
  '!Minutes of the Board Meeting',
  `Date: 14 May ${year}`,
  'Present: Alma Quill, Bruno Marlow, Cora Tennant',
  '',
  '!1. Repair of the jetty',
  'Dexter Oakes of Heron Lane fell on the planks, and wrote from heron7@example.org.',
  'The office of the club has phone 020 7946 0958.',
  '',
  'The board resolved to pay for the coat of Dexter Oakes.',
  '',
  '!2. Summer regatta',
  'The course starts at Heron Lane.',
];
const [id = '', older = ''] = await Array.fromAsync([2022, 2021], async (year) =>
  upload(server, await textPdf([minutes(year)]), `board-${year}.pdf`),
);
const rows = page.locator('.fact.kind-mask');

async function publicText(): Promise<string> {
  await press(page, 'w');
  await page.locator('.public-preview h3').first().waitFor();
  expect(await axeFindings(page)).toEqual([]);
  const text = (await page.locator('.public-preview').textContent()) ?? '';
  await page.getByRole('dialog').press('Escape');
  return text;
}

it('masks a selection once or everywhere, and settles the suggestions', async () => {
  await openDocument(page, id);
  await selectText(page, 'Dexter Oakes');
  await correct(page, 'Shift+Z');
  await expect.poll(() => highlightedText(page)).toBe('Dexter Oakes Dexter Oakes.');
  await selectText(page, 'Heron Lane');
  await correct(page, 'z');
  await rows.filter({ hasText: 'here only' }).and(page.locator('[aria-selected="true"]')).waitFor();
  await press(page, 'n');
  await expect.poll(() => highlightedText(page)).toBe('heron7@example.org.');
  expect(await axeFindings(page)).toEqual([]);
  await correct(page, 'y');
  await correct(page, 'x');
  await expect.poll(() => rows.count()).toBe(3);
  expect(await page.locator('.mark.kind-mask rect').count()).toBe(4);
  const text = await publicText();
  expect(text).not.toMatch(/oakes|heron7|Lane fell/i);
  expect(text).toMatch(/020 7946 0958.*starts at Heron Lane/s);
});

it('removes a mask from the list', async () => {
  await rows.filter({ hasText: 'Heron Lane' }).click();
  await correct(page, 'x');
  expect(await publicText()).toContain('Heron Lane fell');
});

it('clears documents one after another, and shows it in the archive', async () => {
  await correct(page, 'g');
  await page.locator('.document-toolbar .badge', { hasText: 'For publication' }).waitFor();
  expect((await recordOf(server, id)).review).toMatchObject({ status: 'unreviewed', clearance: 'cleared' });
  await press(page, 'Shift+G');
  await page.waitForURL(new RegExp(older));
  await pagesShown(page);
  // Nobody has decided on the contact details in this one.
  await press(page, 'Shift+G');
  await page
    .getByRole('dialog')
    .getByText(/heron7@example\.org · 020 7946 0958/)
    .waitFor();
  await page.getByRole('button', { name: 'Yes, approve for publication' }).click();
  await page.waitForURL('/');
  await goTo(page, 'Manage', 'Documents');
  await page.getByLabel('Publication').selectOption('true');
  await expect
    .poll(() => page.locator('.archive-table .badge', { hasText: 'For publication' }).count(), { timeout: 60_000 })
    .toBe(2);
  expect(await axeFindings(page)).toEqual([]);
});

it('shows the words that close an item', async () => {
  const lines = [...minutes(2020), '', '!3. Salary of the coach', 'This item was taken in closed session.'];
  await openDocument(page, await upload(server, await textPdf([lines]), 'board-2020.pdf'));
  await page.locator('.fact.kind-heading', { hasText: 'Salary of the coach' }).click();
  await page
    .locator('.closure-cause')
    .getByRole('button', { name: 'This item was taken in closed session.' })
    .waitFor();
  expect(await axeFindings(page)).toEqual([]);
});

it('shows what a version has lost since its approval, and compares it with another', async () => {
  // With contact details, the key would ask before it approves.
  const lines = minutes(2017).flatMap((line) =>
    /Heron|phone/.test(line) ? [] : line.replace(/!| of Dexter Oakes/, ''),
  );
  const version = (verb: string, month: string) =>
    makePdf([{ lines: [...lines, `The quay should ${verb} sold to Edith Pryor in ${month}.`] }]);
  await openDocument(page, await upload(server, await version('not be', 'July'), 'board-2017.pdf'));
  await selectText(page, 'Edith Pryor');
  await correct(page, 'z');
  await correct(page, 'g');
  await openDocument(page, await upload(server, await version('be', 'June'), 'board-2017.pdf'));
  const notice = page.locator('.notice', { hasText: 'The approval for publication has lapsed' });
  await notice.getByRole('button', { name: /^Approve/ }).click({ timeout: 30_000 });
  await page.locator('.public-preview.changes del', { hasText: 'not' }).waitFor();
  expect(await axeFindings(page, 'approval-lapsed')).toEqual([]);
  await page.getByRole('button', { name: 'See what the public will see' }).click();
  await page.getByLabel('Compare with').selectOption({ index: 1 });
  await page.getByRole('button', { name: 'Differences' }).waitFor();
  const compared = page.locator('.public-preview:not(.changes)');
  await compared.locator('del', { hasText: 'not' }).waitFor();
  expect(await compared.locator('mark').allTextContents()).toEqual(['June']);
  expect(await compared.textContent()).toMatch(/sold to █+ █*\s?in/);
  expect(await compared.textContent()).not.toContain('Pryor');
  expect(await axeFindings(page, 'versions-compared')).toEqual([]);
  for (const _ of ['preview', 'finish']) await page.keyboard.press('Escape');
});

it('releases an unchecked page, and shows what is new since the clearance', async () => {
  const layer = linesAt(
    700,
    minutes(2019).map((line) => line.replace('!', '')),
  );
  const image = {
    entries: '/Subtype /Image /ColorSpace /DeviceGray /Width 600 /Height 850 /BitsPerComponent 8 /Filter /DCTDecode',
    data: Buffer.from('damaged'),
  };
  const scan = onePage(content(`${wholePage} 3 Tr ${layer}`), [image], { resources: '/XObject << /Im 6 0 R >>' });
  const scanned = await upload(server, scan, 'board-2019.pdf');
  await openDocument(page, scanned);
  await correct(page, 'g');
  await page.getByText('Text that would become public').click();
  const passage = page.locator('.passages').getByRole('button', { name: /Dexter Oakes of Heron Lane/ });
  await passage.waitFor();
  expect(await axeFindings(page)).toEqual([]);
  await page.getByRole('button', { name: 'Release page 1' }).click();
  const notice = page.locator('.notice', { hasText: 'The approval for publication has lapsed' });
  await notice.getByRole('button', { name: /Dexter Oakes of Heron Lane/ }).waitFor();
  expect(await page.locator('.new-text rect').count()).toBeGreaterThan(5);
  await notice.getByRole('button', { name: /^Approve/ }).click();
  await page.locator('.public-preview.changes mark', { hasText: 'Dexter Oakes of Heron Lane' }).waitFor();
  expect(await axeFindings(page)).toEqual([]);
  await page.getByLabel('Then open the next document').uncheck();
  await page.getByRole('button', { name: 'Yes, approve for publication' }).click();
  await notice.waitFor({ state: 'detached' });
  expect((await recordOf(server, scanned)).review).toMatchObject({ clearance: 'cleared', releasedPages: [1] });
});
