// In Chromium: connecting a model, and what a run says about itself. The tests build on each other.
import { mkdtempDisposable, readFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { answerTo, factsOf, minutes, pointerTo } from '#tests/assist/samples.ts';
import { cursive } from '#tests/pipeline/ocr/old-pages.ts';
import { rendered, wholePage, withImage } from '#tests/pipeline/ocr/pictured.ts';
import { completion, type Scripted, startScriptedModel } from '#tests/servers/model.ts';
import { makePdf } from '../command.ts';
import { axeFindings, goTo, launchBrowser, openTab, startReview } from './browser.ts';
import { correct, pagesShown, recordOf, selectText, upload } from './document/driver.ts';
import { textPdf } from './document/pdfs.ts';

const key = 'test-key-5f2a';
const handwritten = [
  'Little Marsh Parish Council',
  'Minutes of the meeting held on 4 March 1921',
  'Present: Ada Finch, Boris Plum, Cora Reed',
  '1. Duck pond',
  'The clerk had two quotations.',
  'RESOLVED that the railing be painted.',
  '2. Footpaths',
  'The stile by the mill is loose.',
];
const lines = handwritten.map((text, at) => ({ y: 115 + 33 * at, text }));
const transcription = { rotation: 0, regions: [{ kind: 'body', left: 110, right: 870, lines }] };

function answer(text: string): Scripted {
  if (typeof text !== 'string') return completion(transcription);
  const { items, ...rest } = answerTo(text);
  const closed = pointerTo(text, 'by the mill');
  return completion({
    ...rest,
    items: items.map((item) => ({ ...item, closed: item.number === '3' ? closed : null })),
  });
}

/** They come before the answers. */
const faults: Scripted[] = [];
const cleanup = new AsyncDisposableStack();
afterAll(() => cleanup.disposeAsync());
const endpoint = cleanup.use(await startScriptedModel((text) => faults.shift() ?? answer(text)));
const store = cleanup.use(await mkdtempDisposable(path.join(os.tmpdir(), 'minutebook-'))).path;
const server = await startReview(store);
cleanup.defer(() => server.close());
const { page } = cleanup.use(await openTab(cleanup.use(await launchBrowser()), server.url));
const add = async (year: number) =>
  upload(server, await textPdf([minutes(year).flatMap((line) => [line, ''])]), `marsh-${year}.pdf`);
const first = await add(2031);

const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
const dialogText = () => page.getByRole('dialog').textContent();
async function shows(text: string, view: string): Promise<void> {
  await page.getByText(text).first().waitFor();
  expect(await axeFindings(page, `model-${view}`)).toEqual([]);
}
async function api(route: string, body?: object) {
  const headers = { authorization: `Bearer ${server.key}`, ...(body && { 'content-type': 'application/json' }) };
  const init = body ? { method: 'POST', body: JSON.stringify(body) } : {};
  return (await fetch(`${server.address}/v1/${route}`, { headers, ...init })).json();
}

it('drops the key with its address, explains a failed test, and remembers all but the key', async () => {
  await goTo(page, 'Manage');
  await click('Connect a model');
  await page.getByRole('radio', { name: 'Mistral' }).check();
  expect(await page.getByLabel('Address').inputValue()).toBe('https://api.mistral.ai/v1');
  await page.getByLabel('API key').fill('meant-for-another');
  await shows('Show the models', 'provider');
  await page.getByRole('radio', { name: 'Other' }).check();
  await page.getByLabel('Address').fill(endpoint.url);
  expect(await page.getByLabel('API key').inputValue()).toBe('');
  await page.getByLabel('API key').fill(key);
  await click('Show the models');
  await page.getByLabel('Model', { exact: true }).fill('wren:120b-cloud');
  await shows('Your minutes will leave this computer', 'cloud');
  await page.getByLabel('Model', { exact: true }).fill('');
  await page.getByRole('radio', { name: 'scripted' }).check();
  faults.push(
    { status: 403, body: '<html>This category is not allowed.</html>' },
    { status: 401, body: { error: { message: `Incorrect API key provided: ${key}` } } },
    { status: 429, headers: { 'retry-after': '500' }, body: { error: { message: 'Slow down.' } } },
  );
  await click('Test and connect');
  await shows('A firewall or proxy blocked', 'firewall');
  await click('Retry');
  await shows('did not accept the API key', 'wrong-key');
  expect(await page.getByRole('alert').textContent()).not.toMatch(/5f2a|MINUTEBOOK/);
  await click('Retry');
  await shows('takes no more requests', 'quota');
  await click('Retry');
  await page.getByLabel('Input price').fill('3');
  await page.getByLabel('Output price').fill('15');
  await shows('A typical meeting takes', 'choice');
  await click('Estimate');
  await shows('Cost, about', 'estimate');
  await click('New selection');
  await click('Disconnect');
  await page.reload();
  await shows('scripted was connected last time', 'offer-again');
  await click('Connect a model');
  await shows('Test and connect', 'remembered');
  const values = await page
    .locator('.model-run .field input')
    .evaluateAll((all) => all.map((input) => (input as HTMLInputElement).value));
  expect(values).toEqual([endpoint.url, '', 'scripted']);
  await page.getByLabel('API key').fill(key);
  await click('Test and connect');
  expect(await page.getByLabel('Output price').inputValue()).toBe('15');
  expect(await readFile(path.join(store, 'settings', 'model.json'), 'utf8')).not.toContain(key);
});

it('does not call a failed run finished, and estimates again before a retry', async () => {
  await click('Estimate');
  faults.push({ status: 402, body: { error: { message: 'Payment required.' } } });
  await click('Send 1 meeting');
  await shows('no credit left', 'failed');
  expect(await dialogText()).toContain('The run failed.');
  expect(await dialogText()).not.toMatch(/Finished|Undo/);
  const sent = endpoint.received.length;
  await click('Retry');
  await page.getByText('Tokens to send').waitFor();
  expect(endpoint.received).toHaveLength(sent);
});

it('shows the estimate of one document, the wait for a quota, the changes and what is newly withheld', async () => {
  await page.goto(`/documents/${first}`);
  const sent = endpoint.received.length;
  await click('Ask the model');
  await shows('Cost, about', 'document-estimate');
  expect(endpoint.received).toHaveLength(sent);
  faults.push({ status: 429, headers: { 'retry-after': '5' }, body: { error: { message: 'Slow down.' } } });
  await click('Send');
  await page.getByText('The run continues by itself at').waitFor();
  await shows('What changed in 1 meeting', 'document-result');
  expect(await dialogText()).toMatch(/Decisions10.*Newly withheld from the public \(1\).*Footpaths/s);
  await click('Back to the document');
});

it('names the learning of a profile, and saves a correction to a document that it has read again', async () => {
  await pagesShown(page);
  const before = await api(`documents/${first}/corrections`);
  for (const year of [2032, 2033]) await add(year);
  const { id } = await api('model/runs', { modelReads: 'all', learnProfiles: true });
  const activities = new Set<string>();
  const state = async () => {
    const status = await api(`model/runs/${id}/status`);
    activities.add(status.activity);
    return status.state;
  };
  await expect.poll(state, { timeout: 200_000 }).toBe('done');
  await api(`model/runs/${id}/send`, {});
  await expect.poll(state, { timeout: 200_000 }).toBe('done');
  expect([...activities]).toEqual(expect.arrayContaining(['read', 'learn']));
  expect((await api(`documents/${first}/corrections`)).revision).not.toBe(before.revision);

  const saved = page.waitForResponse((response) => response.request().method() === 'POST' && response.ok());
  await selectText(page, 'The clerk had two quotations.');
  await page.keyboard.press('d');
  await saved;
  await page.locator('#tab-history', { hasText: 'History 1' }).waitFor();
  expect(await page.getByRole('alert').count()).toBe(0);
  await correct(page, 'r');
  expect((await recordOf(server, first)).review?.status).toBe('reviewed');
});

it('confirms no facts that the model has changed since the reviewer saw them', async () => {
  const id = await add(2034);
  await page.goto(`/documents/${id}`);
  await pagesShown(page);
  expect(await api(`documents/${id}/assist`, {})).toMatchObject({ status: 'applied' });
  await page.keyboard.press('r');
  await shows('has just changed these facts', 'reread');
  expect((await recordOf(server, id)).review?.status).not.toBe('reviewed');
});

it('transcribes a handwritten page after an estimate, and sends no text', async () => {
  const id = await upload(server, withImage(wholePage, await rendered(cursive())), 'book.pdf');
  await page.goto(`/documents/${id}`);
  const sent = endpoint.received.length;
  await shows('This page is handwritten', 'handwritten');
  expect(await page.getByRole('button', { name: 'Ask the model' }).count()).toBe(0);
  await click('Transcribe this page');
  await shows('Pages to send as images', 'transcribe-estimate');
  expect(endpoint.received).toHaveLength(sent);
  const before = await recordOf(server, id);
  const started = page.waitForResponse(/\/send$/);
  await click('Send');
  await shows('Pages transcribed', 'transcribe-result');
  await click('Back to the document');
  await shows('RESOLVED that the railing', 'transcribed');
  expect(endpoint.received).toHaveLength(sent + 1);
  expect(await page.getByText('This page is handwritten').count()).toBe(0);
  expect((await recordOf(server, id)).meeting.date).toBe('1921-03-04');

  const run = `model/runs/${(await (await started).json()).id}`;
  await api(`${run}/undo`, {});
  await expect.poll(() => api(`${run}/status`), { timeout: 200_000 }).toMatchObject({ state: 'done', problem: null });
  const after = await recordOf(server, id);
  expect([factsOf(after), after.extraction.pages]).toEqual([factsOf(before), before.extraction.pages]);
});

it('lists an uploaded handwritten page as partly read, and an invoice as no minutes', async () => {
  await goTo(page, 'Manage');
  await page.addLocatorHandler(page.getByRole('button', { name: 'Read without the models' }).first(), (offer) =>
    offer.click(),
  );
  const files = {
    'book.pdf': Buffer.concat([withImage(wholePage, await rendered(cursive())), Buffer.from('\n')]),
    'invoice.pdf': await makePdf([{ lines: ['Invoice no. 2041', 'Elm Joinery Ltd', 'Total due £600.00'] }]),
  };
  const row = (name: string) => page.getByRole('listitem').filter({ hasText: name });
  for (const [name, bytes] of Object.entries(files)) {
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), click('Upload minutes')]);
    await chooser.setFiles({ name, mimeType: 'application/pdf', buffer: Buffer.from(bytes) });
    await row(name)
      .getByText(/Partly read|Not minutes/)
      .waitFor();
  }
  expect(await row('book.pdf').textContent()).toContain('Partly read');
  expect(await row('invoice.pdf').textContent()).toContain('Not minutes');
});
