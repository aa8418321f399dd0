// Erases the underlines that touch their letters. Tesseract takes them and the letters for one shape.
import { underlines as t } from '../restore-thresholds.ts';
import type { Blob } from './blobs.ts';
import { cropped, type GreyImage, white } from './grey-image.ts';
import { type Ink, withoutRules } from './ink.ts';

/** Returns `image` itself if it has none. `blobs` are those of `ink`, and `resolution` is in dpi. */
export function withoutUnderlines(image: GreyImage, ink: Ink, blobs: readonly Blob[], resolution: number): GreyImage {
  const wide = blobs.filter(
    ({ left, top, right, bottom }) =>
      right - left >= t.length * resolution &&
      bottom - top >= t.height.min * resolution &&
      bottom - top <= t.height.max * resolution,
  );
  const erased = wide.flatMap((blob) => underlineOf(blob, ink, resolution));
  if (erased.length === 0) return image;
  const pixels = image.pixels.slice();
  for (const at of erased) pixels[at] = white;
  return { ...image, pixels };
}

/** The indices of its pixels and its grey edges, except where a descender crosses it. */
function underlineOf({ left, top, right, bottom }: Blob, ink: Ink, resolution: number): number[] {
  const part = cropped(ink, [left, top, right, bottom], 1);
  const letters = withoutRules(part, t.run * resolution).pixels;
  const columns = Array.from({ length: right - left }, (_, x) => {
    const at = (y: number): number => (y - top + 1) * part.width + x + 1;
    const rows = Array.from({ length: bottom - top }, (_, y) => top + y).filter(
      (y) => part.pixels[at(y)] !== letters[at(y)],
    );
    const [first = 0, last = 0] = [rows[0], rows.at(-1)];
    if (first < (top + bottom) / 2 || last - first > t.thickness * resolution) return null;
    const [isAbove, isBelow] = [letters[at(first - 1)] === 1, letters[at(last + 1)] === 1];
    if (isAbove && isBelow) return [];
    return [...(isAbove ? [] : [first - 1]), ...rows, ...(isBelow ? [] : [last + 1])].map(
      (y) => y * ink.width + left + x,
    );
  }).filter((column) => column !== null);
  const share = right - left < t.long * resolution ? t.share.short : t.share.long;
  return columns.length >= share * (right - left) ? columns.flat() : [];
}
