// The frozen store 0.12.0-scans (see fixtures/stores/README.md), on a machine without the OCR models.
// These expectations must hold for every later release.
import { expect, it } from 'vitest';
import { publicDocumentOf } from '#pipeline/public/document.ts';
import { publicView } from '#pipeline/public/view.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { readText } from '#pipeline/store/records/repository.ts';
import { meetingsIn } from '../pipeline/volumes/samples.ts';
import { cliFor, copyFrozen } from './frozen-store.ts';
import { stringsIn } from './public-text.ts';

async function scansIn(folder: string) {
  const store = await openFolderStore(folder, { create: false });
  const entries = await Array.fromAsync(await meetingsIn(store), async ({ ref, ...record }) => {
    const whole = Buffer.from(await readText(store, record, ref.version)).toString();
    const view = publicView(record, whole);
    // The kind of a decision is no text of the page, and the frozen records have none.
    const items = view.record?.items.map((item) => ({
      ...item,
      decisions: item.decisions.map(({ kind: _, ...rest }) => rest),
    }));
    const text = [publicDocumentOf(record, view, whole)?.text, ...stringsIn(items)].join('\n');
    const { review, extraction } = record;
    return [
      record.file.name,
      { text, clearance: review?.clearance, paddle: extraction.coverage.secondEnginePages },
    ] as const;
  });
  return Object.fromEntries(entries);
}

it('keeps the public text of approved scans from both engines until `reread`, and reads the others again', async () => {
  const { store, json, upgrade } = cliFor(copyFrozen('0.12.0-scans'));
  const { 'unchecked.png': _, ...approved } = await scansIn(store);
  expect(Object.values(approved).map(({ clearance }) => clearance)).toEqual(['cleared', 'cleared']);
  await upgrade('0.12.0-scans');
  expect(await json('status')).toMatchObject({ outdated: 0 });
  expect(await scansIn(store)).toMatchObject({
    ...approved,
    'unchecked.png': { text: expect.stringContaining('blev ikke godkendt') },
  });

  // The limit gives the records a new version, as the next upgrade would.
  await json('reextract', '--apply', '--limit', 'worker.documentSeconds=999');
  expect(await scansIn(store)).toMatchObject(approved);

  await json('reread', '92a526ba', '--pages', 'all', '--ocr-engine', 'tesseract.js');
  expect((await scansIn(store))['names.png']?.text).toMatch(/Hansen moved.*Hanson moved/s);
  expect(await json('verify')).toMatchObject({ faults: [] });
});

it('masks the scan that paddle has read, also before `retry`', async () => {
  const { store, json } = cliFor(copyFrozen('0.12.0-scans'));
  const before = (await scansIn(store))['worn.pdf'];
  expect(before?.text).toMatch(/Hestor █+ was.*Boozeley/s);
  await json('corrections', 'mask', '7c638af5', 'Boozeley');
  expect((await scansIn(store))['worn.pdf']).toEqual({
    ...before,
    text: before?.text.replaceAll('Boozeley', '█'.repeat(8)),
  });
});
