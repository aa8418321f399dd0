// A scan's text layer with many non-words competes with our OCR.
import { expect, it } from 'vitest';
import type { PageJudgement } from '#extractors/judgement/judgement.ts';
import { failedPage, type OcrPage } from '#pipeline/readers/ocr/ocr-page.ts';
import { ocrAndCache, ocr as ocrStage } from '#pipeline/stages/ocr.ts';
import type { Context } from '#pipeline/stages/stage.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import { clogged, layers, linesOf, minutes, scans } from '#tests/extractors/spelling/pages.ts';
import { documentOf } from '#tests/extractors/typeset.ts';
import { sampleContext } from '../samples.ts';

const original = { path: '/scan.pdf', name: 'scan.pdf', sha256: 'a'.repeat(64), size: 1 };
const clean = [...minutes.da, ...minutes.da];
const worn = clogged(minutes.da);

/** Page 1 has a good layer and page 2 a poor one. OCR reads `text`. */
function setUp(text: readonly string[], failed: OcrPage['failed'] = null) {
  const pages = layers(clean, worn);
  const judgements = pages.map(
    ({ number }): PageJudgement => ({ page: number, layer: 'true', trust: 0.9, reason: 'hidden-layer', regions: [] }),
  );
  const content = { document: { ...documentOf(clean, worn), pages }, judgements, language: 'da' };
  const asked: number[] = [];
  const context: Context = {
    ...sampleContext(openMemoryStore()),
    note: () => undefined,
    async recognise({ page, languages, inspection }) {
      const empty = failedPage(page, [...languages], null);
      if (inspection) return { ...empty, inspection: { erasedWords: [], textPictures: [] } };
      asked.push(page);
      const { words = [], styles = [] } = scans(text)[0] ?? {};
      return { ...empty, failed, styles, words: words.map((word) => ({ ...word, confidence: word.confidence ?? 1 })) };
    },
  };
  const run = async () => (await ocrStage.run({ original, content }, context)).content.pages;
  return { content, context, asked, run };
}

it('replaces a poor layer that OCR reads better, and runs no OCR on a good one', async () => {
  const { asked, run } = setUp(clean);
  const [good, poor] = await run();
  expect(asked).toEqual([2]);
  expect(good).toMatchObject({ textSource: 'text-layer', layerFinding: 'hidden-layer' });
  expect(poor).toMatchObject({ textSource: 'ocr', layerFinding: 'poor-layer' });
  expect(linesOf(poor)).toEqual(clean);
  expect(poor?.poorText).toBeUndefined();
});

it.each([
  ['has more errors', clogged(minutes.da, 1), null],
  ['misses half of the page', minutes.da, null],
  ['exceeds a limit', [], 'limit'],
] as const)('keeps and corrects the layer if OCR %s', async (_case, text, failed) => {
  const [, page] = await setUp(text, failed).run();
  expect(page).toMatchObject({ textSource: 'text-layer', layerFinding: 'hidden-layer', failed: null, poorText: true });
  expect(linesOf(page)).toEqual(clean);
});

it('gives the same pages if another machine has run the OCR', async () => {
  const { content, context, asked, run } = setUp(clean);
  await ocrAndCache(original, content, [2], context);
  expect(asked).toEqual([2]);
  expect(await run()).toEqual(await setUp(clean).run());
  expect(asked).toEqual([2]);
});
