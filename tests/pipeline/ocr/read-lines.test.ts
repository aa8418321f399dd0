// Which lines of ink are read, and which readings count.
import { describe, expect, it } from 'vitest';
import type { HocrLine, PixelBounds } from '#pipeline/readers/ocr/engine/hocr.ts';
import { unreadLines } from '#pipeline/readers/ocr/lines/coverage.ts';
import type { LineReader } from '#pipeline/readers/ocr/lines/line-reader.ts';
import { readLines } from '#pipeline/readers/ocr/lines/read-lines.ts';
import { textLinesOf } from '#pipeline/readers/ocr/lines/text-lines.ts';
import type { Blob } from '#pipeline/readers/ocr/preprocess/blobs.ts';

/** Letters of 20 dots at 200 dots per inch, one beside the other from `x` on, standing on `baseline`. */
function letters(count: number, x: number, baseline: number): Blob[] {
  return Array.from({ length: count }, (_, i) => ({
    left: x + i * 18,
    top: baseline - 20,
    right: x + i * 18 + 13,
    bottom: baseline,
    ink: 120,
  }));
}

function line(text: string, bounds: PixelBounds, confidence = 0.95): HocrLine {
  const [left, top, , bottom] = bounds;
  const words = text.split(' ').map((word, i) => ({
    text: word,
    bounds: [left + i * 60, top, left + i * 60 + 50, bottom] as const,
    confidence,
  }));
  return { bounds, baseline: [bottom, bottom], words };
}

/** A reader that says the same of every part, and notes which parts it was asked for. */
function reader(text: string, confidence = 0.95) {
  const parts: PixelBounds[] = [];
  const read: LineReader = async ({ bounds }) => {
    parts.push(bounds);
    return text === '' ? [] : line(text, bounds, confidence).words;
  };
  return { parts, read };
}

const readInk = (known: readonly HocrLine[] | null, blobs: readonly Blob[], read: LineReader) =>
  readLines(known, { own: textLinesOf(blobs), xHeight: 20 }, read);

const heading = line('Election of a chair', [200, 280, 430, 300]);
const textOf = (lines: readonly HocrLine[]) => lines.map(({ words }) => words.map(({ text }) => text).join(' '));

describe('letters before a line', () => {
  it('are its number when they are read as one', async () => {
    const { parts, read } = reader('1.');
    expect(textOf(await readInk([heading], letters(1, 160, 300), read))).toEqual(['1. Election of a chair']);
    expect(parts[0]?.[2]).toBeLessThan(200);
  });

  it.each(['12.', '4-A', '7.2', '§ 3', 'b)', 'iv.'])('may be %s', async (mark) => {
    const [found] = await readInk([heading], letters(2, 140, 300), reader(mark).read);
    expect(textOf(found ? [found] : [])).toEqual([`${mark} Election of a chair`]);
  });

  it.each([
    ['a word', 'oe', 0.95],
    ['read with doubt', '7.', 0.4],
    ['nothing', '', 1],
  ])('are left where they are %s', async (_, text, confidence) =>
    expect(textOf(await readInk([heading], letters(1, 160, 300), reader(text, confidence).read))).toEqual([
      'Election of a chair',
    ]),
  );

  it('belong to no line on another level or far off', async () => {
    const { parts, read } = reader('1.');
    await readInk([heading], [...letters(1, 160, 330), ...letters(1, 20, 300)], read);
    expect(parts).toEqual([]);
  });
});

describe('a line that was read with the whole page', () => {
  const ink = letters(12, 200, 300);

  it('is replaced by a surer reading, and only by that', async () => {
    const garbled = line('Elcctlon ol a chalr', [200, 280, 430, 300], 0.6);
    const textAfter = async (text: string, confidence: number) =>
      textOf(await readInk([garbled], ink, reader(text, confidence).read));
    expect(await textAfter('Election of a chair', 0.9)).toEqual(['Election of a chair']);
    expect(await textAfter('Eieetion ot o cnair', 0.3)).toEqual(['Elcctlon ol a chalr']);
  });

  it('counts as unread without words, unlike a signature', () => {
    const signature = ink.map((blob, at) => ({ ...blob, bottom: blob.bottom + 8 * ((at % 3) - 1) }));
    expect(unreadLines(textLinesOf(ink), []).map(({ bounds }) => bounds)).toEqual([[200, 280, 411, 300]]);
    expect(unreadLines(textLinesOf(ink), [heading])).toEqual([]);
    expect(unreadLines(textLinesOf(signature), [])).toEqual([]);
  });
});

describe('a page that is read by line alone', () => {
  it('has a line read once, or twice if it is unsure or has a number', async () => {
    const readings = async (text: string, confidence: number) => {
      const { parts, read } = reader(text, confidence);
      await readInk(null, letters(14, 200, 400), read);
      return parts.length;
    };
    expect(await readings('The accounts were approved', 0.95)).toBe(1);
    expect(await readings('The accounts were approved', 0.6)).toBe(2);
    expect(await readings('The accounts of 1951', 0.95)).toBe(2);
  });
});

describe('a row of letters', () => {
  it('that no line covers is read as a line', async () =>
    expect(textOf(await readInk([heading], letters(14, 200, 400), reader('The accounts were approved').read))).toEqual([
      'Election of a chair',
      'The accounts were approved',
    ]));

  it('is left out where the reading is doubtful: a signature, a drawing', async () =>
    expect(textOf(await readInk([heading], letters(14, 200, 400), reader('Tke aooounls vvere', 0.5).read))).toEqual([
      'Election of a chair',
    ]));

  it('is not read again where words cover it', async () => {
    const { parts, read } = reader('again');
    await readInk([heading], letters(3, 200, 300), read);
    expect(parts).toEqual([]);
  });
});
