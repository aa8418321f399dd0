// Maps the coordinates of a transcription to points on the page of the PDF.
import { enclosing } from '../../extractors/layout/model.ts';
import type { Box, PageModel } from '../../schemas/pages.ts';
import type { Point, TranscribedPage } from './model.ts';

export type Frame = (box: Box) => Box;

/** The share by which proportions may differ, and text may reach beyond the page. An image that was cropped since differs more. */
const tolerance = 0.04;
const pointsPerUnit = { mm10: 72 / 254, inch1200: 72 / 1200 } as const;

/** The image that the transcription was made from may have had any resolution. Returns the cause if it was another image. */
export function frameOf(transcribed: TranscribedPage, page: PageModel): Frame | string {
  const whole: Box = [0, 0, page.width, page.height];
  const [image] = page.images.toSorted((one, other) => other.box[2] * other.box[3] - one.box[2] * one.box[3]);
  const pixels: Point | undefined = image && [image.pixelWidth, image.pixelHeight];
  const shapes = [
    { box: whole, size: [page.width, page.height] },
    // The pixels of a fax are not square.
    ...(image
      ? [image.box.slice(2), ...(page.rotation % 180 ? [] : [pixels ?? []])].map((size) => ({ box: image.box, size }))
      : []),
  ];
  const { unit, upwards } = transcribed;
  const size =
    transcribed.size ?? (unit === 'pixel' ? upright(pixels, image?.box) : inUnits(whole, pointsPerUnit[unit]));
  if (size === undefined) return 'it states no page size';
  const [width, height] = size;
  const misfit = ({ size: [across = 1, down = 1] }: { size: number[] }): number =>
    Math.abs(Math.log((width * down) / (height * across)));
  const best = shapes.reduce((one, other) => (misfit(other) < misfit(one) - tolerance / 10 ? other : one));
  if (misfit(best) > tolerance)
    return `it was made from an image of other proportions (${Math.round(width)} × ${Math.round(height)})`;
  const [x, y, wide, high] = enclosing(
    transcribed.regions.flatMap(({ lines }) => lines.flatMap(({ box }) => (box ? [box] : []))),
  );
  if (
    Math.max((x + wide / 2) / width, (y + high / 2) / height) > 1 ||
    Math.max((x + wide) / width, (y + high) / height) > 1 + 5 * tolerance
  )
    return 'its lines lie outside the page';
  const [left, top, across, down] = best.box;
  const [scaleX, scaleY] = [across / width, down / height];
  return (box) => [
    left + box[0] * scaleX,
    top + (upwards ? height - box[1] - box[3] : box[1]) * scaleY,
    box[2] * scaleX,
    box[3] * scaleY,
  ];
}

const inUnits = (box: Box, points: number): Point => [box[2] / points, box[3] / points];

/** An image may be drawn sideways. */
function upright(pixels: Point | undefined, box: Box | undefined): Point | undefined {
  return pixels && box && pixels[0] > pixels[1] !== box[2] > box[3] ? [pixels[1], pixels[0]] : pixels;
}
