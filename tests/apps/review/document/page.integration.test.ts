import { mkdtempDisposable } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { degrees, PDFName, PDFNumber, type PDFPage } from '@cantoo/pdf-lib';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { temporaryKey } from '#apps/server/access-keys.ts';
import { serve } from '#apps/server/serve.ts';
import { jbig2Page, jpxPage } from '#fixtures/hostile/pictures.ts';
import { appendInput } from '#pipeline/store/edits/repository.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { axeFindings, launchBrowser, openTab } from '../browser.ts';
import { correct, highlightedText, openDocument, pagesShown, press, recordOf, selectText, upload } from './driver.ts';
import { inkOn } from './ink.ts';
import { clubMinutes, scannedPdf, textPdf } from './pdfs.ts';

const cleanup = new AsyncDisposableStack();
afterAll(() => cleanup.disposeAsync());
const reviewer = temporaryKey(['review', 'write'], 'Edith');
const [reader, visitor] = [temporaryKey(['read'], 'Felix'), temporaryKey(['public'], 'Greta')];
const folder = cleanup.use(await mkdtempDisposable(path.join(os.tmpdir(), 'minutebook-'))).path;
const server = await serve({
  store: folder,
  keys: [reviewer, reader, visitor].map(({ accessKey }) => accessKey),
  configuration: { ...defaultConfiguration, ocrLanguages: ['eng'] },
  host: '127.0.0.1',
  port: 0,
  jobs: 1,
  redis: null,
  takeFrom: null,
  publicEndpoint: null,
  logLevel: 'silent',
});
cleanup.defer(() => server.close());
const api = { address: server.address, key: reviewer.key };
const headers = { authorization: `Bearer ${api.key}`, 'content-type': 'application/json' };
const browser = cleanup.use(await launchBrowser());
const { page } = cleanup.use(await openTab(browser, `${api.address}/#key=${api.key}`));

const eventually = (check: () => Promise<unknown>) => vi.waitFor(check, { timeout: 30_000 });
const row = (text: string) => page.locator('.fact', { hasText: text }).first();
const quoted = () => page.locator('.inspector q').textContent();

async function show(pdf: Uint8Array | Promise<Uint8Array>, query = '', name?: string): Promise<string> {
  const id = await upload(api, await pdf, name);
  await openDocument(page, id + query);
  return id;
}

async function pointAt(word: string): Promise<void> {
  const box = (await page.locator('.words text', { hasText: word }).first().boundingBox()) ?? expect.fail(word);
  await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2);
}

describe('on the rendered page', () => {
  const lines = clubMinutes(2020);
  const cropped = (turn: number, unit: number) => (sheet: PDFPage) => {
    sheet.setCropBox(40, 400, 500, 420);
    sheet.setRotation(degrees(turn));
    sheet.node.set(PDFName.of('UserUnit'), PDFNumber.of(unit));
  };
  const expectHighlightOnInk = () =>
    eventually(async () => {
      const { covered, blackCovered, margins } = await inkOn(page);
      expect(covered).toBeGreaterThan(0.99);
      expect(blackCovered).toBe(0);
      expect(margins).toHaveLength(2);
      expect(Math.max(...margins)).toBeLessThan(10);
    });

  it.each([
    ['a turned page', () => textPdf([lines], (sheet) => sheet.setRotation(degrees(90)))],
    ['a cropped page', () => textPdf([lines], cropped(0, 1))],
    ['a turned, cropped and scaled page', () => textPdf([lines], cropped(270, 1.5))],
    ['a sideways, skewed scan', () => scannedPdf(lines)],
  ])('highlights and selections follow the words of %s', async (_name, make) => {
    await show(make(), '?fact=/items/1/decisions/0');
    await expectHighlightOnInk();

    await pointAt('accounts');
    await page.mouse.down();
    await pointAt('agenda');
    await page.mouse.up();
    await eventually(async () => expect(await quoted()).toBe('accounts were sent out with the agenda.'));

    await pointAt('winter');
    await page.mouse.down();
    await page.mouse.up();
    expect(await page.getByRole('option', { selected: true }).textContent()).toContain('resolved to approve');
    await press(page, 'Shift+T', '-');
    await expectHighlightOnInk();
  });

  it.each([jbig2Page, jpxPage])('the bundled decoders draw %o', async (make) => {
    await show(make());
    expect((await inkOn(page)).black).toBeGreaterThan(200);
  });

  it('a large file is read in ranges, and only the pages in view are drawn', async () => {
    const pdf = textPdf([lines, ...Array(29).fill([])], ({ doc: { context } }) =>
      context.register(context.stream(new Uint8Array(300_000))),
    );
    const response = page.waitForResponse(/original$/);
    await show(pdf);
    expect((await response).status()).toBe(206);
    await page.locator('.page-number').fill('25');
    await press(page, 'Enter');
    await page.locator('[data-page="25"] canvas').waitFor();
    expect(await page.locator('.pdf-page').count()).toBeLessThan(6);
  });
});

