// The patched WebAssembly core must read exactly what the published one reads.
import { afterAll, expect, it } from 'vitest';
import { content, onePage } from '../../../fixtures/hostile/raw-pdf.ts';
import { ocrLimits } from '../../../pipeline/limits.ts';
import { loadCore } from '../../../pipeline/ocr/engine/core/core.ts';
import { patchCore } from '../../../pipeline/ocr/engine/core/patch.ts';
import { openTesseractJs } from '../../../pipeline/ocr/engine/tesseract-js.ts';
import { ocrLanguage } from '../../../pipeline/ocr/languages.ts';
import { pageImage } from '../../../pipeline/ocr/render/page-image.ts';
import { openDrawable } from '../../../pipeline/ocr/render/pdf-drawing.ts';

const patched = openTesseractJs();
const published = openTesseractJs(() => loadCore((core) => core));
afterAll(() => Promise.all([patched.close(), published.close()]));

/** So coarse that the confidences are far from 100 % and react to small differences. */
const resolution = 70;
const text = 'BT /F1 10 Tf 10 10 Td (Item 14b: Vera Mellor moved to pay 3,950.75 for the roof; carried 6-1.) Tj ET';
const pdf = await openDrawable(onePage(content(text), [], { box: '0 0 340 30' }), ocrLimits);
const { image } = (await pageImage(pdf, 1, 0, ocrLimits, resolution)).placed;
await pdf.close();

it('patches the installed core, and leaves any other build as it is', async () => {
  await loadCore((core) => {
    const other = Buffer.concat([core, Buffer.of(0)]);
    expect(patchCore(core).equals(core)).toBe(false);
    expect(patchCore(other) === other).toBe(true);
    return core;
  });
  expect.assertions(2);
});

it.each(ocrLanguage.options)('gives the same words, boxes and confidences with the model %s', async (language) => {
  const lines = await patched.read(image, resolution, [language], { layout: 'line' });
  expect(lines[0]?.words.length).toBeGreaterThan(8);
  expect(lines).toEqual(await published.read(image, resolution, [language], { layout: 'line' }));
});
