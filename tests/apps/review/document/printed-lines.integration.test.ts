import { expect, it } from 'vitest';
import { misreadPdf } from '#fixtures/misread.ts';
import { axeFindings } from '../browser.ts';
import { correct, openDocument, press, selectText, upload } from './driver.ts';
import { startSession } from './session.ts';

const { page, server } = await startSession();

it('corrects a line of a PDF, reads its page from the picture, and undoes that', async () => {
  await openDocument(page, await upload(server, misreadPdf()));
  await selectText(page, 'Huhhard');
  await press(page, 'Shift+L');
  const field = page.getByRole('textbox', { name: 'Text of the line' });
  expect(await field.inputValue()).toBe('A letter from Boh Huhhard was read to tbe meeting.');
  await field.fill('A letter from Robert Hubbard was read to the meeting.');
  expect(await axeFindings(page, 'printed-line')).toEqual([]);
  await correct(page, 'Enter');
  const transcript = page.locator('.transcript');
  await transcript.getByText('Robert Hubbard').waitFor();

  const offer = page.getByRole('button', { name: 'Read this page from its picture' });
  await offer.click();
  await transcript.getByText('bench be repaired at a cost of 380').waitFor({ timeout: 120_000 });
  expect(await transcript.textContent()).toContain('Robert Hubbard');
  expect(await offer.count()).toBe(0);
  await page.locator('#tab-history').click();
  expect(await page.locator('.correction-history').textContent()).toContain('text from the picture, page 1');
  expect(await axeFindings(page, 'read-from-picture')).toEqual([]);
  await correct(page, 'u');
  await transcript.getByText('hencb').waitFor();
}, 240_000);
