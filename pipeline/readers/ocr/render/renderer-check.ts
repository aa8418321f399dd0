// Checks that this installation can render pages, before a page is called damaged.
import fs from 'node:fs';
import type { OcrLimits } from '#pipeline/system/limits.ts';
import { pageImage } from './page-image.ts';
import { dataFolder, openDrawable } from './pdf-drawing.ts';
import { testPdf } from './test-page.ts';

/** pdf.js takes an image whose decoder is missing for a damaged one. */
const decoders = ['jbig2.wasm', 'openjpeg.wasm'];

/** Dots per inch. */
const resolution = 72;

/** Rejects with the cause if the renderer does not work. */
export async function checkRenderer(limits: OcrLimits): Promise<void> {
  for (const decoder of decoders) fs.accessSync(dataFolder('wasm') + decoder);
  const pdf = await openDrawable(testPdf(), limits);
  const { placed } = await pageImage(pdf, 1, 0, limits, resolution).finally(pdf.close);
  if (placed.image.pixels.every((pixel) => pixel === 255)) throw new Error('The test page was rendered blank.');
}
