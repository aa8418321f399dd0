// From an upload to decided disputes, with the tagger and a scripted endpoint.
import { mkdtempDisposable } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { expect, it } from 'vitest';
import { serveReview } from '../../../../apps/server/review.ts';
import { defaultConfiguration } from '../../../../pipeline/config/configuration.ts';
import { disputedMinutes, disputing } from '../../../pipeline/model/disputed.ts';
import { settings } from '../../../pipeline/model/samples.ts';
import { completion, startScriptedModel } from '../../../servers/model.ts';
import { axeFindings, launchBrowser, openTab } from '../browser.ts';
import { correct, highlightedText, pagesShown, recordOf, upload } from './driver.ts';
import { textPdf } from './pdfs.ts';

it('queues the disputes, and decides each with one key', async () => {
  using endpoint = await startScriptedModel((text) => completion(disputing(text)));
  await using store = await mkdtempDisposable(path.join(os.tmpdir(), 'minutebook-'));
  const model = { request: settings, endpoint: { url: endpoint.url, timeoutSeconds: 60 } };
  const server = await serveReview({
    store: store.path,
    configuration: defaultConfiguration,
    model,
    jobs: 1,
    port: 0,
    author: 'Edith',
  });
  await using _running = { [Symbol.asyncDispose]: server.close };
  await using browser = await launchBrowser();
  const id = await upload(server, await textPdf([disputedMinutes.flatMap((line) => [line, ''])]));
  await fetch(`${server.address}/v1/documents/${id}/assist`, {
    method: 'POST',
    headers: { authorization: `Bearer ${server.key}` },
  });
  await using tab = await openTab(browser, server.url);
  const { page } = tab;

  await page.getByRole('combobox').filter({ hasText: 'With disputes' }).selectOption('disputed');
  await page.getByRole('row', { name: '3 disputed' }).getByRole('link').first().click();
  await pagesShown(page);
  const expectReadings = (...texts: string[]) =>
    expect
      .poll(() => page.locator('.readings button').allTextContents(), { timeout: 60_000 })
      .toEqual(texts.map((text) => expect.stringContaining(text)));
  await page.locator('.fact', { hasText: 'For: 2' }).click();
  await expectReadings('Leave it out', 'Keep it');
  await expect.poll(() => highlightedText(page)).toContain('carried by 2 votes to 1');
  expect(await axeFindings(page, 'dispute-omitted')).toEqual([]);
  await correct(page, '2');
  await expectReadings('Rejected', 'Postponed');
  expect(await axeFindings(page, 'dispute')).toEqual([]);
  await correct(page, '2');
  await expectReadings('Absent', 'Present');
  await correct(page, '1');

  const { disputes, attendance, items } = await recordOf(server, id);
  expect(disputes?.map(({ decided }) => decided)).toEqual([true, true, true]);
  expect(attendance[2]).toMatchObject({ status: 'absent', confidence: 1 });
  expect(items.slice(1)).toMatchObject([
    { votes: [{ counts: { yes: 2, no: 1 } }] },
    { decisions: [{ outcome: 'postponed' }] },
  ]);
  await page.goBack();
  await page.getByRole('link', { name: 'Clear filters' }).waitFor();
});
