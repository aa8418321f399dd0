// Poor pages and words under a marker in Chromium.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { wornMinutes } from '#fixtures/worn-minutes.ts';
import { markedPlaces } from '#pipeline/public/markers.ts';
import { testModels } from '#tests/pipeline/ocr/paddle/test-models.ts';
import { cliFor, newFolder } from '#tests/upgrade/frozen-store.ts';
import { changeCachedOcr, readWorn, scrambled } from '#tests/upgrade/worn-scan.ts';
import { axeFindings, goTo, launchBrowser, openTab, startReview } from './browser.ts';

/** A store whose cached OCR has misread most long words of page 2, and has read "Boris" through a marker. */
async function poorStore(): Promise<string> {
  const [folder, file] = [newFolder(), path.join(newFolder(), 'worn.pdf')];
  const { json, run } = cliFor(folder);
  fs.writeFileSync(file, wornMinutes());
  await json('import', file, '--jobs', '1', '--ocr-languages', 'eng');
  changeCachedOcr(folder, (word, page) => {
    if (word.text === 'Boris') return [{ ...word, underMarker: true }];
    return [page === 2 && word.text.length > 4 ? scrambled(word) : word];
  });
  await json('reextract', '--apply', '--jobs', '1', '--ocr-languages', 'eng', '--limit', 'worker.documentSeconds=999');
  expect((await run('status')).stdout).toMatch(/poorly read +\d .*minutebook reread/);
  expect((await run('masks', 'markers')).stdout).toContain('[Boris]');
  return folder;
}

it('offers the OCR models for poor pages, and lets a reviewer release words under a marker', async () => {
  const [folder, models] = [await poorStore(), testModels()];
  const { record } = await readWorn(folder);
  vi.stubEnv('MINUTEBOOK_OCR_MODELS', newFolder());
  const server = await startReview(folder);
  onTestFinished(() => server.close());
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  await goTo(page, 'Manage');
  await page.getByText('poorly read. The OCR models').waitFor();
  await page.getByRole('button', { name: /Download the OCR models/ }).waitFor();
  expect(await axeFindings(page, 'poor-without-models')).toEqual([]);

  vi.stubEnv('MINUTEBOOK_OCR_MODELS', models);
  await page.reload();
  await page.getByRole('button', { name: 'Read them again' }).click();
  const progress = page.getByRole('progressbar', { name: 'Reading poor pages again' });
  await progress.waitFor();
  expect(await axeFindings(page, 'poor-reading')).toEqual([]);
  await progress.waitFor({ state: 'detached' });
  await page.getByText('poorly read. The OCR models').waitFor({ state: 'detached' });
  const after = await readWorn(folder);
  expect(after.text).toContain('lamps');
  expect(markedPlaces(after.record)).toHaveLength(1);

  await page.goto(`/documents/${record.id}`);
  const row = page.getByText('under a marker or tape: meant to be hidden?');
  await row.click();
  await page.getByText('If a marker or correction tape is meant to hide these words').waitFor();
  expect(await axeFindings(page, 'marker')).toEqual([]);
  await page.getByRole('button', { name: /^Dismiss/ }).click();
  await row.waitFor({ state: 'detached' });
  await expect.poll(async () => markedPlaces((await readWorn(folder)).record), { timeout: 30_000 }).toEqual([]);
});
