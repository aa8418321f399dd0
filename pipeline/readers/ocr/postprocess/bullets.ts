// Detects list bullets by their shape, because Tesseract skips or misreads them.
//
//    •  Approval of the accounts        nothing, `*`, `°` or `e` is read where the disc is
//    ╰─ a disc at half the height of lowercase letters

import type { HocrLine, HocrWord } from '../engine/hocr.ts';
import type { Blob } from '../preprocess/blobs.ts';
import { bullets as t } from '../thresholds.ts';

const bullet = '•';

/** Given the lines of a page and its blobs, returns the lines with their bullets. `resolution` in dpi. */
export function withBullets(
  lines: readonly HocrLine[],
  blobs: readonly Blob[],
  resolution: number,
): readonly HocrLine[] {
  const discs = discsOf(blobs, resolution);
  if (discs.length === 0) return lines;
  return lines.map((line) => {
    const beside = discs.filter((disc) => isOnLevel(disc, line));
    return beside.length === 0 ? line : { ...line, words: withFirst(line, renamed(line.words, beside, blobs), beside) };
  });
}

/** Round blobs, of a size that is there more than once: a single one is noise. */
function discsOf(blobs: readonly Blob[], resolution: number): readonly Blob[] {
  const discs = blobs.filter((blob) => isDisc(blob, resolution));
  const alike = (one: Blob, other: Blob): boolean =>
    one !== other && Math.abs(breadth(one) - breadth(other)) <= t.unevenness * breadth(one) + 1;
  return discs.filter((disc) => discs.some((other) => alike(disc, other)));
}

function isDisc(blob: Blob, resolution: number): boolean {
  const [wide, high] = [breadth(blob), blob.bottom - blob.top];
  const [short, long] = [Math.min(wide, high), Math.max(wide, high)];
  return (
    short >= t.disc.min * resolution &&
    long <= t.disc.max * resolution &&
    long <= t.roundness * short + 1 &&
    blob.ink >= t.fullness * wide * high
  );
}

function breadth({ left, right }: Blob): number {
  return right - left;
}

/** The middle of a disc stands so far over the baseline as the middle of a lowercase letter does. */
function isOnLevel({ left, right, top, bottom }: Blob, line: HocrLine): boolean {
  const { bounds, baseline } = line;
  const high = bounds[3] - bounds[1];
  const rise = (baseline[0] + baseline[1]) / 2 - (top + bottom) / 2;
  const isNear = right > bounds[0] - t.reach * high && left < bounds[2];
  return isNear && rise >= t.rise.min * high && rise <= t.rise.max * high;
}

/** Symbols that are one disc and nothing else are bullets, whatever they were read as. */
function renamed(words: readonly HocrWord[], discs: readonly Blob[], blobs: readonly Blob[]): readonly HocrWord[] {
  return words.map((word, at) => {
    // A clogged letter within a sentence is a disc, too.
    if (at > 0 && /^\p{L}/u.test(word.text) && /^\p{Ll}/u.test(words[at + 1]?.text ?? '')) return word;
    if (word.text.length > t.maxSymbolLength || !discs.some((disc) => isWithin(disc, word))) return word;
    return blobs.filter((blob) => isWithin(blob, word)).length === 1 ? { ...word, text: bullet, confidence: 1 } : word;
  });
}

function isWithin({ left, top, right, bottom }: Blob, { bounds }: HocrWord): boolean {
  const [x, y] = [(left + right) / 2, (top + bottom) / 2];
  return x >= bounds[0] && x <= bounds[2] && y >= bounds[1] && y <= bounds[3];
}

/** A disc before the first word is a word of its own. */
function withFirst(line: HocrLine, words: readonly HocrWord[], discs: readonly Blob[]): readonly HocrWord[] {
  const [first] = words;
  if (first === undefined) return words;
  const gap = t.gap * (line.bounds[3] - line.bounds[1]);
  const before = discs.filter(({ right }) => right <= first.bounds[0] - gap);
  const disc = before.toSorted((one, other) => other.left - one.left)[0];
  if (disc === undefined) return words;
  const { left, top, right, bottom } = disc;
  const mark: HocrWord = { text: bullet, bounds: [left, top, right, bottom], confidence: 1 };
  return [mark, ...(isSymbol(first) ? words.slice(1) : words)];
}

/** A symbol that may be the misread bullet, with an inaccurate box. */
function isSymbol({ text }: HocrWord): boolean {
  return text.length <= t.maxSymbolLength && !/[\p{L}\p{N}([]/u.test(text);
}
