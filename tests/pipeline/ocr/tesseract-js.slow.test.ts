// How the tesseract.js engine loads languages.
import fs from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { content, onePage } from '../../../fixtures/hostile/raw-pdf.ts';
import { ocrLimits } from '../../../pipeline/limits.ts';
import { openTesseractJs } from '../../../pipeline/ocr/engine/tesseract-js.ts';
import type { OcrLanguage } from '../../../pipeline/ocr/languages.ts';
import { pageImage } from '../../../pipeline/ocr/render/page-image.ts';
import { openDrawable } from '../../../pipeline/ocr/render/pdf-drawing.ts';

it('uses exactly the requested languages, and writes no cache files', async () => {
  const bytes = onePage(content(String.raw`BT /F1 14 Tf 60 700 Td (N\346ste m\370de i byr\345det) Tj ET`));
  const pdf = await openDrawable(new Uint8Array(bytes), ocrLimits);
  const { placed } = await pageImage(pdf, 1, 0, ocrLimits).finally(pdf.close);
  const engine = openTesseractJs();
  onTestFinished(engine.close);
  const read = async (...languages: OcrLanguage[]) =>
    (await engine.read(placed.image, 300, languages)).flatMap(({ words }) => words.map(({ text }) => text)).join(' ');

  expect(await read('eng', 'fra', 'dan')).toContain('møde');
  expect(await read('eng')).toMatch(/^N[^æøå]+det$/);
  expect(fs.globSync('*.traineddata')).toEqual([]);
});
