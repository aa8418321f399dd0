// Which pages count as handwritten or are restored, and how several readings are combined.
import { describe, expect, it } from 'vitest';
import { chanceOf } from '#fixtures/chance.ts';
import type { HocrLine } from '#pipeline/readers/ocr/engine/hocr.ts';
import { hasUnreadScript, isHandwriting } from '#pipeline/readers/ocr/inspect/handwriting.ts';
import { withoutStrayMarks } from '#pipeline/readers/ocr/postprocess/stray-marks.ts';
import { voted } from '#pipeline/readers/ocr/postprocess/voting.ts';
import { blobsOf } from '#pipeline/readers/ocr/preprocess/blobs.ts';
import { cropped, type GreyImage, turned } from '#pipeline/readers/ocr/preprocess/grey-image.ts';
import { inkOf } from '#pipeline/readers/ocr/preprocess/ink.ts';
import { darkest } from '#pipeline/readers/ocr/preprocess/morphology.ts';
import { scaled } from '#pipeline/readers/ocr/preprocess/resize.ts';
import { restored } from '#pipeline/readers/ocr/preprocess/restore.ts';
import { cursive, curved, typed, worn } from './old-pages.ts';
import { linesAt, rendered } from './pictured.ts';

const blobsIn = (image: GreyImage) => blobsOf(inkOf(image));
const top = (drawing: string) => rendered(drawing, 200, 320);
const print = await top(linesAt(780, typed));
const script = await top(cursive());

describe('handwriting', () => {
  it('is detected, also sideways, unless OCR could read the page', () => {
    expect([script, turned(script, 90)].map((image) => isHandwriting(blobsIn(image), 200, 0.3))).toEqual([true, true]);
    expect(isHandwriting(blobsIn(script), 200, 0.8)).toBe(false);
  });

  it('is detected at any resolution by its lines, unless OCR has read them', async () => {
    const page = await rendered(cursive(), 120);
    expect([hasUnreadScript(page, 0), hasUnreadScript(turned(page, 90), 0), hasUnreadScript(page, 200)]).toEqual([
      true,
      true,
      false,
    ]);
  });

  const chance = chanceOf(1);
  const grain = { width: 100, height: 100, pixels: Uint8Array.from({ length: 10_000 }, () => chance.int(0, 255)) };
  it.each<[string, () => GreyImage | Promise<GreyImage>]>([
    ['a blank page', () => top('')],
    ['print', () => print],
    ['smeared print', () => darkest(print, 2)],
    ['a grainy photograph', () => scaled(grain, 10)],
    ['a line drawing', () => rendered(cursive(true))],
  ])('is not seen in %s', async (_, image) => {
    expect(isHandwriting(blobsIn(await image()), 200, 0)).toBe(false);
    expect(hasUnreadScript(await image(), 0)).toBe(false);
  });
});

describe('restoring', () => {
  const restore = (image: GreyImage) => restored(image, blobsIn(image), 200);
  const rowsWithInk = (image: GreyImage) =>
    new Set(blobsIn(image).flatMap(({ top, bottom }) => Array.from({ length: bottom - top }, (_, y) => top + y))).size;

  it('leaves clean print alone, also in columns and with a dashed rule', async () => {
    const column = typed.map((line) => line.slice(0, 42));
    expect(restore(print)).toBeNull();
    expect(restore(await top(`${linesAt(780, column)} ${linesAt(777, column, 290)}`))).toBeNull();
    expect(restore(await top(linesAt(780, [...typed, '- '.repeat(20)])))).toBeNull();
  });

  it('straightens curved lines', () => {
    expect(rowsWithInk(curved(print))).toBeGreaterThan(1.25 * rowsWithInk(print));
    expect(rowsWithInk(restore(curved(print))?.sharp ?? script)).toBeLessThan(1.15 * rowsWithInk(print));
  });

  it('blackens the letters of a worn ribbon and erases show-through', async () => {
    const page = worn(await top(`${linesAt(780, typed)} 0.8 g ${linesAt(620, typed)}`));
    const darkestBelow = (image: GreyImage, y: number) =>
      cropped(image, [0, y, image.width, image.height], 0).pixels.reduce((min, grey) => Math.min(min, grey));
    const sharp = restore(page)?.sharp ?? page;
    expect(darkestBelow(page, 550)).toBeLessThan(230);
    expect([darkestBelow(sharp, 0), darkestBelow(sharp, 550)]).toEqual([0, 255]);
  });
});

describe('voting', () => {
  const line = (y: number, ...words: [string, number][]): HocrLine => ({
    bounds: [0, y, 100 * words.length, y + 20],
    baseline: [y + 20, y + 20],
    words: words.map(([text, confidence], i) => ({ text, confidence, bounds: [100 * i, y, 100 * i + 80, y + 20] })),
  });
  const wordsOf = (lines: HocrLine[]) => lines.flatMap(({ words }) => words.map((w) => `${w.text} ${w.confidence}`));

  const votedWords = (one: HocrLine, other: HocrLine) => wordsOf([{ ...one, words: voted(one.words, other.words) }]);

  it('takes the word of which a reading is much surer, and doubts a disputed number', () => {
    const first = line(0, ['Narch', 0.6], ['meeting', 0.8], ['1951', 0.96], ['14', 0.9]);
    const second = line(0, ['March', 0.8], ['meating', 0.85], ['1957', 0.9], ['14,', 0.8]);
    expect(votedWords(first, second)).toEqual(['March 0.8', 'meeting 0.8', '1951 0.7', '14 0.9']);
  });

  it('drops noise in the margin, but not item numbers', () => {
    const lines = [line(0, ['ny', 0.3], ['Roads', 0.9], ['ip', 0.5]), line(50, ['b)', 0.4], ['Drains', 0.9])];
    expect(wordsOf(withoutStrayMarks(lines))).toEqual(['Roads 0.9', 'b) 0.4', 'Drains 0.9']);
  });

  it('drops a tick after a name, but not a cross, a number or a short surname', () => {
    const ends = ['v', '~', 'X', '4', 'Ek'].map((end, row) => line(50 * row, ['Anton', 0.9], [end, 0.5]));
    const kept = withoutStrayMarks([...ends, line(300, ['Signed', 0.9], ['Chairman', 0.9])]).slice(0, -1);
    expect(kept.map(({ words }) => words[1]?.text)).toEqual([undefined, undefined, 'X', '4', 'Ek']);
  });
});
