// Finds the strip of the facing page that the scan of a bound book includes.
//
//    greed ┃ Parish Council            the edge of the image cuts its lines, and the fold divides it from the page
//    as not┃ Minutes of the meeting
import type { HocrWord, PixelBounds } from '../engine/hocr.ts';
import { lettersAmong } from '../lines/text-lines.ts';
import { facingStrips as t } from '../restore-thresholds.ts';
import { blobsOf } from './blobs.ts';
import { cropped, type GreyImage, mirrored } from './grey-image.ts';
import { upTo } from './ink.ts';
import type { Reading } from './orientation.ts';

/** Given an upright page on white paper. `resolution` is in dpi. */
export function facingStripsOf(page: GreyImage, resolution: number): PixelBounds[] {
  const { width, height } = page;
  const reach = Math.round(t.widest * width);
  const left = stripWidth(cropped(page, [0, 0, reach, height], 0), resolution);
  const right = stripWidth(mirrored(cropped(page, [width - reach, 0, width, height], 0)), resolution);
  const strips: PixelBounds[] = [
    [0, 0, left, height],
    [width - right, 0, width, height],
  ];
  return strips.filter(([from, , to]) => to > from);
}

/** Its words, in pixels of the page. */
export async function readStrip(
  page: GreyImage,
  strip: PixelBounds,
  { engine, resolution, languages }: Reading,
): Promise<HocrWord[]> {
  const image = cropped(page, strip, 0);
  const lines = await engine.read(image, resolution, languages);
  return lines
    .flatMap(({ words }) => words)
    .map(({ bounds: [left, top, right, bottom], ...word }) => ({
      ...word,
      bounds: [strip[0] + left, top, strip[0] + right, bottom],
    }));
}

/** Zero if the left edge has no strip. A page that is cropped close to its own text has no fold. */
function stripWidth(side: GreyImage, resolution: number): number {
  const blobs = blobsOf(upTo(t.shadow, side));
  const letters = lettersAmong(blobs, resolution);
  if (letters.filter(({ left }) => left <= t.edge * resolution).length < t.cutLines) return 0;
  const fold = blobs.find(
    ({ left, top, bottom, ink }) =>
      left > t.narrowest * resolution &&
      bottom - top > t.foldLength * side.height &&
      ink > t.foldWidth * resolution * (bottom - top),
  );
  if (!fold || fold.right === side.width) return 0;
  return letters.filter(({ right }) => right < fold.left).length >= t.minLetters ? (fold.left + fold.right) >> 1 : 0;
}
