// Draws the faults of old minute books: handwriting, curved lines, a worn ribbon and show-through.
import { chanceOf } from '#fixtures/chance.ts';
import type { GreyImage } from '#pipeline/readers/ocr/preprocess/grey-image.ts';
import { rendered, wholePage, withImage } from './pictured.ts';

export const typed = [
  'The committee met in the school hall on 14 March 1951 and opened the meeting at eight.',
  'The minutes of the previous meeting were read by the clerk and signed by the chairman.',
  'A letter from the county surveyor about the bridge over the mill stream was discussed.',
  'It was agreed that the treasurer should pay the carpenter for the repairs to the roof.',
  'The members thanked the caretaker for his long service and wished him a quiet summer.',
];

/** PDF operators for rows of joined loops. With `anyWay`, each word runs in a direction of its own. */
export function cursive(anyWay = false): string {
  const chance = chanceOf(3);
  const words = Array.from({ length: 48 }, (_, at) => {
    const loops = Array.from({ length: chance.int(4, 8) }, (_, i) => {
      const high = chance.pick([8, 9, 10, 22]);
      return `${7 * i + 12} ${high} ${7 * i - 2} ${high} ${7 * i + 7} 0 c`;
    });
    const turn = anyWay && at % 2 === 1 ? '0 1 -1 0' : '1 0 0 1';
    const [x, y] = [70 + 78 * (at % 6), 740 - (anyWay ? 70 : 28) * Math.floor(at / 6)];
    return `q ${turn} ${x} ${y} cm 0 0 m ${loops.join(' ')} S Q`;
  });
  return `0.7 w ${words.join('\n')}`;
}

/** A PDF of a scan whose writing, in the upper half, runs up the page, so that OCR turns it. */
export async function turnedHandwriting(): Promise<Uint8Array> {
  return withImage(wholePage, await rendered(`0 0.75 -0.75 0 650 410 cm ${cursive()}`));
}

/** By how many pixels `curved` lowers the column at this share of the width. */
export const sag = (share: number): number => Math.round(110 * (share - 0.45) ** 2);

export function curved({ width, height, pixels }: GreyImage): GreyImage {
  const offsets = Array.from({ length: width }, (_, x) => sag(x / width) * width);
  return { width, height, pixels: pixels.map((_, at) => pixels[at - (offsets[at % width] ?? 0)] ?? 255) };
}

/** Ink that is dark grey in some columns and light grey in others. */
export function worn({ width, height, pixels }: GreyImage): GreyImage {
  const strengths = Array.from({ length: width }, (_, x) => 0.62 + 0.2 * Math.sin(x / 11));
  return { width, height, pixels: pixels.map((grey, at) => 255 - (255 - grey) * (strengths[at % width] ?? 1)) };
}
