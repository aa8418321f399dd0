// Maps the coordinates of a transcription to points on the page of the PDF.
import { enclosing } from '#extractors/layout/model.ts';
import type { Box, PageImage, PageModel } from '#schemas/pages.ts';
import type { Point, TranscribedPage } from './model.ts';

export type Frame = (box: Box) => Box;

/** The share by which proportions may differ, and text may reach beyond the page. An image that was cropped since differs more. */
const tolerance = 0.04;
const pointsPerUnit = { mm10: 72 / 254, inch1200: 72 / 1200 } as const;

/** Text that ends before this share of the stated width and height may have been measured on a smaller image. */
const cornerShare = 2 / 3;

/**
 * The image that the transcription was made from may have had any resolution, and not always the one that it states.
 * Gives the likeliest frame first, or the cause if it was another image. `guesses` need the ink to confirm them.
 */
export function framesOf(
  transcribed: TranscribedPage,
  page: PageModel,
): { likeliest: Frame | string; guesses: Frame[] } {
  const [image] = page.images.toSorted((one, other) => other.box[2] * other.box[3] - one.box[2] * one.box[3]);
  const pixels = upright(image && [image.pixelWidth, image.pixelHeight], image?.box);
  const { unit, size: stated } = transcribed;
  const size = stated ?? (unit === 'pixel' ? pixels : inUnits(page, pointsPerUnit[unit]));
  if (size === undefined) return { likeliest: 'it states no page size', guesses: [] };
  const framesFor = (...sizes: (Point | undefined)[]): Frame[] =>
    sizes
      .map((one) => one && frameOf(transcribed, page, image, one))
      .filter((frame): frame is Frame => typeof frame === 'function');
  const own = frameOf(transcribed, page, image, size);
  const times = (factor: number): Point => [factor * size[0], factor * size[1]];
  if (!stated) {
    const [likeliest = own, ...guesses] = framesFor(size, unit === 'pixel' ? undefined : pixels);
    return { likeliest, guesses };
  }
  if (typeof own === 'string') return { likeliest: own, guesses: framesFor(pixels, times(2)) };
  const [x, y, wide, high] = extentOf(transcribed);
  if (Math.max((x + wide) / size[0], (y + high) / size[1]) > cornerShare) return { likeliest: own, guesses: [] };
  const smaller = pixels && pixels[0] < cornerShare * size[0] ? framesFor(pixels) : [];
  const [likeliest = own, ...guesses] = [...smaller, own, ...framesFor(times(1 / 2))];
  return { likeliest, guesses };
}

/** For coordinates that are known to be on a rendering of the page. */
export function wholePage({ size: [width, height] = [1, 1] }: TranscribedPage, page: PageModel): Frame {
  const [across, down] = [page.width / width, page.height / height];
  return ([x, y, wide, high]) => [x * across, y * down, wide * across, high * down];
}

const extentOf = ({ regions }: TranscribedPage): Box =>
  enclosing(regions.flatMap(({ lines }) => lines.flatMap(({ box }) => (box ? [box] : []))));

function frameOf(
  transcribed: TranscribedPage,
  page: PageModel,
  image: PageImage | undefined,
  size: Point,
): Frame | string {
  const whole: Box = [0, 0, page.width, page.height];
  const pixels: Point | undefined = image && [image.pixelWidth, image.pixelHeight];
  const shapes = [
    { box: whole, size: [page.width, page.height] },
    // The pixels of a fax are not square.
    ...(image
      ? [image.box.slice(2), ...(page.rotation % 180 ? [] : [pixels ?? []])].map((size) => ({ box: image.box, size }))
      : []),
  ];
  const [width, height] = size;
  const misfit = ({ size: [across = 1, down = 1] }: { size: number[] }): number =>
    Math.abs(Math.log((width * down) / (height * across)));
  const best = shapes.reduce((one, other) => (misfit(other) < misfit(one) - tolerance / 10 ? other : one));
  if (misfit(best) > tolerance)
    return `it was made from an image of other proportions (${Math.round(width)} × ${Math.round(height)})`;
  const [x, y, wide, high] = extentOf(transcribed);
  if (
    Math.max((x + wide / 2) / width, (y + high / 2) / height) > 1 ||
    Math.max((x + wide) / width, (y + high) / height) > 1 + 5 * tolerance
  )
    return 'its lines lie outside the page';
  const [left, top, across, down] = best.box;
  const [scaleX, scaleY] = [across / width, down / height];
  return (box) => [
    left + box[0] * scaleX,
    top + (transcribed.upwards ? height - box[1] - box[3] : box[1]) * scaleY,
    box[2] * scaleX,
    box[3] * scaleY,
  ];
}

const inUnits = ({ width, height }: PageModel, points: number): Point => [width / points, height / points];

/** An image may be drawn sideways. */
function upright(pixels: Point | undefined, box: Box | undefined): Point | undefined {
  return pixels && box && pixels[0] > pixels[1] !== box[2] > box[3] ? [pixels[1], pixels[0]] : pixels;
}
