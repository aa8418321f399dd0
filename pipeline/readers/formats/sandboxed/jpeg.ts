// Describes a JPEG file as a PDF image. PDF supports JPEG, so only the header is read.
import { checkPixels, type PageImage } from './page-image.ts';
import { exifPlacement } from './tiff.ts';

/** ITU-T T.81, table B.1. The frames are baseline, extended and progressive. */
const markers = { frames: [0xc0, 0xc1, 0xc2], startOfScan: 0xda, jfif: 0xe0, exif: 0xe1, adobe: 0xee };
const endOfImage = Buffer.from([0xff, 0xd9]);
const colourSpaces: Readonly<Record<number, string>> = { 1: 'DeviceGray', 3: 'DeviceRGB', 4: 'DeviceCMYK' };

interface Segment {
  readonly marker: number;
  readonly data: Buffer;
}

export function jpegPage(file: Buffer): PageImage {
  const segments = headerOf(file);
  const find = (wanted: number, label: string): Buffer | undefined =>
    segments.find(({ marker, data }) => marker === wanted && data.indexOf(label) === 0)?.data.subarray(label.length);
  const frame = segments.find(({ marker }) => markers.frames.includes(marker))?.data;
  const colourSpace = colourSpaces[frame?.[5] ?? 0];
  if (frame?.[0] !== 8 || colourSpace === undefined)
    throw new Error('only 8-bit baseline or progressive JPEG is supported');
  const [height, width] = [frame.readUInt16BE(1), frame.readUInt16BE(3)];
  checkPixels(width, height);
  const { dpi, orientation } = exifPlacement(find(markers.exif, 'Exif\0\0'));
  const inverted = colourSpace === 'DeviceCMYK' && find(markers.adobe, 'Adobe') ? ' /Decode [1 0 1 0 1 0 1 0]' : '';
  const format = `/ColorSpace /${colourSpace} /BitsPerComponent 8 /Filter /DCTDecode${inverted}`;
  return { width, height, format, data: file, orientation, dpi: jfifDpi(find(markers.jfif, 'JFIF\0')) ?? dpi };
}

function jfifDpi(jfif: Buffer | undefined): PageImage['dpi'] | null {
  if (!jfif?.[2]) return null;
  const unitsPerInch = jfif[2] === 2 ? 2.54 : 1;
  return [jfif.readUInt16BE(3) * unitsPerInch, jfif.readUInt16BE(5) * unitsPerInch];
}

function headerOf(file: Buffer): Segment[] {
  const segments: Segment[] = [];
  for (let at = 2; at >= 0 && at + 4 <= file.length; at = file.indexOf(0xff, at)) {
    const marker = file.readUInt8(at + 1);
    if (marker === markers.startOfScan) {
      if (file.includes(endOfImage, at)) return segments;
      break;
    }
    const end = marker === 0xff ? at + 1 : at + 2 + file.readUInt16BE(at + 2);
    segments.push({ marker, data: file.subarray(at + 4, end) });
    at = end;
  }
  throw new Error('it is incomplete');
}
