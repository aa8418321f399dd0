// Decodes the pages of a TIFF file, and reads EXIF data, which has the same structure.
import { readFileSync } from 'node:fs';
import UTIF, { type IFD } from 'utif2';
import { imageFormat } from '../file-kind.ts';
import {
  checkPixels,
  type EncodedImage,
  encodeGrey,
  encodeRgba,
  type PageImage,
  type Placement,
} from './page-image.ts';
import { withStoredJpegSamples } from './tiff-codecs.ts';
import { rgbaOf } from './tiff-samples.ts';

/** TIFF 6.0, appendix A. */
const tags = {
  subfileType: 254,
  width: 256,
  height: 257,
  bits: 258,
  compression: 259,
  photometric: 262,
  fillOrder: 266,
  stripOffsets: 273,
  orientation: 274,
  samples: 277,
  stripBytes: 279,
  xResolution: 282,
  yResolution: 283,
  planar: 284,
  unit: 296,
  predictor: 317,
  tileOffsets: 324,
  tileBytes: 325,
  extraSamples: 338,
  sampleFormat: 339,
} as const;

/** Values of the compression tag; `plain` is none, LZW, Deflate and PackBits. UTIF gives a blank page for unknown ones. */
const compressions = { ccitt: [2, 3, 4], jpeg: [6, 7], plain: [1, 5, 8, 32_946, 32_773] };
const colours = { whiteIsZero: 0, blackIsZero: 1, rgb: 2, cmyk: 5 } as const;
/** Samples per pixel of each, without extra ones. */
const colourSamples: Readonly<Record<number, number>> = { 0: 1, 1: 1, 2: 3, 5: 4 };
const reversedBits = Uint8Array.from({ length: 256 }, (_, byte) =>
  Number.parseInt([...byte.toString(2).padStart(8, '0')].reverse().join(''), 2),
);
const thumbnailOrMask = 0b101;

function valuesOf(directory: IFD | undefined, name: keyof typeof tags): number[] {
  const values: ArrayLike<unknown> = Object(directory?.[`t${tags[name]}`]);
  return Array.from(values, (value) => (Array.isArray(value) ? value[0] / value[1] : Number(value)));
}

const tag = (directory: IFD | undefined, name: keyof typeof tags, fallback = 0): number =>
  valuesOf(directory, name)[0] ?? fallback;

export function* tiffPages(file: Buffer): Iterable<PageImage> {
  // UTIF copies the whole file for each page unless it gets an ArrayBuffer.
  const isWhole = file.buffer.byteLength === file.length;
  const bytes = isWhole && file.buffer instanceof ArrayBuffer ? file.buffer : new Uint8Array(file).buffer;
  for (const page of pagesOf(file)) yield { ...decodePage(bytes, { ...page }), ...placementOf(page) };
}

function pagesOf(file: Buffer): IFD[] {
  const all = directoriesOf(file);
  const pages = all.filter((directory) => (tag(directory, 'subfileType') & thumbnailOrMask) === 0);
  return pages.length > 0 ? pages : all;
}

/** Of a scan in any format. */
export function pageCount(path: Buffer): number {
  const file = readFileSync(path);
  return imageFormat(file) === 'tif' ? pagesOf(file).length : 1;
}

/** Damaged EXIF data is ignored. */
export function exifPlacement(exif: Buffer | undefined): Placement {
  try {
    return placementOf(exif && UTIF.decode(firstDirectoryOnly(exif))[0]);
  } catch {
    return placementOf(undefined);
  }
}

/** The positions of the pointers to each directory, ending with the null pointer. */
function* links(file: Buffer): Generator<number> {
  const view = new DataView(file.buffer, file.byteOffset, file.length);
  const littleEndian = file.toString('latin1', 0, 2) === 'II';
  const seen = new Set<number>();
  for (let link = 4; !seen.has(link) && link + 4 <= file.length;) {
    seen.add(link);
    yield link;
    const start = view.getUint32(link, littleEndian);
    if (start === 0) return;
    if (start + 2 > file.length) break;
    link = start + 2 + 12 * view.getUint16(start, littleEndian);
  }
  throw new Error('its list of pages is incomplete or damaged');
}

/** Editors often remove the thumbnail and leave the pointer to it. */
function firstDirectoryOnly(exif: Buffer): Buffer {
  const [, next = 0] = links(exif);
  return Buffer.from(exif).fill(0, next, next + 4);
}

/** UTIF follows a circular list forever, and silently drops the pages after a damaged one. */
function directoriesOf(file: Buffer): IFD[] {
  const count = [...links(file)].length - 1;
  const directories = UTIF.decode(file);
  if (count === 0 || directories.length < count) throw new Error(`page ${directories.length + 1} is damaged`);
  return directories;
}

