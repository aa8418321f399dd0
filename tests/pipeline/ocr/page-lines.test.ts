// The lines of ink on a page: pale ones, underlined ones, and those of another sheet.
import { describe, expect, it } from 'vitest';
import type { HocrLine } from '#pipeline/readers/ocr/engine/hocr.ts';
import { accountForInk } from '#pipeline/readers/ocr/ink/accounting.ts';
import { pageLinesOf } from '#pipeline/readers/ocr/lines/page-lines.ts';
import { blobsOf } from '#pipeline/readers/ocr/preprocess/blobs.ts';
import type { GreyImage } from '#pipeline/readers/ocr/preprocess/grey-image.ts';
import { inkOf } from '#pipeline/readers/ocr/preprocess/ink.ts';
import { withoutUnderlines } from '#pipeline/readers/ocr/preprocess/underlines.ts';

const resolution = 200;

/** A white page with rows of letters, each 12 dots wide and 18 high, 18 dots from one to the next. */
function page(rows: readonly { y: number; grey: number; letters: number }[]): GreyImage {
  const [width, height] = [600, 400];
  const pixels = new Uint8Array(width * height).fill(255);
  for (const { y, grey, letters } of rows)
    for (let letter = 0; letter < letters; letter += 1)
      for (let row = y; row < y + 18; row += 1) {
        const left = row * width + 100 + 18 * letter;
        pixels.fill(grey, left, left + 12);
      }
  return { width, height, pixels };
}

const black = { y: 100, grey: 20, letters: 20 };

function linesOf(image: GreyImage) {
  const ink = inkOf(image);
  return pageLinesOf(blobsOf(inkOf(withoutUnderlines(image, ink, blobsOf(ink), resolution))), resolution);
}

/** What is read besides the black line, and the darkest grey of each image that the engine is given. */
async function found(image: GreyImage, confidence = 0.95, others: HocrLine[] = []) {
  const darkest: number[] = [];
  const read = async ({ width, height, pixels }: GreyImage): Promise<HocrLine[]> => {
    darkest.push(pixels.reduce((min, grey) => Math.min(min, grey)));
    const bounds = [0, 0, width, height] as const;
    return [{ bounds, baseline: [height, height], words: [{ text: 'Registered', bounds, confidence }] }];
  };
  const bounds = [100, 100, 460, 118] as const;
  const known: HocrLine = { bounds, baseline: [118, 118], words: [{ text: 'Minutes', bounds, confidence: 0.95 }] };
  const reading = { engine: { read, close: async () => {} }, resolution, languages: [] };
  const { lines } = await accountForInk(image, [known, ...others], reading);
  return { darkest, lines: lines.slice(1) };
}

it('begins a large heading with its capital, which is too tall for a letter of text', () => {
  const image = page([]);
  const draw = (left: number, top: number) => {
    for (let row = top; row < 150; row += 1) image.pixels.fill(20, row * 600 + left, row * 600 + left + 24);
  };
  draw(60, 100);
  for (let letter = 0; letter < 10; letter += 1) draw(100 + 34 * letter, 114);
  expect(linesOf(image).own).toMatchObject([{ bounds: [60, 100, 430, 150] }]);
});

describe('a line of pale print', () => {
  it('is read by itself, with its ink made dark', async () => {
    const { darkest, lines } = await found(page([black, { y: 300, grey: 190, letters: 12 }]));
    expect(lines).toMatchObject([{ baseline: [318, 318], words: [{ text: 'Registered' }] }]);
    expect(darkest).toEqual([expect.toSatisfy((grey: number) => grey < 30)]);
  });

  it.each([
    ['as light as paper', { y: 300, grey: 245, letters: 12 }],
    ['of a few letters, as stains are', { y: 300, grey: 190, letters: 3 }],
  ])('is not looked for where it is %s', async (_, row) =>
    expect((await found(page([black, row]))).darkest).toEqual([]),
  );

  it('is none when its words are doubtful, as those from the back of the sheet are', async () =>
    expect((await found(page([black, { y: 300, grey: 190, letters: 12 }]), 0.5)).lines).toEqual([]));

  it('is on another sheet, like all pale lines, if one of them runs into a dark line', async () => {
    const image = page([black, ...[80, 300].map((y) => ({ y, grey: 190, letters: 12 }))]);
    expect(await found(image)).toEqual({ darkest: [], lines: [] });
    const bounds = [100, 300, 310, 318] as const;
    const read: HocrLine = { bounds, baseline: [318, 318], words: [{ text: 'Registered', bounds, confidence: 0.95 }] };
    expect((await found(image, 0.95, [read])).lines).toEqual([]);
  });
});

describe('a dark line', () => {
  it('is found once', () => {
    const { own } = linesOf(page([black, { y: 300, grey: 30, letters: 12 }]));
    expect(own.map(({ letters }) => letters.length)).toEqual([20, 12]);
  });

  it('keeps a first letter that touches the next line', () => {
    const image = page([black, { ...black, y: 134 }]);
    for (let y = 118; y < 134; y += 1) image.pixels.fill(20, y * image.width + 100, y * image.width + 103);
    expect(linesOf(image).own.map(({ bounds }) => bounds)).toEqual([
      [100, 100, 454, 118],
      [100, 134, 454, 152],
    ]);
  });

  it('is found if its letters touch an underline', () => {
    const image = page([black]);
    for (const y of [118, 119]) image.pixels.fill(20, y * image.width + 100, y * image.width + 460);
    expect(linesOf(image).own).toMatchObject([{ bounds: [100, 100, 454, 118] }]);
  });
});
