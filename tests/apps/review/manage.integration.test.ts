// Looking after an archive in Chromium, from the keyboard: duplicates, merges, metadata and removal.
import { mkdtempDisposable } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import type { Locator } from 'playwright-core';
import { expect, it } from 'vitest';
import { makePdf, minutesLines } from '../command.ts';
import { axeFindings, launchBrowser, openTab, startReview } from './browser.ts';
import { recordOf, upload } from './document/driver.ts';

it('names a duplicate, merges people, sets an office, edits metadata and removes a volume', async () => {
  await using folder = await mkdtempDisposable(path.join(os.tmpdir(), 'minutebook-'));
  await using cleanup = new AsyncDisposableStack();
  const server = cleanup.adopt(await startReview(folder.path), (started) => started.close());
  const buffer = await makePdf([{ lines: minutesLines(1).map((line) => line.replace('Millrace', 'Quillfeather')) }]);
  const single = await upload(server, buffer, 'march.pdf');
  const volume = await upload(server, await makePdf([8, 15].map((day) => ({ lines: minutesLines(day) }))), 'book.pdf');
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  const dialog = page.getByRole('dialog');
  const button = (name: string): Locator => page.getByRole('button', { name, exact: true });
  const tabTo = async (target: Locator, key = 'Enter'): Promise<void> => {
    await target.waitFor();
    for (let steps = 0; !(await target.evaluate((element) => element.matches(':focus'))); steps++) {
      expect(steps).toBeLessThan(81);
      await page.keyboard.press('Tab');
    }
    await page.keyboard.press(key);
  };
  const shows = async (text: string): Promise<void> => {
    await page.getByText(text).first().waitFor();
    expect(await axeFindings(page)).toEqual([]);
  };

  await tabTo(page.getByRole('link', { name: 'Manage', exact: true }));
  await page.locator('input[type=file]').setInputFiles({ name: 'copy.pdf', mimeType: 'application/pdf', buffer });
  await shows('already in the archive');
  expect(await page.locator('.uploads').getByText('march.pdf').getAttribute('href')).toContain(single);
  await tabTo(page.locator('.section-nav').getByRole('link', { name: 'Name' }));
  await shows('3 meetings');

  await tabTo(page.getByRole('link', { name: 'People', exact: true }));
  const listed = page.getByRole('link', { name: 'B. Quillfeather' });
  await listed.waitFor();
  await tabTo(button('Merge people…'));
  for (const name of [/Millrace/, /Quillfeather/]) await tabTo(dialog.getByRole('checkbox', { name }).first(), 'Space');
  await shows('2 chosen');
  await tabTo(button('Merge'));
  await listed.waitFor({ state: 'detached' });
  await shows('Merged.');
  await tabTo(button('Undo the latest merge'));
  await listed.waitFor();
  await page.keyboard.press('Escape');

  await listed.click();
  await tabTo(button('Set an office…'));
  await dialog.getByLabel('Office').fill('Treasurer');
  await shows('Both dates are optional');
  await tabTo(button('Save'));
  await shows('Set by a user');
  await tabTo(button('End…'));
  await tabTo(button('Never held this office'));
  await page.getByText('Set by a user').waitFor({ state: 'detached' });
  await tabTo(button('Not a person'));
  await page.getByRole('link', { name: 'B. Millrace' }).waitFor();
  await listed.waitFor({ state: 'detached' });
  await tabTo(button('Undo the removal'));
  await listed.waitFor();

  await page.goto(`/documents/${volume}`);
  await tabTo(page.getByRole('tab', { name: 'Facts' }), 'ArrowLeft');
  await page.getByRole('link', { name: /^16 \w+ \d{4} · / }).waitFor();
  await tabTo(button('Edit metadata…'));
  await tabTo(dialog.getByLabel('Date'), 'x');
  await page.keyboard.press('Enter');
  await shows('That did not work');
  await page.keyboard.press('Backspace');
  await tabTo(dialog.getByLabel('Shelf mark'), 'A');
  await tabTo(dialog.getByLabel('Restricted'), 'Space');
  await tabTo(button('Save'));
  await dialog.waitFor({ state: 'detached' });
  await shows('Supplied metadata');
  expect((await recordOf(server, volume)).supplied).toEqual({ shelfMark: 'A', access: 'restricted', restricted: true });

  await tabTo(button('Dansk'));
  await tabTo(button('Fjern fra arkivet…'));
  await shows('alle 2 møder i filen');
  await dialog.getByText(/^9\. .*, 16\. /).waitFor();
  expect(await button('Slet permanent').isDisabled()).toBe(true);
  await tabTo(dialog.getByLabel('Ja, fjern alle 2 møder'), 'Space');
  await tabTo(button('Slet permanent'));
  await page.getByText('1 dokument', { exact: true }).first().waitFor();
  await expect(recordOf(server, volume)).rejects.toThrow();
});