describe('correcting', () => {
  it('works from the keyboard', async () => {
    const id = await show(textPdf([clubMinutes(2021)]), '?item=i1');
    const items = async () => (await recordOf(api, id)).items;
    await press(page, 't', 'ArrowDown', 'End', ...Array(3).fill('ArrowLeft'), 'Shift+ArrowLeft');
    expect(await quoted()).toBe('Dexter Oakes');
    await correct(page, 'a');
    await correct(page, 'ArrowDown', 'v');
    await correct(page, 'e', '5', 'Enter');
    await selectText(page, 'Map of');
    await correct(page, 'p', 'b');
    expect((await recordOf(api, id)).attendance.at(-1)?.name).toBe('Dexter Oakes');
    expect(await items()).toMatchObject([
      { votes: [{ counts: { yes: 5, no: 1 } }] },
      {},
      { attachments: [{ name: 'Map of the lake' }] },
    ]);

    await correct(page, 'u');
    await selectText(page, 'Map of the lake');
    await correct(page, 's');
    await correct(page, 'c');
    expect((await items()).slice(2)).toMatchObject([{ attachments: [] }, { title: 'Map of the lake', public: false }]);
    await correct(page, 'o');
    await correct(page, 'm');
    expect(await items()).toHaveLength(3);
  });

  it('applies keys that are pressed during a save to the facts that were meant', async () => {
    const id = await show(textPdf([clubMinutes(2022)]), '?fact=/attendance/0');
    const typed = Promise.withResolvers<void>();
    await page.route(/corrections$/, (route) => typed.promise.then(() => route.continue()), { times: 1 });
    for (const name of ['Alma Quill', 'Alma Quill', 'Bruno Marlow']) {
      await page.locator('.fact.kind-attendee', { hasText: name }).click();
      await press(page, 'x');
    }
    await selectText(page, 'Dexter Oakes');
    await press(page, 'a', 'e', 'r');
    typed.resolve();
    expect(await page.getByLabel('Name').inputValue()).toBe('Dexter Oakes');
    expect(await recordOf(api, id)).toMatchObject({
      attendance: [{ name: 'Cora Tennant' }, { name: 'Dexter Oakes' }],
      review: { status: 'corrected' },
    });
  });

  it('reports a conflict, keeps the form, and loses neither edit', async () => {
    const id = await show(textPdf([clubMinutes(2023)]), '?fact=/attendance/1');
    await press(page, 'e');
    await page.getByLabel('Party').fill('Blue');
    const url = `${api.address}/v1/documents/${id}/corrections`;
    const { revision } = await (await fetch(url, { headers })).json();
    const edits = [
      { op: 'delete', fact: 'p1' },
      { op: 'set', fact: 'p2', values: { status: 'remote' } },
    ];
    await fetch(url, { method: 'POST', headers, body: JSON.stringify({ revision, edits }) });
    await press(page, 'Enter');
    expect(await page.getByRole('alert').textContent()).toContain('changed elsewhere');
    expect(await axeFindings(page)).toEqual([]);
    await correct(page, 'Enter');
    expect((await recordOf(api, id)).attendance[0]).toMatchObject({
      name: 'Bruno Marlow',
      party: 'Blue',
      status: 'remote',
    });
  });

  it('adds, moves and removes a meeting boundary, and shades the other meeting', async () => {
    const id = await show(textPdf([clubMinutes(2024)]));
    const expectShadeAbove = (word: string) =>
      eventually(async () => {
        const shade = await page.locator('.other-meeting.before').boundingBox();
        const first = await page.locator('.words text', { hasText: word }).first().boundingBox();
        expect(Math.abs(Number(shade?.y) + Number(shade?.height) - Number(first?.y))).toBeLessThan(15);
      });
    await selectText(page, 'Repair of');
    await correct(page, 'Shift+B');
    await page.getByRole('link', { name: 'Part of the next meeting' }).click();
    await expectShadeAbove('Repair');
    await selectText(page, 'Summer');
    await correct(page, 'Shift+S');
    await expectShadeAbove('Summer');
    await page.getByText('Meeting 2 of 2').waitFor();
    await correct(page, 'Shift+M');
    expect(page.url()).toContain(id);
    expect((await recordOf(api, id)).items).toHaveLength(3);
  });
});

