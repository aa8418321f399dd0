// Restores a typewriter's heavy full stops from their ink. The model reads them as letters, or leaves them out.
//
//    Mr● J● Holm      Mro Je. Holm      →      Mr. J. Holm
import { isHeavyStop } from '#pipeline/readers/ocr/lines/punctuation.ts';
import { quantile } from '#pipeline/readers/ocr/lines/text-lines.ts';
import { punctuation as t } from '#pipeline/readers/ocr/lines/thresholds.ts';
import type { Blob } from '#pipeline/readers/ocr/preprocess/blobs.ts';
import type { ReadCharacter } from './recognition.ts';

/** `blobs` are those of the line's strip, and `baseline` is a row of it. */
export function withHeavyStops(
  characters: readonly ReadCharacter[],
  blobs: readonly Blob[],
  baseline: number,
): ReadCharacter[] {
  const heights = characters
    .filter(({ text }) => 'acemnorsuvwxz'.includes(text))
    .map(({ x }) =>
      Math.max(0, ...blobs.map(({ left, top, right, bottom }) => (left <= x && x < right ? bottom - top : 0))),
    );
  const xHeight = quantile(heights.filter(Boolean), 0.5);
  const result = [...characters];
  for (const stop of blobs.filter((blob) => endsWord(blob, blobs, baseline, xHeight))) {
    const isOnStop = ({ x }: ReadCharacter): boolean => x >= stop.left - t.halo && x < stop.right + xHeight / 2;
    const own = result.filter(isOnStop);
    const at = result.filter(({ x }) => x < stop.left - t.halo).length;
    if (!/[\p{L}\p{N})]/u.test(result[at - 1]?.text ?? '') || !own.every(({ text }) => 'aeos.•'.includes(text)))
      continue;
    // With a full stop after it, a letter that the model is sure of only lies a little to the right of its ink.
    if (own.length > 1 && (own[0]?.probability ?? 0) > t.sureLetter) continue;
    result.splice(at, own.length, {
      text: '.',
      x: (stop.left + stop.right) / 2,
      probability: 1,
      spaceBefore: 0,
      variants: [],
    });
  }
  return result;
}

/** A solid dot right after a letter, with a space after it and nothing above it. */
function endsWord(blob: Blob, blobs: readonly Blob[], baseline: number, xHeight: number): boolean {
  const { left, top, right, bottom, ink } = blob;
  if (right - left < t.heavy * xHeight || ink < t.solid * (right - left) * (bottom - top)) return false;
  if (!isHeavyStop(blob, { baseline, xHeight })) return false;
  const others = blobs.filter((other) => other !== blob && other.ink >= t.speck * ink);
  return (
    others.some((other) => other.right <= left && other.right > left - xHeight) &&
    !others.some((other) => other.right > left && other.left < right + xHeight)
  );
}
