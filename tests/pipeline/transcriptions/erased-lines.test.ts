// The check for blacked-out words on photographs, and on lines whose word boxes are estimated.
import { expect, it } from 'vitest';
import { erasedWords } from '#pipeline/readers/ocr/inspect/erased-words.ts';

/** One character for each word: `w` is written, `#` blacked out and a space bare. Each string is a line. */
function erasedIn(rows: string[], paper: number, isEstimated: boolean) {
  const [width, height] = [400, 20 * rows.length];
  const pixels = Uint8Array.from({ length: width * height }, (_, at) => {
    const mark = rows[Math.floor(at / width / 20)]?.[Math.floor((at % width) / 100)];
    return mark === '#' || (mark === 'w' && at % 5 === 0) ? 20 : paper;
  });
  const words = rows.flatMap((row, y) =>
    [...row].map((_, x) => ({ x, y, sideways: false, hasLetters: true, ...(isEstimated && { line: String(y) }) })),
  );
  const placed = { left: 0, top: 0, scaleX: 1, scaleY: 1, pageWidth: width, pageHeight: height };
  return erasedWords(
    { ...placed, image: { width, height, pixels } },
    words.map(({ x, y, ...word }) => ({ ...word, box: [100 * x + 5, 20 * y, 90, 20] })),
  );
}

it('does not take the paper of a dim photograph for a black box', () => {
  expect(erasedIn(['wwww', 'w#ww'], 95, false)).toEqual({ erasedWords: [5] });
});

it('drops an estimated line that is partly blacked out or wholly erased, but not one with a gap', () => {
  const rows = ['w#ww', 'w ww', '    ', 'wwww', 'wwww'];
  expect(erasedIn(rows, 240, true)).toEqual({ erasedWords: [0, 1, 2, 3, 8, 9, 10, 11] });
});

it('notices estimated lines that lie on bare paper', () => {
  expect(erasedIn(['w   ', '    '], 240, true)).toEqual({ erasedWords: [], misaligned: true });
});
