import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { bookOf, meetingPage } from '#fixtures/transcribed/book.ts';
import { byModel } from '#tests/pipeline/transcriptions/stored-book.ts';
import { axeFindings, goTo } from '../browser.ts';
import { correct, press, selectText } from './driver.ts';
import { startSession } from './session.ts';

const { page } = await startSession();

async function openTranscribed(day: number, isPlaced: boolean) {
  const [scan] = (await bookOf([meetingPage(day)])).pages;
  const xml = byModel(scan, isPlaced).replace('be repaired', 'be [?]');
  const zip = zipSync({ [`${day}.jpg`]: scan?.jpeg ?? new Uint8Array(), [`${day}.xml`]: Buffer.from(xml) });
  await page.goto('/manage');
  await page
    .locator('input[type=file]')
    .first()
    .setInputFiles({ name: `${day}.zip`, mimeType: 'application/zip', buffer: Buffer.from(zip) });
  await goTo(page, 'Manage', 'Documents');
  await page
    .getByRole('row', { name: new RegExp(`${day}\\.(jpg|zip|pdf)`) })
    .locator('[data-row]')
    .click({ timeout: 90_000 });
  await page.locator('.pdf-page canvas').waitFor();
  await page.getByRole('heading', { name: 'Page 1 · Machine-transcribed by scribe-1' }).waitFor();
}
const field = page.getByRole('textbox', { name: 'Text of the line' });

it('corrects a line with the mouse or the keyboard, and undoes it', async () => {
  await openTranscribed(5, true);
  await page.locator('.transcript p', { hasText: '[?]' }).dblclick({ position: { x: 20, y: 8 } });
  await field.click();
  await field.fill((await field.inputValue()).replace('[?]', 'repaired'));
  expect(await axeFindings(page, 'line-form')).toEqual([]);
  await correct(page, 'Enter');
  await page.getByRole('option', { name: /bench be repaired/ }).click();
  await page.locator('.transcript mark', { hasText: 'be repaired' }).waitFor();
  await page.locator('#tab-history').click();
  expect(await page.locator('.correction-history').textContent()).toContain('line, page 1');
  expect(await axeFindings(page, 'line-corrected')).toEqual([]);

  await selectText(page, 'duckweed');
  await press(page, 'Shift+L');
  expect(await field.inputValue()).toMatch(/^The Clerk .* neigh¬$/);
  await page.locator('.transcript p', { hasText: 'farmers' }).dblclick({ position: { x: 20, y: 8 } });
  await expect.poll(() => field.inputValue()).toMatch(/^bouring/);
  await field.press('Escape');
  expect(await field.count()).toBe(0);
  await correct(page, 'u');
  await page.locator('.transcript p', { hasText: '[?]' }).waitFor();
});

it('says when the evidence is the whole page', async () => {
  await openTranscribed(12, false);
  await page.getByText('the evidence is the whole page').waitFor();
  await page
    .getByRole('option', { name: /dredged/ })
    .first()
    .click();
  expect(await page.locator('.fact-origin').textContent()).toContain('whole page');
  expect(await page.locator('.whole-page.selected').count()).toBe(1);
  expect(await page.locator('.highlight rect').count()).toBe(0);
  expect(await axeFindings(page, 'whole-page')).toEqual([]);
});
