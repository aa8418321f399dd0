// Dark areas of a page, with and without letters in them.
import { describe, expect, it } from 'vitest';
import { blobsOf } from '#pipeline/readers/ocr/preprocess/blobs.ts';
import type { Ink } from '#pipeline/readers/ocr/preprocess/ink.ts';
import { hasInvertedText } from '#pipeline/readers/ocr/preprocess/inverted-text.ts';

const resolution = 200;

type Area = readonly [left: number, top: number, right: number, bottom: number];

/** A page on which areas are filled one after the other, with ink (1) or with paper (0). */
function page(...areas: readonly (readonly [0 | 1, Area])[]): Ink {
  const [width, height] = [600, 300];
  const pixels = new Uint8Array(width * height);
  for (const [ink, [left, top, right, bottom]] of areas)
    for (let y = top; y < bottom; y += 1) pixels.fill(ink, y * width + left, y * width + right);
  return { width, height, pixels };
}

/** Upright strokes as high as print of 10 points. */
const letters = (ink: 0 | 1, top: number, count: number) =>
  Array.from({ length: count }, (_, at) => [ink, [140 + 14 * at, top, 146 + 14 * at, top + 20]] as const);

const head = [1, [100, 50, 500, 100]] as const;

describe('light letters on a dark ground', () => {
  it.each([
    ['in the head of a table are seen', page(head, ...letters(0, 65, 6)), true],
    [
      'are seen where the borders of the table touch its head',
      page([1, [100, 50, 500, 250]], [0, [103, 100, 497, 247]], ...letters(0, 65, 6)),
      true,
    ],
    ['are not there in ordinary print', page(...letters(1, 65, 20)), false],
    ['are not there in a bar, nor in the dark edge of a copy with a speck', page(head, ...letters(0, 65, 1)), false],
    [
      'are not there in a table with borders alone',
      page([1, [100, 50, 500, 250]], [0, [103, 53, 497, 247]], ...letters(1, 65, 6)),
      false,
    ],
    ['are not there in the hole of a punch', page([1, [20, 50, 70, 100]], ...letters(1, 65, 6)), false],
  ])('%s', (_, ink, expected) => {
    expect(hasInvertedText(ink, blobsOf(ink), resolution)).toBe(expected);
  });
});
