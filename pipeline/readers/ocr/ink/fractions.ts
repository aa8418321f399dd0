// Tells a per cent sign from the ½, ¼ or ¾ that Tesseract reads as one. Its models have no fractions.
import type { HocrWord } from '../engine/hocr.ts';
import { blobsOf } from '../preprocess/blobs.ts';
import { cropped, type GreyImage, white, withGreys } from '../preprocess/grey-image.ts';
import { upTo } from '../preprocess/ink.ts';

/** Of 255. The rings of worn type are closed only in some of them. */
const thresholds = [60, 100, 140, 180, 210];

/** Whether a number has a per cent sign without a ring at the upper left. */
export function mayBeFraction({ text, bounds }: HocrWord, page: GreyImage): boolean {
  const at = text.indexOf('%');
  if (!/\d%/u.test(text)) return false;
  const [left = 0, top = 0, right = 0, bottom = 0] = bounds.map(Math.round);
  // The sign is up to twice as wide as a digit.
  const start = ((right - left) * at) / (text.length + 1);
  const negative = withGreys(cropped(page, [left, top, right, bottom], 1), (grey) => white - grey);
  return !thresholds.some((threshold) =>
    blobsOf(upTo(threshold, negative)).some(
      (hole) => hole.top > 0 && hole.left > start && hole.bottom <= negative.height / 2 + 1,
    ),
  );
}
