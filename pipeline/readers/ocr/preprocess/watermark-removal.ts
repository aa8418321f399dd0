// Removes a grey watermark from behind the text, which binarisation would turn into black blots.
import { watermarks as t } from '../thresholds.ts';
import { type Blob, blobsOf } from './blobs.ts';
import { type GreyImage, white } from './grey-image.ts';
import { upTo } from './ink.ts';
import { darkest, lightest } from './morphology.ts';
import { halved } from './resize.ts';

export interface Separated {
  readonly image: GreyImage;
  /** The large grey shapes alone, black on white and reduced; null if there are too few for a word. */
  readonly watermark: GreyImage | null;
}

/** The image must have a white background. `resolution` is in dpi. */
export function withoutWatermark(image: GreyImage, resolution: number): Separated {
  let [small, step] = [image, 1];
  while (resolution / step > t.resolution) [small, step] = [halved(small), 2 * step];
  const inch = resolution / step;
  // A morphological closing erases the strokes of letters and leaves what is behind them.
  const ground = darkest(lightest(small, t.radius), t.radius);
  const shapes = blobsOf(upTo(t.lightest, ground))
    .filter(({ left, top, right, bottom }) => Math.min(right - left, bottom - top) >= t.smallest * inch)
    .slice(0, t.maxShapes)
    .map((blob) => ({ blob, ...toneOf(blob, small, ground) }))
    .filter(({ grey, flat }) => grey >= t.darkest && flat >= t.flatShare);
  const letters = shapes.filter(({ blob }) => isLargeLetter(blob, inch));
  const isWatermark =
    letters.length >= t.letters && letters.some(({ blob }) => blob.bottom > t.titleZone * small.height);
  if (!isWatermark) return { image, watermark: null };
  const result = { ...image, pixels: image.pixels.slice() };
  const widened = darkest(ground, t.radius);
  for (const { blob, grey } of letters) {
    const [left, top] = [Math.max(0, blob.left - 1), Math.max(0, blob.top - 1)];
    const [right, bottom] = [Math.min(small.width, blob.right + 1), Math.min(small.height, blob.bottom + 1)];
    eachPixel({ left: left * step, top: top * step, right: right * step, bottom: bottom * step }, image, (at, x, y) => {
      const paper = Math.max(
        grey - t.grain,
        widened.pixels[Math.floor(y / step) * small.width + Math.floor(x / step)] ?? white,
      );
      result.pixels[at] = Math.min(white, ((image.pixels[at] ?? white) * white) / paper);
    });
  }
  return {
    image: result,
    watermark: silhouette(
      letters.map(({ blob }) => blob),
      ground,
    ),
  };
}

function isLargeLetter({ left, top, right, bottom, ink }: Blob, inch: number): boolean {
  return bottom - top >= t.letterHeight * inch && ink < t.letterFill * (right - left) * (bottom - top);
}

/** The median grey of a shape, and the share of it that has this grey. */
function toneOf(blob: Blob, image: GreyImage, ground: GreyImage): { grey: number; flat: number } {
  const inside: number[] = [];
  eachPixel(blob, ground, (at) => {
    if ((ground.pixels[at] ?? white) <= t.lightest) inside.push(at);
  });
  const grey = Uint8Array.from(inside, (at) => ground.pixels[at] ?? white).sort()[inside.length >> 1] ?? white;
  const share = (test: (value: number) => boolean): number =>
    inside.filter((at) => test(image.pixels[at] ?? white)).length / inside.length;
  return {
    grey,
    flat: share((value) => Math.abs(value - grey) <= t.grain),
  };
}

function silhouette(blobs: readonly Blob[], ground: GreyImage): GreyImage {
  const pixels = new Uint8Array(ground.pixels.length).fill(white);
  for (const blob of blobs) {
    eachPixel(blob, ground, (at) => {
      if ((ground.pixels[at] ?? white) <= t.lightest) pixels[at] = 0;
    });
  }
  return { ...ground, pixels };
}

function eachPixel(
  { left, top, right, bottom }: Omit<Blob, 'ink'>,
  { width }: GreyImage,
  visit: (at: number, x: number, y: number) => void,
): void {
  for (let y = top; y < bottom; y += 1) for (let x = left; x < right; x += 1) visit(y * width + x, x, y);
}
