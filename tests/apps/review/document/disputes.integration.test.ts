// From an empty archive to decided disputes, with the tagger and a scripted endpoint.
import { hash } from 'node:crypto';
import { mkdtempDisposable, readdir, readFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { expect, it } from 'vitest';
import { disputedMinutes, disputing } from '#tests/assist/disputed.ts';
import { minutes } from '#tests/assist/samples.ts';
import { completion, startScriptedModel } from '#tests/servers/model.ts';
import { axeFindings, launchBrowser, openTab, startReview } from '../browser.ts';
import { correct, highlightedText, pagesShown, recordOf, upload } from './driver.ts';
import { textPdf } from './pdfs.ts';

const key = 'test-key-5f2a';

it('connects a model after the first upload, queues the disputes, and decides each with one key', async () => {
  using endpoint = await startScriptedModel((text, _earlier, { req }) =>
    req.headers.authorization === `Bearer ${key}`
      ? completion(disputing(text))
      : { status: 401, body: { error: `Unknown key: ${req.headers.authorization}` } },
  );
  await using store = await mkdtempDisposable(path.join(os.tmpdir(), 'minutebook-'));
  const server = await startReview(store.path);
  await using _running = { [Symbol.asyncDispose]: server.close };
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const shows = async (text: string, view: string) => {
    await page.getByText(text).first().waitFor();
    expect(await axeFindings(page, view)).toEqual([]);
  };
  const api = async (route: string, init = {}) => {
    const headers = { authorization: `Bearer ${server.key}`, 'content-type': 'application/json' };
    return (await fetch(`${server.address}/v1/${route}`, { headers, ...init })).text();
  };
  const buffer = Buffer.from(await textPdf([disputedMinutes.flatMap((line) => [line, ''])]));
  const id = hash('sha256', buffer);
  await page
    .locator('input[type=file]')
    .first()
    .setInputFiles({ name: 'marsh.pdf', mimeType: 'application/pdf', buffer });
  await shows('than the offline reader', 'model-offer');
  const body = JSON.stringify({ model: 'm', modelUrl: endpoint.url, modelKey: 'mistyped' });
  expect(await api('model/setup', { method: 'PUT', body })).toContain('Unknown key: Bearer [key]');
  await click('Connect a model');
  await page.getByRole('radio', { name: 'Other' }).check();
  await page.getByLabel('Address').fill(endpoint.url);
  await page.getByLabel('API key').fill(key);
  await click('Show the models');
  await page.getByRole('radio', { name: 'm', exact: true }).check();
  await shows('three invented lines', 'model-connect');
  await click('Test and connect');
  await page.getByLabel('Input price').fill('3');
  await page.getByLabel('Output price').fill('15');
  await page.getByLabel('later uploads').check();
  await shows('Connected to m', 'model-choice');
  await click('Estimate');
  await page.getByLabel('Read what will leave').selectOption(id);
  const preview = await page.getByLabel('Text to send').inputValue();
  await shows('Cost, about', 'model-estimate');
  expect(endpoint.received.filter(({ text }) => !text.includes('Garden Club'))).toEqual([]);
  await click('Send 1 meeting');
  await shows('What changed in 1 meeting', 'model-result');
  expect(endpoint.received.at(-1)?.text).toBe(preview);

  await page.getByRole('link', { name: 'Review 3 disputed facts' }).click();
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
  await page.getByRole('link', { name: 'Reset filters' }).waitFor();

  for (const route of ['model', 'model/setup', 'model/runs']) expect(await api(route)).not.toContain(key);
  for (const entry of await readdir(store.path, { recursive: true, withFileTypes: true }))
    if (entry.isFile()) expect(await readFile(path.join(entry.parentPath, entry.name), 'latin1')).not.toContain(key);
  await upload(server, await textPdf([minutes(2040)]));
  await expect.poll(() => endpoint.received.at(-1)?.text, { timeout: 120_000 }).toContain('2040');
});
