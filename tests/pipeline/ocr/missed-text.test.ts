// Ink that no recognised word covers.
import { describe, expect, it } from 'vitest';
import type { HocrLine, PixelBounds } from '../../../pipeline/ocr/engine/hocr.ts';
import { withMissedText } from '../../../pipeline/ocr/postprocess/missed-text.ts';
import type { Blob } from '../../../pipeline/ocr/preprocess/blobs.ts';

const resolution = 200;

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
  const read = async (part: PixelBounds): Promise<HocrLine[]> => {
    parts.push(part);
    return text === '' ? [] : [line(text, part, confidence)];
  };
  return { parts, read };
}

const heading = line('Election of a chair', [200, 280, 430, 300]);
const textOf = (lines: readonly HocrLine[]) => lines.map(({ words }) => words.map(({ text }) => text).join(' '));

describe('letters before a line', () => {
  it('are its number when they are read as one', async () => {
    const { parts, read } = reader('1.');
    expect(textOf(await withMissedText([heading], letters(1, 160, 300), resolution, read))).toEqual([
      '1. Election of a chair',
    ]);
    expect(parts[0]?.[2]).toBeLessThan(200);
  });

  it.each(['12.', '4-A', '7.2', '§ 3', 'b)', 'iv.'])('may be %s', async (mark) => {
    const [found] = await withMissedText([heading], letters(2, 140, 300), resolution, reader(mark).read);
    expect(textOf(found ? [found] : [])).toEqual([`${mark} Election of a chair`]);
  });

  it.each([
    ['a word', 'oe', 0.95],
    ['read with doubt', '7.', 0.4],
    ['nothing', '', 1],
  ])('are left where they are %s', async (_, text, confidence) =>
    expect(
      textOf(await withMissedText([heading], letters(1, 160, 300), resolution, reader(text, confidence).read)),
    ).toEqual(['Election of a chair']),
  );

  it('belong to no line on another level or far off', async () => {
    const { parts, read } = reader('1.');
    await withMissedText([heading], [...letters(1, 160, 330), ...letters(1, 20, 300)], resolution, read);
    expect(parts).toEqual([]);
  });
});

describe('a row of letters', () => {
  it('that no line covers is read as a line', async () =>
    expect(
      textOf(
        await withMissedText([heading], letters(14, 200, 400), resolution, reader('The accounts were approved').read),
      ),
    ).toEqual(['Election of a chair', 'The accounts were approved']));

  it('is left out where the reading is doubtful: a signature, a drawing', async () =>
    expect(
      textOf(
        await withMissedText([heading], letters(14, 200, 400), resolution, reader('Tke aooounls vvere', 0.5).read),
      ),
    ).toEqual(['Election of a chair']));

  it('is not read again where words cover it', async () => {
    const { parts, read } = reader('again');
    await withMissedText([heading], letters(3, 200, 300), resolution, read);
    expect(parts).toEqual([]);
  });
});
