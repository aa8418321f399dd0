// A checked page of a release that read through markers is kept only if no marker lies over its words.
// One of a release that read through tape is kept, and its covered words are withheld.
import { afterAll, expect, it } from 'vitest';
import type { OcrPage } from '#pipeline/readers/ocr/ocr-page.ts';
import { openOcrPool } from '#pipeline/readers/ocr/pool.ts';
import { readPages } from '#pipeline/readers/ocr/read-pages.ts';
import { gzipped } from '#pipeline/store/objects/cache.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import { ocrStages } from '#pipeline/system/config/ocr-version.ts';
import { sampleContext, sampleDocument } from '../samples.ts';
import { scanOf } from './paddle/scan-file.ts';
import { marked, typescripts, typewritten } from './typescripts.ts';

const pool = await openOcrPool({ size: 1 });
afterAll(() => pool.close());
const page = await typewritten(typescripts.dan.slice(3, 6));
const { engine: _, ...old } = await pool.recognise({ path: scanOf(page), page: 1, images: 1, languages: ['dan'] });

/** Reads a scan whose store has `kept` from an earlier stage. */
async function readKept(path: string, kept: OcrPage, stage: number) {
  const original = { path, name: 'scan.pdf', sha256: 'a'.repeat(64), size: 1 };
  const store = openMemoryStore();
  const isPaddle = kept.engine === 'paddle';
  await store.putIfAbsent(keys.ocr(original.sha256, `d389841e-${isPaddle ? 'paddle-' : ''}dan`, 1), gzipped(kept));
  const scan = {
    original,
    judged: { document: sampleDocument(''), judgements: [], language: 'da' },
    reading: { stage, version: 'd389841e', engine: isPaddle ? ('paddle' as const) : ('tesseract.js' as const) },
    sample: [],
    requestFor: () => ({ path, page: 1, images: 1 }),
  };
  const context = { ...sampleContext(store), note: () => undefined, recognise: pool.recognise };
  return (await readPages(scan, [1], context))[0];
}

it.each([
  ['highlighter', 180, true],
  ['a dark marker', 100, false],
  ['a black marker', 60, false],
])('with %s over a name', async (_, grey, isKept) => {
  const found = await readKept(scanOf(marked(page, { grey, rows: [1, 1], columns: [7, 15] })), old, ocrStages.first);
  expect(found?.engine === undefined).toBe(isKept);
  expect(found?.words.some(({ text, underMarker }) => text === 'Thygesen' && !underMarker)).toBe(isKept);
});

it.each<[number, OcrPage['engine']]>([
  [ocrStages.first, undefined],
  [ocrStages.withOneEngine, 'tesseract'],
  [ocrStages.withOneEngine, 'paddle'],
])('with tape over a name that stage %i has read with %s', async (stage, engine) => {
  const underStroke = marked(
    { ...page, pixels: page.pixels.map(() => 255) },
    { grey: 0, rows: [1, 1], columns: [7, 15] },
  );
  const pixels = page.pixels.map((grey, at) => (underStroke.pixels[at] === 0 ? 237 + 0.07 * grey : grey));
  const found = await readKept(scanOf({ ...page, pixels }), { ...old, ...(engine && { engine }) }, stage);
  expect(found?.words).toEqual(
    old.words.map((word) => (word.text === 'Thygesen' ? { ...word, underMarker: true } : word)),
  );
});