it('shows markup as text, runs no PDF script, and has no serious axe findings', async () => {
  const markup = '<img src=x onerror=alert(1)>';
  const pdf = textPdf([clubMinutes(2019, `Regatta ${markup}`)], ({ doc }) => doc.addJavaScript('open', 'app.alert(1)'));
  await show(pdf, '?item=i3', `${markup}.pdf`);
  expect(await highlightedText(page)).toContain(markup);
  await row('Body').dblclick();
  await page.keyboard.insertText(`Board ${markup}`);
  await correct(page, 'Enter');
  expect(await page.locator('.document-title').textContent()).toMatch(/^Board <img.*<img.*\.pdf$/s);
  await selectText(page, markup);
  for (const name of ['Facts', 'History', 'Details']) {
    await page.getByRole('tab', { name }).click();
    expect(await page.getByRole('tabpanel').textContent()).toContain(markup);
    expect(await page.locator('main img').count()).toBe(0);
    expect(await axeFindings(page)).toEqual([]);
  }
  await press(page, '?');
  expect(await page.getByRole('dialog').textContent()).toContain('Mark reviewed');
  expect(await axeFindings(page)).toEqual([]);
  await press(page, 'Escape');
});

it('shows supplied metadata, and a correction whose text is no longer found', async () => {
  const id = await upload(api, await textPdf([clubMinutes(2017)]));
  const place = { page: 1, box: [70, 700, 40, 10] };
  const changes = [{ op: 'add', role: 'decision', anchors: [{ ...place, last: place, quote: 'Sell the flagpole' }] }];
  const data = { formatVersion: '1.0.0', author: 'Hugo', time: '2020-01-01T12:00:00Z', changes };
  await appendInput(await openFolderStore(folder, { create: false }), id, () => ({
    kind: 'correction',
    at: { page: 1, side: 0, y: 0.8 },
    data,
  }));
  const body = JSON.stringify({ shelfMark: 'A 12/3' });
  expect((await fetch(`${api.address}/v1/documents/${id}/metadata`, { method: 'PATCH', headers, body })).ok).toBe(true);
  await openDocument(page, id);
  await page.getByRole('tab', { name: 'Details' }).click();
  expect(await page.getByRole('tabpanel').textContent()).toContain('A 12/3');
  await page.getByRole('button', { name: 'Show', exact: true }).click();
  expect(await page.getByRole('tabpanel').textContent()).toMatch(/Hugo.*Text not found.*Sell the flagpole/);
});

it('offers a read key no editing, and a public key neither pages nor closed items', async () => {
  const id = await show(textPdf([clubMinutes(2018)]), '?item=i3');
  await correct(page, 'c');
  const link = `${api.address}/documents/${id}?item=i2#key=`;

  await using reading = await openTab(browser, link + reader.key);
  await pagesShown(reading.page);
  await press(reading.page, 'e', 'x');
  expect(await reading.page.locator('main').textContent()).toMatch(/Summer regatta\s+Closed/);
  expect(await reading.page.getByRole('button', { name: /Edit|Delete|Undo|Mark|Save/ }).count()).toBe(0);

  await using visiting = await openTab(browser, link + visitor.key, { locale: 'da' });
  expect(await visiting.page.getByRole('listbox', { name: 'Oplysninger' }).textContent()).toMatch(
    /Vedtaget +The board/,
  );
  expect(await visiting.page.content()).not.toMatch(/regatta|canvas|original"/);
  if (process.env.SCREENSHOTS)
    await visiting.page.screenshot({ path: path.join(process.env.SCREENSHOTS, 'public.png') });
  const suggestions = `${api.address}/v1/documents/${id}/suggestions`;
  const statusFor = async (key: string) =>
    (await fetch(suggestions, { headers: { authorization: `Bearer ${key}` } })).status;
  expect(await Promise.all([visitor.key, reader.key, reviewer.key].map(statusFor))).toEqual([403, 403, 200]);
  expect(await axeFindings(visiting.page)).toEqual([]);
});
