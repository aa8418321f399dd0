// Reads words again without their footnote marks, which Tesseract takes for digits: `$950²` as `$9507`.
import type { HocrLine, HocrWord, PixelBounds } from '../engine/hocr.ts';
import { type Blob, boundsAround } from '../preprocess/blobs.ts';
import { superscripts as t } from '../thresholds.ts';

/** A figure or a word, then what a mark is read as. Units (`m²`) and ordinals (`1º`) do not match. */
const marked = /(?:[^\s(]{2}\d|\p{L}{4})[.,]?[\d!?*°®'’"”][.,;:]?$/u;

/** `read` reads a part of the page as one line. */
export async function withoutFootnoteMarks(
  lines: readonly HocrLine[],
  blobs: readonly Blob[],
  read: (part: PixelBounds) => Promise<readonly HocrLine[]>,
): Promise<HocrLine[]> {
  const corrected = new Map<HocrWord, HocrWord>();
  const found = lines.flatMap(({ words }) =>
    words.flatMap((word) => (marked.test(word.text) ? (splitAtMark(word, blobs) ?? []) : [])),
  );
  for (const { word, base, punctuation } of found.slice(0, t.maxWords)) {
    const text = (await read(base)).flatMap(({ words }) => words.map((part) => part.text)).join('');
    const isShortened = word.text.startsWith(text) && text.length >= word.text.length - 3;
    if (isShortened)
      corrected.set(word, {
        ...word,
        text: text + punctuation,
        bounds: [base[0], base[1], word.bounds[2], word.bounds[3]],
      });
  }
  return lines.map((line) => ({ ...line, words: line.words.map((word) => corrected.get(word) ?? word) }));
}

function splitAtMark(
  word: HocrWord,
  blobs: readonly Blob[],
): { word: HocrWord; base: PixelBounds; punctuation: string } | null {
  const [left, top, right, bottom] = word.bounds;
  const own = characters(
    blobs.filter((blob) => blob.left < right && blob.right > left && blob.top < bottom && blob.bottom > top),
  );
  const baseline = own.map((blob) => blob.bottom).sort((a, b) => a - b)[own.length >> 1] ?? bottom;
  const height = baseline - top;
  const tall = own.filter((blob) => blob.bottom - blob.top >= t.height * height);
  const last = tall.findLastIndex((blob) => baseline - blob.bottom < t.rise * height);
  const mark = tall[last + 1];
  // Two raised digits after one or two digits are minutes: `19³⁰`.
  if (!mark || last < 0 || (tall.length > last + 2 && /^[\d.]{3,6}$/u.test(word.text))) return null;
  const base = boundsAround(own.filter((blob) => blob.left < mark.left));
  const stop = own.at(-1);
  const printed = /[.,;:]$/u.exec(word.text)?.[0] ?? '';
  // The mark also makes a full stop read as a comma, which would reach below the baseline.
  const isFullStop = printed === ',' && stop !== undefined && stop.bottom - baseline <= 1;
  return { word, base, punctuation: isFullStop ? '.' : printed };
}

/** Joins blobs that are above each other, since small digits break into pieces. From left to right. */
function characters(blobs: readonly Blob[]): Blob[] {
  const joined: Blob[] = [];
  for (const blob of blobs.toSorted((a, b) => a.left - b.left)) {
    const last = joined.at(-1);
    if (last && blob.left < last.right) [last.left, last.top, last.right, last.bottom] = boundsAround([last, blob]);
    else joined.push({ ...blob });
  }
  return joined;
}
