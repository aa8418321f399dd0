// Decodes the pages of a TIFF file, and reads EXIF data, which has the same structure.
import UTIF, { type IFD } from 'utif2';
import {
  checkPixels,
  type EncodedImage,
  encodeGrey,
  encodeRgba,
  type PageImage,
  type Placement,
} from './page-image.ts';

/** TIFF 6.0, appendix A. */
const tags = {
  subfileType: 254,
  width: 256,
  height: 257,
  bits: 258,
  compression: 259,
  photometric: 262,
  stripOffsets: 273,
  orientation: 274,
  samples: 277,
  stripBytes: 279,
  xResolution: 282,
  yResolution: 283,
  planar: 284,
  unit: 296,
  tileOffsets: 324,
  tileBytes: 325,
} as const;

/** None, CCITT (three kinds), LZW, JPEG (two), Deflate (two) and PackBits. UTIF gives a blank page for unknown ones. */
const compressions: ReadonlySet<number> = new Set([1, 2, 3, 4, 5, 6, 7, 8, 32_946, 32_773]);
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
  const all = directoriesOf(file);
  const pages = all.filter((directory) => (tag(directory, 'subfileType') & thumbnailOrMask) === 0);
  for (const page of pages.length > 0 ? pages : all) yield { ...decodePage(bytes, { ...page }), ...placementOf(page) };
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
  for (let link = 4; !seen.has(link) && link + 4 <= file.length; ) {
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
  const [width, height, samples] = [tag(page, 'width'), tag(page, 'height'), tag(page, 'samples', 1)];
  checkPixels(width, height);
  const sizes = [...valuesOf(page, 'stripBytes'), ...valuesOf(page, 'tileBytes')];
  const offsets = [...valuesOf(page, 'stripOffsets'), ...valuesOf(page, 'tileOffsets')];
  if (offsets.some((offset, index) => offset + (sizes[index] ?? 0) > bytes.byteLength))
    throw new Error('it is incomplete');
  if (!compressions.has(tag(page, 'compression', 1))) throw unsupported(`compression ${tag(page, 'compression')}`);
  if (samples > 1 && tag(page, 'planar') === 2) throw unsupported('separate colour planes');
  UTIF.decodeImage(bytes, page);
  const [bits, photometric] = [tag(page, 'bits', 1), tag(page, 'photometric')];
  if (samples === 1 && photometric <= 1 && (bits === 1 || bits === 8))
    return encodeGrey(photometric === 0 ? page.data.map((byte) => ~byte) : page.data, width, height, bits);
  // UTIF reads `window` when it converts CMYK.
  if (photometric === 5) Object.assign(globalThis, { window: {} });
  const rgba = UTIF.toRGBA8(page);
  Reflect.deleteProperty(globalThis, 'window');
  if (rgba.every((byte) => byte === 0)) throw unsupported('this colour format');
  return encodeRgba(rgba, width, height);
}

function unsupported(feature: string): Error {
  return new Error(`TIFF with ${feature} is not supported. Save it as a PDF, or as an 8-bit LZW TIFF`);
}
