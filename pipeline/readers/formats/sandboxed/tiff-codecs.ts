// Replaces the strip decoders of UTIF that give wrong pixels. The version is pinned, because these are its internals.
import { constants, inflateRawSync } from 'node:zlib';
import UTIF, { type IFD } from 'utif2';

type Strip = [data: Uint8Array, offset: number, length: number];
type Target = [pixels: Uint8Array, offset: number];

interface Internals {
  /** Run lengths by code, for white and for black. */
  readonly _lens: readonly Readonly<Record<string, number>>[];
  _decodeG2(...args: [...Strip, ...Target, width: number, fillOrder: number]): void;
  _decompress(
    ...args: [IFD, unknown, ...Strip, compression: number, ...Target, fillOrder: number, width: number, rows: number]
  ): void;
}

interface JpegDecoder {
  getData(options: object): Uint8ClampedArray;
}

const decoders: Internals = Object(UTIF.decode);
const jpeg: JpegDecoder = Object(UTIF).JpegDecoder.prototype;

/** A run of this many pixels or more is continued by another code (ITU-T T.4, 4.1). */
const makeUpRun = 64;
const maxCodeBits = 13;

// CCITT type 2. UTIF ends a row before its last code, and loses its place if that run is black.
decoders._decodeG2 = (data, offset, length, pixels, start, width, fillOrder) => {
  let [row, x, colour, code] = [start, 0, 0, ''];
  for (let bit = 8 * offset; bit < 8 * (offset + length) && row < pixels.length; bit += 1) {
    code += ((data[Math.floor(bit / 8)] ?? 0) >> (fillOrder === 2 ? bit % 8 : 7 - (bit % 8))) & 1;
    const run = decoders._lens[colour]?.[code];
    if (run === undefined) {
      // Zeros may pad the strip.
      if (code.length > maxCodeBits && code.includes('1')) throw new Error('its CCITT data is damaged');
      code = code.slice(-maxCodeBits);
      continue;
    }
    if (colour === 1) setBits(pixels.subarray(row), x, Math.min(width, x + run));
    [x, code] = [x + run, ''];
    if (run >= makeUpRun) continue;
    colour = 1 - colour;
    if (x >= width) [row, x, colour, bit] = [row + Math.ceil(width / 8), 0, 0, bit + 7 - (bit % 8)];
  }
};

function setBits(row: Uint8Array, from: number, to: number): void {
  for (let x = from; x < to; x += 1) row[x >> 3] = (row[x >> 3] ?? 0) | (0x80 >> (x & 7));
}

const deflate = [8, 32_946];
const zlibHeaderBytes = 2;
/** Padding is at most one more strip, or small. The limit stops a decompression bomb. */
const maxPadding = 64 * 2 ** 20;

// UTIF drops a Deflate strip that is padded beyond the last row.
const decompress = decoders._decompress;
decoders._decompress = (page, all, data, offset, length, compression, pixels, start, ...shape) => {
  if (!deflate.includes(compression))
    return decompress(page, all, data, offset, length, compression, pixels, start, ...shape);
  const strip = inflateRawSync(data.subarray(offset + zlibHeaderBytes, offset + length), {
    finishFlush: constants.Z_SYNC_FLUSH,
    maxOutputLength: 2 * pixels.length + maxPadding,
  });
  return decompress(page, all, strip, 0, Math.min(strip.length, pixels.length - start), 1, pixels, start, ...shape);
};

const jpegData = jpeg.getData;

/** Runs `decode` while JPEG strips give their samples as stored. UTIF takes any four for inverted CMYK and makes RGB. */
export function withStoredJpegSamples(decode: () => void): void {
  jpeg.getData = function storedSamples(this: JpegDecoder, options) {
    return jpegData.call(this, { ...options, forceRGB: false, isSourcePDF: true });
  };
  try {
    decode();
  } finally {
    jpeg.getData = jpegData;
  }
}
