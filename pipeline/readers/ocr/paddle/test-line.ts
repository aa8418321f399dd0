// Has the models read a built-in line. Their checksums do not show that they work with this machine's runtime.
import { ocrLimits } from '#pipeline/system/limits.ts';
import type { Engine } from '../engine/engine.ts';
import { textOf } from '../engine/hocr.ts';
import { cropped } from '../preprocess/grey-image.ts';
import { pageImage } from '../render/page-image.ts';
import { openDrawable } from '../render/pdf-drawing.ts';
import { testLines, testPdf } from '../render/test-page.ts';

/** Dots per inch. */
const resolution = 150;
/** Of the test page's height: the part above its second line. */
const firstLine = 0.41;

/** Rejects unless the engine finds the line and reads every character of it. The user's limits do not apply. */
export async function checkReading(engine: Engine): Promise<void> {
  const pdf = await openDrawable(testPdf(), ocrLimits);
  const { image } = (await pageImage(pdf, 1, 0, ocrLimits, resolution).finally(pdf.close)).placed;
  const top = cropped(image, [0, 0, image.width, Math.round(firstLine * image.height)], 0);
  const read = textOf((await engine.read(top, resolution, [])).flatMap(({ words }) => words));
  if (read !== testLines[0]) throw new Error(`The OCR models read the test line as "${read}".`);
}
