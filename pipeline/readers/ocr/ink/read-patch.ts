// Reads a small part of a page by itself: black on white, and without an underline.
import type { HocrWord, PixelBounds } from '../engine/hocr.ts';
import { cropped, type GreyImage, white, withGreys } from '../preprocess/grey-image.ts';
import { inkOf, rowOf, withoutRules } from '../preprocess/ink.ts';
import type { Reading } from '../preprocess/orientation.ts';
import { quantileOf } from '../preprocess/shaded-areas.ts';
import { leftover, secondReading as t } from './thresholds.ts';

/** Pixels: the grey edge around ink. */
const halo = 2;

/** The words are in pixels of the page, and lie within `bounds`. The `known` ones may be darker than the rest. */
export async function readPatch(
  page: GreyImage,
  bounds: PixelBounds,
  { engine, resolution, languages }: Reading,
  known: readonly HocrWord[] = [],
): Promise<HocrWord[]> {
  const [left, top] = [Math.max(0, Math.floor(bounds[0]) - halo), Math.floor(bounds[1]) - halo];
  const cut = cropped(page, [left, top, Math.ceil(bounds[2]) + halo, Math.ceil(bounds[3]) + halo], 0);
  const edges = known
    .flatMap((word) => [word.bounds[0] - halo, word.bounds[2] + halo])
    .map((x) => Math.round(x - left));
  const stretched = withFullContrast(
    cut,
    edges.filter((x) => x > 0 && x < cut.width),
  );
  if (!stretched.pixels.includes(0)) return [];
  const ink = inkOf(stretched);
  const letters = withoutRules(ink, t.underline * cut.height).pixels;
  const pixels = stretched.pixels.map((grey, at) => (ink.pixels[at] === letters[at] ? grey : white));
  const margin = Math.ceil(t.margin * cut.height);
  const image = cropped({ ...cut, pixels }, [0, 0, cut.width, cut.height], margin);
  const x = (column: number): number => Math.round(Math.max(bounds[0], Math.min(bounds[2], left + column - margin)));
  const y = (row: number): number => Math.round(Math.max(bounds[1], Math.min(bounds[3], top + row - margin)));
  return (await engine.read(image, resolution, languages, { layout: 'line' }))
    .flatMap(({ words }) => words)
    .map(({ bounds: own, ...word }) => ({ ...word, bounds: [x(own[0]), y(own[1]), x(own[2]), y(own[3])] }));
}

/** Each part between two of the columns `edges` is made black on white by itself. */
function withFullContrast(image: GreyImage, edges: readonly number[]): GreyImage {
  const { width, height } = image;
  const pixels = new Uint8Array(width * height).fill(white);
  const starts = [0, ...edges.toSorted((one, other) => one - other)];
  for (const [at, left] of starts.entries()) {
    const part = cropped(image, [left, 0, starts[at + 1] ?? width, height], 0);
    const [black, paper] = [quantileOf(part.pixels, t.black), quantileOf(part.pixels, t.white)];
    if (paper - black < white - leftover.paper) continue;
    const stretched = withGreys(part, (grey) => white * Math.max(0, Math.min(1, (grey - black) / (paper - black))));
    for (let y = 0; y < height; y += 1) pixels.set(rowOf(stretched, y), y * width + left);
  }
  return { width, height, pixels };
}
