// A page of a scan, encoded as a PDF image.
import { zlibSync } from 'fflate';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { sourceLimits } from '../limits.ts';

export interface Placement {
  /** Horizontal and vertical; 0 if unknown. */
  readonly dpi: readonly [number, number];
  /** 1 to 8, as in TIFF and EXIF. */
  readonly orientation: number;
}

export interface EncodedImage {
  readonly width: number;
  readonly height: number;
  /** Entries of the image dictionary that describe `data`. */
  readonly format: string;
  readonly data: Uint8Array;
}

export type PageImage = EncodedImage & Placement;

/** Call before decoding. */
export function checkPixels(width: number, height: number): void {
  if (!(width > 0 && height > 0)) throw new Error('it has no size');
  if (width * height <= sourceLimits.imageMegapixels * 1e6) return;
  const problem = `The scan has ${width} × ${height} pixels, more than ${sourceLimits.imageMegapixels} million.`;
  throw new MinutebookError('limit', `${problem} Save it at a lower resolution.`);
}

/** Compresses with fflate, because the output of Node's zlib depends on its version and on the processor. */
export function encodeGrey(samples: Uint8Array, width: number, height: number, bits: 1 | 8): EncodedImage {
  const format = `/ColorSpace /DeviceGray /BitsPerComponent ${bits} /Filter /FlateDecode`;
  return { width, height, format, data: zlibSync(samples, { level: 1 }) };
}

/** Converts to grey on a white background. */
export function encodeRgba(rgba: Uint8Array, width: number, height: number): EncodedImage {
  const grey = new Uint8Array(width * height);
  for (let pixel = 0, at = 0; pixel < grey.length; pixel += 1, at += 4) {
    const luma = (77 * (rgba[at] ?? 0) + 150 * (rgba[at + 1] ?? 0) + 29 * (rgba[at + 2] ?? 0)) >> 8;
    grey[pixel] = 255 - ((255 - luma) * (rgba[at + 3] ?? 0)) / 255;
  }
  return encodeGrey(grey, width, height, 8);
}
