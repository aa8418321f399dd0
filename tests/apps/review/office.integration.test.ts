// In Chromium: many meetings go to a scripted model, and the downloads open in an office.
import { mkdtempDisposable, readFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { unzipSync } from 'fflate';
import readExcelFile from 'read-excel-file/node';
import { expect, it, vi } from 'vitest';
import { serveReview } from '#apps/server/review.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { answerTo, minutes, missed, settings } from '#tests/assist/samples.ts';
import { completion, startScriptedModel } from '#tests/servers/model.ts';
import { axeFindings, goTo, launchBrowser, openTab } from './browser.ts';
import { recordOf, upload } from './document/driver.ts';
import { textPdf } from './document/pdfs.ts';

const closed = ['!4. Lawsuit (confidential)', 'RESOLVED that the quarrel with Zebedee be settled.'];

it('estimates, sends, cancels and undoes a run, and downloads a workbook and named PDFs', async () => {
  await using folder = await mkdtempDisposable(path.join(os.tmpdir(), 'minutebook-'));
  let stalls = true;
  using model = await startScriptedModel((text) =>
    stalls && text.includes('2032') ? undefined : completion(answerTo(text)),
  );
  await using cleanup = new AsyncDisposableStack();
  const server = await serveReview({
    store: folder.path,
    configuration: defaultConfiguration,
    jobs: 1,
    port: 0,
    author: 'Test Reviewer',
    model: { request: settings, endpoint: { url: model.url, timeoutSeconds: 600 } },
  });
  cleanup.defer(() => server.close());
  const add = async (name: string, lines: string[]) => upload(server, await textPdf([lines]), name);
  const first = await add('marsh-a.pdf', minutes(2031, ...closed));
  const second = await add('marsh-b.pdf', minutes(2032));
  await add('marsh-c.pdf', ['!Confidential minutes', ...minutes(2033)]);
  await add('other.pdf', minutes(2034));
  const headers = { authorization: `Bearer ${server.key}`, 'content-type': 'application/json' };
  await fetch(`${server.address}/v1/masks`, { method: 'POST', headers, body: '{"quote": "Boris Plum"}' });
  const isAnswered = async (id: string) => (await recordOf(server, id)).extraction.model !== undefined;
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const shows = async (text: string) => {
    await page.getByText(text).first().waitFor();
    expect(await axeFindings(page)).toEqual([]);
  };
  const figure = (label: string) => page.locator(`dt:text("${label}") + dd`).textContent();

  await goTo(page, 'Manage');
  await page.getByText('4 documents').first().waitFor();
  await click('Ask the model…');
  expect(await page.getByLabel('graded fair or poor').isChecked()).toBe(true);
  await click('Estimate');
  await shows('There is nothing to send.');
  await page.goto('/documents?q=marsh-');
  await click('Ask the model…');
  await click('Estimate');
  await page.getByLabel('Read what will leave').selectOption(first);
  const preview = await page.getByLabel('Text to send').inputValue();
  await shows('Tokens to send');
  expect([await figure('Meetings'), await figure('not sent')]).toEqual(['2', '1']);
  expect(preview).toContain(missed);
  expect(model.received).toEqual([]);

  await click('Send 2 meetings');
  await shows('1 / 2');
  await vi.waitUntil(() => model.received.length === 2, 60_000);
  await click('Cancel');
  await shows('Cancelled.');
  expect(model.received.map(({ text }) => text)).toContain(preview);
  expect(model.received.map(({ text }) => text).join()).not.toMatch(/Zebedee|Boris|2033|2034/);
  expect([await isAnswered(first), await isAnswered(second)]).toEqual([true, false]);

  stalls = false;
  await click('New selection');
  await click('Estimate');
  await click('Send 1 meeting');
  await shows('Finished.');
  expect(await isAnswered(second)).toBe(true);
  await click('Undo this run');
  await shows('Undone.');
  expect([await isAnswered(first), await isAnswered(second)]).toEqual([true, false]);

  const corrections = `${server.address}/v1/documents/${first}/corrections`;
  const { revision } = await (await fetch(corrections, { headers })).json();
  await fetch(corrections, {
    method: 'POST',
    headers,
    body: JSON.stringify({ revision, edits: [{ op: 'review', clear: true }] }),
  });
  await page.goto('/publish');
  const download = async (name: string) => {
    await click('Prepare the download');
    const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name }).click()]);
    return { name: file.suggestedFilename(), bytes: await readFile(await file.path()) };
  };
  const workbook = await download('Download the spreadsheet');
  expect(workbook.name).toBe('minutebook.xlsx');
  const sheets = await readExcelFile(workbook.bytes);
  expect(sheets[0]?.data).toContainEqual(expect.arrayContaining(['2031-03-04', '2', 'Duck pond', missed, 'Adopted']));
  expect(sheets[3]?.data.flat()).toContain('Ada Finch');
  expect(JSON.stringify(sheets)).not.toMatch(/Zebedee|Boris|203[234]-/);
  await page.getByLabel('Format').selectOption('pdf');
  const pdfs = Object.keys(unzipSync((await download('Download ZIP (pdf)')).bytes));
  expect(pdfs.filter((name) => name.endsWith('.pdf'))).toEqual([
    expect.stringMatching(/^2031-03-04 .*Parish Council\.pdf$/),
  ]);
  await page.getByLabel('Format').selectOption('bagit');
  await shows('preserves the original files unchanged');
});
