// The filters that work on four pixels at a time, against their definition.
import { describe, expect, it } from 'vitest';
import { chanceOf } from '#fixtures/chance.ts';
import { darkest, lightest } from '#pipeline/readers/ocr/preprocess/morphology.ts';

const radius = 2;
const offsets = [-2, -1, 0, 1, 2];

describe.each([
  ['lightest', lightest, Math.max],
  ['darkest', darkest, Math.min],
])('%s', (_, filter, pick) => {
  it.each([20, 21, 22, 23])('picks from the square around each pixel of an image %d wide', (width) => {
    const height = 41;
    const chance = chanceOf(width);
    const pixels = Uint8Array.from({ length: width * height }, () => 256 * chance.next());
    const along = (from: Uint8Array, stride: number): Uint8Array =>
      from.map((grey, at) =>
        at < radius * stride || at >= from.length - radius * stride
          ? grey
          : pick(...offsets.map((offset) => from[at + offset * stride] ?? Number.NaN)),
      );
    expect(filter({ width, height, pixels }, radius).pixels).toEqual(along(along(pixels, 1), width));
  });

  it('leaves an image that is smaller than the square as it is', () => {
    const image = { width: 2, height: 2, pixels: Uint8Array.of(0, 127, 128, 255) };
    expect(filter(image, radius)).toEqual(image);
  });
});
