// An image with its position on the page; converts pixels to points.

import { rounded } from '#pipeline/readers/pdf/matrix.ts';
import type { Box } from '#schemas/pages.ts';
import { type GreyImage, type QuarterTurn, turned, white } from '../preprocess/grey-image.ts';
import { scaled } from '../preprocess/resize.ts';

export interface PlacedImage {
  readonly image: GreyImage;
  /** Points of the page where the image's top left corner lies. */
  readonly left: number;
  readonly top: number;
  /** Pixels in a point. */
  readonly scaleX: number;
  readonly scaleY: number;
  /** Points. */
  readonly pageWidth: number;
  readonly pageHeight: number;
}

const pointsPerInch = 72;

/** Horizontal resolution in dpi. */
export function resolutionOf({ scaleX }: PlacedImage): number {
  return scaleX * pointsPerInch;
}

/** Page and image rotated clockwise together. */
export function turnedWithPage(placed: PlacedImage, turn: QuarterTurn): PlacedImage {
  const { image, left, top, scaleX, scaleY, pageWidth, pageHeight } = placed;
  const below = pageHeight - top - image.height / scaleY;
  const beside = pageWidth - left - image.width / scaleX;
  const sideways = { scaleX: scaleY, scaleY: scaleX, pageWidth: pageHeight, pageHeight: pageWidth };
  const moved = {
    0: {},
    90: { left: below, top: left, ...sideways },
    180: { left: beside, top: below },
    270: { left: top, top: beside, ...sideways },
  }[turn];
  return { ...placed, ...moved, image: turned(image, turn) };
}

export function scaledInPlace(placed: PlacedImage, factor: number): PlacedImage {
  const image = scaled(placed.image, factor);
  return {
    ...placed,
    image,
    scaleX: (placed.scaleX * image.width) / placed.image.width,
    scaleY: (placed.scaleY * image.height) / placed.image.height,
  };
}

/** Points from the left and the top of the page. */
export function pointOf({ left, top, scaleX, scaleY }: PlacedImage, x: number, y: number): readonly [number, number] {
  return [left + x / scaleX, top + y / scaleY];
}

/** Given corners in pixels, the box in points. */
export function boxOfPixels(placed: PlacedImage, x0: number, y0: number, x1: number, y1: number): Box {
  const [left, top] = pointOf(placed, x0, y0);
  const [right, bottom] = pointOf(placed, x1, y1);
  return [rounded(left), rounded(top), rounded(right - left), rounded(bottom - top)];
}

/** Given a box in points, `[left, top, right, bottom]` of its pixels within the image. */
export function pixelsOfBox(
  { image, left, top, scaleX, scaleY }: PlacedImage,
  [x, y, width, height]: Box,
): [number, number, number, number] {
  const column = (points: number): number => Math.max(0, Math.min(image.width, Math.round((points - left) * scaleX)));
  const row = (points: number): number => Math.max(0, Math.min(image.height, Math.round((points - top) * scaleY)));
  return [column(x), row(y), column(x + width), row(y + height)];
}

/** A copy in which the boxes, and `margin` points around them, are white. */
export function erased(placed: PlacedImage, boxes: readonly Box[], margin: number): PlacedImage {
  if (boxes.length === 0) return placed;
  const image = { ...placed.image, pixels: placed.image.pixels.slice() };
  for (const [x, y, width, height] of boxes) {
    const [left, top, right, bottom] = pixelsOfBox(placed, [
      x - margin,
      y - margin,
      width + 2 * margin,
      height + 2 * margin,
    ]);
    for (let row = top; row < bottom; row += 1)
      image.pixels.fill(white, row * image.width + left, row * image.width + right);
  }
  return { ...placed, image };
}
