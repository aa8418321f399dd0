// Downloading the OCR models in Chromium: on the settings page, and when the first scan is added.
import fs from 'node:fs/promises';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { faultyMinutes } from '#tests/pipeline/ocr/ink/faulty-minutes.ts';
import { startHub } from '#tests/pipeline/ocr/paddle/mock-hub.ts';
import { testModels } from '#tests/pipeline/ocr/paddle/test-models.ts';
import { scratchFolder } from '#tests/scratch.ts';
import { readWorn } from '#tests/upgrade/worn-scan.ts';
import { axeFindings, goTo, launchBrowser, openTab, startReview } from './browser.ts';

it('downloads the OCR models only when asked, and shows the progress, a failure and installed models', async () => {
  const folder = await fs.mkdtemp(path.join(scratchFolder(), 'settings-'));
  const finish = Promise.withResolvers<void>();
  const hub = await startHub((_, response) => {
    response.write(Buffer.alloc(4_000_000));
    void finish.promise.then(() => response.end());
  });
  vi.stubEnv('MINUTEBOOK_OCR_MODELS', path.join(folder, 'models'));
  const server = await startReview(path.join(folder, 'store'));
  onTestFinished(() => server.close());
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  await goTo(page, 'Manage', 'Settings');
  const button = page.getByRole('button', { name: 'Download the OCR models (31 MB)' });
  await button.waitFor();
  expect(hub.requests).toEqual([]);

  await button.click();
  await page.getByRole('progressbar', { name: '4 of 31 MB' }).waitFor();
  expect(await axeFindings(page, 'settings-downloading')).toEqual([]);
  finish.resolve();
  expect(await page.getByRole('alert').textContent()).toContain('wrong checksum');
  expect(await axeFindings(page, 'settings-failed')).toEqual([]);

  await fs.cp(testModels(), path.join(folder, 'models'), { recursive: true });
  await page.reload();
  await page.getByText('The OCR models are installed.').waitFor();
  expect(await button.count()).toBe(0);
});

it.each(['declined', 'installed'])('lets an added scan wait until the models are %s', async (answer) => {
  const folder = await fs.mkdtemp(path.join(scratchFolder(), 'offer-'));
  const hub = await startHub((_, response) => response.end());
  vi.stubEnv('MINUTEBOOK_OCR_MODELS', path.join(folder, 'models'));
  const server = await startReview(path.join(folder, 'store'));
  onTestFinished(() => server.close());
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  const scan = { name: 'scan.pdf', mimeType: 'application/pdf', buffer: Buffer.from(faultyMinutes('none')) };
  await page.locator('input[type=file]').first().setInputFiles(scan);
  await page.getByText('Your scans are waiting').waitFor();
  await page.getByRole('button', { name: 'Download the OCR models (31 MB)' }).waitFor();
  expect(await axeFindings(page, 'models-offer')).toEqual([]);
  expect(await fs.readdir(path.join(folder, 'store'))).not.toContain('ocr');

  if (answer === 'declined') await page.getByRole('button', { name: 'Read without the models' }).press('Enter');
  else await fs.cp(testModels(), path.join(folder, 'models'), { recursive: true });
  await page.getByRole('link', { name: 'scan.pdf' }).first().waitFor();
  const { record } = await readWorn(path.join(folder, 'store'));
  expect(record.extraction.coverage.secondEnginePages).toEqual(answer === 'installed' ? [1] : undefined);
  expect(hub.requests).toEqual([]);
});
