// Restores the opening quotation mark of „Zur Linde“ from its ink. PP-OCR has no such character.
import type { HocrLine, HocrWord } from '../engine/hocr.ts';
import { capitalHeight } from '../ink/leftover.ts';
import { baselineAt } from '../lines/text-lines.ts';
import type { Blob } from '../preprocess/blobs.ts';
import { lowQuotes as t } from './thresholds.ts';

export function withLowQuotes(lines: readonly HocrLine[], blobs: readonly Blob[]): readonly HocrLine[] {
  if (!lines.some(({ words }) => words.some(({ text }) => /.["“”]/u.test(text)))) return lines;
  return lines.map((line) => {
    const capital = capitalHeight([line]);
    const own = blobs.filter(
      ({ top, bottom, left }) => top < baselineAt(line, left) && bottom > baselineAt(line, left) - capital / 2,
    );
    const isComma = ({ left, top, bottom }: Blob): boolean =>
      top > baselineAt(line, left) - t.rise * capital &&
      bottom > baselineAt(line, left) &&
      bottom - top >= t.height * capital;
    const quoted = (word: HocrWord, at: number): HocrWord => {
      const [left, top, right, bottom] = word.bounds;
      const from = Math.max(left - t.reach * capital, (line.words[at - 1]?.bounds[2] ?? 0) + t.space * capital);
      const [first, second] = own
        .filter((blob) => blob.left >= from && blob.left < right)
        .sort((one, other) => one.left - other.left);
      if (!first || !second || !/^[\p{L}\p{N}]/u.test(word.text) || !isComma(first)) return word;
      if (!isComma(second) && first.right - first.left < first.bottom - first.top) return word;
      return {
        ...word,
        text: `„${word.text}`,
        bounds: [Math.min(left, first.left), top, right, Math.max(bottom, first.bottom)],
      };
    };
    return { ...line, words: line.words.map(quoted) };
  });
}
