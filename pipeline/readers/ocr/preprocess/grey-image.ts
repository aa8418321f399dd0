// Greyscale images: conversion, rotation, cropping and deskewing.

/** Rows from top to bottom, one byte a pixel: 0 is black, 255 white. */
export interface GreyImage {
  readonly width: number;
  readonly height: number;
  readonly pixels: Uint8Array;
}

/** Clockwise. */
export type QuarterTurn = 0 | 90 | 180 | 270;

export const white = 255;

/** For reading and writing four pixels at a time. */
export function wordsOf({ buffer, byteOffset, byteLength }: Uint8Array): DataView {
  return new DataView(buffer, byteOffset, byteLength);
}

function blankImage(width: number, height: number): GreyImage {
  return { width, height, pixels: new Uint8Array(width * height).fill(white) };
}

/** Weights of red, green and blue in what the eye takes for brightness (ITU-R BT.601), in 256ths. */
const weights = { red: 77, green: 150, blue: 29 } as const;

/** Given pixels of `parts` bytes each (3: RGB, 4: RGBA over white), the image in grey. */
export function greyOf(bytes: Uint8Array | Uint8ClampedArray, width: number, height: number, parts: 3 | 4): GreyImage {
  const pixels = new Uint8Array(width * height);
  if (parts === 3) greysOfRgb(bytes, pixels);
  else greysOfRgba(bytes, pixels);
  return { width, height, pixels };
}

function greysOfRgb(bytes: Uint8Array | Uint8ClampedArray, pixels: Uint8Array): void {
  for (let at = 0, from = 0; at < pixels.length; at += 1, from += 3)
    pixels[at] = greyFrom(bytes[from] ?? white, bytes[from + 1] ?? white, bytes[from + 2] ?? white);
}

/** Into `pixels`, for as many as there are; each is read as one word. */
export function greysOfRgba({ buffer, byteOffset }: Uint8Array | Uint8ClampedArray, pixels: Uint8Array): void {
  const words = new DataView(buffer, byteOffset, 4 * pixels.length);
  // In a bundle, V8 would look up the module's constants again for each pixel.
  const { red, green, blue } = weights;
  for (let at = 0, { length } = pixels; at < length; at += 1) {
    const pixel = words.getInt32(at << 2, true);
    const grey =
      (Math.imul(pixel & 255, red) + Math.imul((pixel >> 8) & 255, green) + Math.imul((pixel >> 16) & 255, blue)) >> 8;
    pixels[at] = pixel >>> 24 === 255 ? grey : overWhite(grey, pixel >>> 24);
  }
}

function greyFrom(red: number, green: number, blue: number): number {
  return (red * weights.red + green * weights.green + blue * weights.blue) >> 8;
}

function overWhite(grey: number, opacity: number): number {
  return opacity === white ? grey : white - Math.round(((white - grey) * opacity) / white);
}

/** Given rows of bits padded to whole bytes, most significant first, 1 for white. */
export function greyOfBits(bytes: Uint8Array | Uint8ClampedArray, width: number, height: number): GreyImage {
  const pixels = new Uint8Array(width * height);
  const rowBytes = (width + 7) >> 3;
  for (let y = 0, at = 0; y < height; y += 1)
    for (let x = 0; x < width; x += 1, at += 1)
      pixels[at] = ((bytes[y * rowBytes + (x >> 3)] ?? white) >> (7 - (x & 7))) & 1 ? white : 0;
  return { width, height, pixels };
}

/** The image with each grey replaced by another. */
export function withGreys({ width, height, pixels }: GreyImage, replace: (grey: number) => number): GreyImage {
  const greys = Uint8Array.from({ length: white + 1 }, (_, grey) => replace(grey));
  const result = new Uint8Array(pixels.length);
  for (let at = 0; at < pixels.length; at += 1) result[at] = greys[pixels[at] ?? white] ?? white;
  return { width, height, pixels: result };
}

/** The image rotated clockwise. */
export function turned(image: GreyImage, turn: QuarterTurn): GreyImage {
  if (turn === 0) return image;
  const { width, height, pixels } = image;
  if (turn === 180) return { width, height, pixels: pixels.slice().reverse() };
  const result = new Uint8Array(pixels.length);
  const [first, across, down] = turn === 90 ? [height - 1, height, -1] : [(width - 1) * height, -height, 1];
  for (let left = 0; left < width; left += strip)
    for (let y = 0; y < height; y += 1) {
      const end = y * width + Math.min(width, left + strip);
      let to = first + left * across + y * down;
      for (let from = y * width + left; from < end; from += 1, to += across) result[to] = pixels[from] ?? white;
    }
  return { width: height, height: width, pixels: result };
}

/** Columns rotated together, so that the rows being written stay in the CPU cache. */
const strip = 64;

/** A part of the image with a white margin around it; edges in pixels, the latter two exclusive. */
export function cropped(
  { width, height, pixels }: GreyImage,
  [left, top, right, bottom]: readonly [number, number, number, number],
  margin: number,
): GreyImage {
  const part = blankImage(right - left + 2 * margin, bottom - top + 2 * margin);
  for (let y = Math.max(0, top); y < Math.min(height, bottom); y += 1) {
    const row = pixels.subarray(y * width + Math.max(0, left), y * width + Math.min(width, right));
    part.pixels.set(row, (y - top + margin) * part.width + margin);
  }
  return part;
}

/** The image with left and right exchanged. */
export function mirrored({ width, height, pixels }: GreyImage): GreyImage {
  const result = pixels.slice();
  for (let y = 0; y < height; y += 1) result.subarray(y * width, (y + 1) * width).reverse();
  return { width, height, pixels: result };
}

/**
 * The image rotated about its centre so that lines which fall to the right by `degrees` become level. Corners that
 * were outside are white; each pixel is the mean of the four nearest, by distance.
 */
export function deskewed({ width, height, pixels }: GreyImage, degrees: number): GreyImage {
  const result = new Uint8Array(width * height).fill(white);
  const [sine, cosine] = [Math.sin((degrees * Math.PI) / 180), Math.cos((degrees * Math.PI) / 180)];
  const [midX, midY] = [(width - 1) / 2, (height - 1) / 2];
  for (let y = 0; y < height; y += 1) {
    let fromX = midX - cosine * midX - sine * (y - midY);
    let fromY = midY - sine * midX + cosine * (y - midY);
    for (let x = 0, at = y * width; x < width; x += 1, at += 1, fromX += cosine, fromY += sine) {
      if (fromX < 0 || fromY < 0 || fromX >= width - 1 || fromY >= height - 1) continue;
      const left = fromX | 0;
      const top = fromY | 0;
      const right = fromX - left;
      const down = fromY - top;
      const from = top * width + left;
      const above = (pixels[from] ?? white) * (1 - right) + (pixels[from + 1] ?? white) * right;
      const below = (pixels[from + width] ?? white) * (1 - right) + (pixels[from + width + 1] ?? white) * right;
      result[at] = above * (1 - down) + below * down + 0.5;
    }
  }
  return { width, height, pixels: result };
}
