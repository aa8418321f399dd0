// Combining the readings of two OCR engines.
import { describe, expect, it } from 'vitest';
import { boundsOf, type HocrLine } from '../../../../pipeline/ocr/engine/hocr.ts';
import { combined } from '../../../../pipeline/ocr/second-engine/combination.ts';

const common = new Set('the meeting was held on to paid mr he a blev på pa møde'.split(' '));
const frequency = (word: string) => (common.has(word) ? 1e-3 : 1e-9);

/** Each character is 10 pixels wide, and a row 40 high. */
function line(text: string, confidence: number, row = 0): HocrLine {
  const words = Array.from(text.matchAll(/\S+/g), ({ 0: word, index }) => ({
    text: word,
    bounds: [10 * index, 40 * row, 10 * (index + word.length), 40 * row + 20] as const,
    confidence,
  }));
  return { bounds: boundsOf(words), baseline: [40 * row + 20, 40 * row + 20], words };
}

/** The first three rows have black ink, and the rest is pale. */
const grey = { width: 400, height: 200, pixels: new Uint8Array(400 * 200).fill(200).fill(0, 0, 400 * 120) };
const combine = (first: HocrLine[], second: HocrLine[]) => combined(first, second, grey, frequency);
const textOf = (lines: HocrLine[]) => lines.map(({ words }) => words.map(({ text }) => text).join(' '));

describe('where the engines differ', () => {
  it.each([
    ['a word beats a non-word', 'tho meeting', 'the mooting', 'the meeting'],
    ['a heavy full stop is no letter', 'Mre He Quill', 'Mr. H. Quill', 'Mr. H. Quill'],
    ['a letter beats a symbol', 'Mr. ¥. Quill', 'Mr. N. Quill', 'Mr. N. Quill'],
    ['a dropped space comes back', 'paid to the', 'paid tothe', 'paid to the'],
    ['a split word is joined', 'the meet ing', 'the meeting', 'the meeting'],
    ['a diacritic stays', 'blev på møde', 'blev pa mode', 'blev på møde'],
    ['the second engine reads a name', 'Mr. Quoll', 'Mr. Quell', 'Mr. Quell'],
    ['a word that it skipped stays', 'held a meeting', 'held   meeting', 'held a meeting'],
  ])('%s', (_, first, second, expected) => {
    expect(textOf(combine([line(first, 0.75)], [line(second, 0.95)]))).toEqual([expected]);
  });

  it.each([
    ['1963', '1968'],
    ['4:30', '4130'],
    ['1.500', '1,500'],
    ['81', 'Bl'],
  ])('the number is uncertain: %s and %s', (first, second) => {
    const [word, number] = combine([line(`paid ${first}`, 0.96)], [line(`paid ${second}`, 0.99)])[0]?.words ?? [];
    expect(word?.confidence).toBeGreaterThan(0.9);
    expect(number?.confidence).toBeLessThanOrEqual(0.7);
  });

  it("a typewriter's l in a number is no disagreement", () => {
    expect(combine([line('61', 0.6)], [line('6l', 0.99)])[0]?.words).toMatchObject([{ text: '61', confidence: 0.9 }]);
  });
});

describe('what only one engine found', () => {
  const [top, bottom] = [line('the meeting was held', 0.9), line('Mr. Quill was paid', 0.9, 2)];
  const both = textOf([top, bottom]);

  it('a missed line takes its place', () => {
    const lines = combine([top, bottom], [top, line('on 3 May 1961', 0.97, 1), bottom]);
    expect(textOf(lines)).toEqual([both[0], 'on 3 May 1961', both[1]]);
  });

  it('a sure line that was not read again stays', () => {
    expect(combine([top, bottom], [top])).toMatchObject([top, bottom]);
  });

  it.each([
    ['show-through', [], [line('Mr. Holm', 0.99, 4)]],
    ['show-through that Tesseract guessed at', [line('Nx. Hcln', 0.2, 4)], [line('Mr. Holm', 0.99, 4)]],
    ['a scribble', [], [line('Appd 3/4', 0.6, 1)]],
    ['a tick', [], [line('v', 0.99, 1)]],
    ['specks', [line('ip , 4', 0.3, 1)], []],
  ])('%s gives no words', (_, first, second) => {
    expect(textOf(combine([top, ...first, bottom], [top, ...second, bottom]))).toEqual(both);
  });
});