function placementOf(directory: IFD | undefined): Placement {
  const unitsPerInch = tag(directory, 'unit') === 3 ? 2.54 : 1;
  return {
    dpi: [tag(directory, 'xResolution') * unitsPerInch, tag(directory, 'yResolution') * unitsPerInch],
    orientation: tag(directory, 'orientation', 1),
  };
}

function decodePage(bytes: ArrayBuffer, page: IFD): EncodedImage {
  const [width, height] = [tag(page, 'width'), tag(page, 'height')];
  checkPixels(width, height);
  decompress(bytes, page);
  const [bits, samples] = [tag(page, 'bits', 1), tag(page, 'samples', 1)];
  const colour = tag(page, 'photometric', samples >= 3 ? colours.rgb : colours.whiteIsZero);
  if (samples === 1 && colour <= colours.blackIsZero && (bits === 1 || bits === 8))
    return encodeGrey(colour === colours.whiteIsZero ? inverted(page.data) : page.data, width, height, bits);
  return encodeRgba(rgbaOfPage(page, colour), width, height);
}

function rgbaOfPage(page: IFD, colour: number): Uint8Array {
  const [bits, samples] = [tag(page, 'bits', 1), tag(page, 'samples', 1)];
  const count = colourSamples[colour] ?? Number.POSITIVE_INFINITY;
  if ((bits === 8 || bits === 16) && samples >= count) {
    if (tag(page, 'sampleFormat', 1) !== 1) throw unsupported('signed or floating-point samples');
    const layout = { pixels: page.width * page.height, bits, samples, colours: count } as const;
    const isInverted = colour === colours.whiteIsZero;
    return rgbaOf(page.data, { ...layout, isInverted, extra: valuesOf(page, 'extraSamples') });
  }
  // UTIF handles palettes and the other bit depths, and gives zeros for what it does not know.
  const isKnown = colour < colours.cmyk && (samples === 1 || bits >= 8);
  const rgba = isKnown ? UTIF.toRGBA8(page) : new Uint8Array();
  if (rgba.every((byte) => byte === 0)) throw unsupported('this colour format');
  return rgba;
}

const inverted = (samples: Uint8Array): Uint8Array => samples.map((byte) => ~byte);

/** Sets `page.data`, and changes the tags to describe it. */
function decompress(bytes: ArrayBuffer, page: IFD): void {
  const [compression, colour] = [tag(page, 'compression', 1), tag(page, 'photometric')];
  if (!Object.values(compressions).flat().includes(compression)) throw unsupported(`compression ${compression}`);
  if (tag(page, 'samples') > 1 && tag(page, 'planar') === 2) throw unsupported('separate colour planes');
  if (tag(page, 'predictor') === 3) throw unsupported('the floating-point predictor');
  const strips = stripsOf(bytes, page);
  const keepsSamples = compression === 7 && (tag(page, 'samples') === 2 || tag(page, 'samples') === 4);
  // UTIF decodes every other JPEG to RGB, but allocates by the tags.
  const isJpeg = compressions.jpeg.includes(compression) && !keepsSamples;
  if (isJpeg && colour === colours.cmyk) throw unsupported('CMYK in old-style JPEG');
  if (isJpeg) Object.assign(page, { [`t${tags.samples}`]: [3], [`t${tags.bits}`]: [8, 8, 8] });
  // It honours the fill order only for CCITT. Reversing twice restores the file.
  const isReversed = tag(page, 'fillOrder') === 2 && compressions.plain.includes(compression);
  if (isReversed) strips.forEach(reverseBits);
  if (keepsSamples) withStoredJpegSamples(() => UTIF.decodeImage(bytes, page));
  else UTIF.decodeImage(bytes, page);
  if (isReversed) strips.forEach(reverseBits);
  if (isJpeg) page[`t${tags.photometric}`] = [colours.rgb];
  if (isJpeg && colour === colours.whiteIsZero) page.data = inverted(page.data);
}

function stripsOf(bytes: ArrayBuffer, page: IFD): Uint8Array[] {
  const sizes = [...valuesOf(page, 'stripBytes'), ...valuesOf(page, 'tileBytes')];
  return [...valuesOf(page, 'stripOffsets'), ...valuesOf(page, 'tileOffsets')].map((offset, index) => {
    const size = sizes[index] ?? 0;
    if (offset + size > bytes.byteLength) throw new Error('it is incomplete');
    return new Uint8Array(bytes, offset, size);
  });
}

function reverseBits(strip: Uint8Array): void {
  strip.set(strip.map((byte) => reversedBits[byte] ?? 0));
}

function unsupported(feature: string): Error {
  return new Error(`TIFF with ${feature} is not supported. Save it as a PDF, or as an 8-bit LZW TIFF`);
}
