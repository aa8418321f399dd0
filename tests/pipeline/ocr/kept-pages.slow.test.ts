// A checked page of a release that read through markers is kept only if no marker lies over its words.
import { afterAll, expect, it } from 'vitest';
import { ocrStages } from '../../../pipeline/config/ocr-version.ts';
import { openOcrPool } from '../../../pipeline/ocr/pool.ts';
import { readPages } from '../../../pipeline/ocr/read-pages.ts';
import { gzipped } from '../../../pipeline/store/objects/cache.ts';
import { keys } from '../../../pipeline/store/objects/keys.ts';
import { openMemoryStore } from '../../../pipeline/store/objects/memory.ts';
import { sampleContext, sampleDocument } from '../samples.ts';
import { scanOf } from './paddle/scan-file.ts';
import { marked, typescripts, typewritten } from './typescripts.ts';

const pool = await openOcrPool({ size: 1 });
afterAll(() => pool.close());
const page = await typewritten(typescripts.dan.slice(3, 6));
const { engine: _, ...old } = await pool.recognise({ path: scanOf(page), page: 1, images: 1, languages: ['dan'] });

it.each([
  ['highlighter', 180, true],
  ['a dark marker', 100, false],
  ['a black marker', 60, false],
])('with %s over a name', async (_, grey, isKept) => {
  const path = scanOf(marked(page, { grey, rows: [1, 1], columns: [7, 15] }));
  const original = { path, name: 'scan.pdf', sha256: 'a'.repeat(64), size: 1 };
  const store = openMemoryStore();
  await store.putIfAbsent(keys.ocr(original.sha256, 'd389841e-dan', 1), gzipped(old));
  const scan = {
    original,
    judged: { document: sampleDocument(''), judgements: [], language: 'da' },
    reading: { stage: ocrStages.first, version: 'd389841e', engine: 'tesseract.js' as const },
    sample: [],
    requestFor: () => ({ path, page: 1, images: 1 }),
  };
  const [found] = await readPages(scan, [1], {
    ...sampleContext(store),
    note: () => undefined,
    recognise: pool.recognise,
  });
  expect(found?.engine === undefined).toBe(isKept);
  expect(found?.words.some(({ text, underMarker }) => text === 'Thygesen' && !underMarker)).toBe(isKept);
});
