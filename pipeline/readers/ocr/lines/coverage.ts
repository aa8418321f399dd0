// Matches the words that OCR has read with the lines of ink on their page.
import type { HocrLine, HocrWord } from '../engine/hocr.ts';
import type { Blob } from '../preprocess/blobs.ts';
import { isPrint } from './page-lines.ts';
import { baselineAt, type TextLine } from './text-lines.ts';
import { rereading as t } from './thresholds.ts';

/** The words that reach into the bounds of a line. */
export function wordsNear({ bounds: [left, top, right, bottom] }: TextLine, lines: readonly HocrLine[]): HocrWord[] {
  return lines.flatMap(({ words }) =>
    words.filter(({ bounds }) => bounds[1] < bottom && bounds[3] > top && bounds[0] < right && bounds[2] > left),
  );
}

/** Whether a word is about as high as a line, and has its middle at the height of the line's letters. */
export function liesOn(line: TextLine, { bounds: [left, top, right, bottom] }: HocrWord): boolean {
  const rise = (baselineAt(line, (left + right) / 2) - (top + bottom) / 2) / line.size;
  return rise >= t.wordMiddle.min && rise <= t.wordMiddle.max && bottom - top <= t.tallestWord * line.size;
}

export function lettersOutside(line: TextLine, words: readonly HocrWord[]): Blob[] {
  return line.letters.filter(({ left, top, right, bottom }) => {
    const [x, y] = [(left + right) / 2, (top + bottom) / 2];
    return !words.some(
      ({ bounds }) =>
        x >= bounds[0] - t.edge && x <= bounds[2] + t.edge && y >= bounds[1] - t.edge && y <= bounds[3] + t.edge,
    );
  });
}

export function isMostlyOutside(line: TextLine, words: readonly HocrWord[]): boolean {
  return lettersOutside(line, words).length > line.letters.length / 2;
}

/** The lines of print of which less than half has been read. */
export function unreadLines(inkLines: readonly TextLine[], lines: readonly HocrLine[]): TextLine[] {
  return inkLines.filter(isPrint).filter((line) => {
    const words = wordsNear(line, lines).filter(({ confidence }) => confidence >= t.readWord);
    return isMostlyOutside(line, words);
  });
}
