// Decodes a PNG file.
import { PNG } from 'pngjs';
import { checkPixels, encodeRgba, type PageImage } from './page-image.ts';
import { exifPlacement } from './tiff.ts';

const metresPerInch = 0.0254;

export function pngPage(file: Buffer): PageImage {
  checkPixels(file.readUInt32BE(16), file.readUInt32BE(20));
  const chunks = new Map<string, Buffer>();
  let at = 8;
  for (; !chunks.has('IEND'); at += 12 + file.readUInt32BE(at)) {
    if (at + 12 > file.length) throw new Error('it is incomplete');
    chunks.set(file.toString('latin1', at + 4, at + 8), file.subarray(at + 8, at + 8 + file.readUInt32BE(at)));
  }
  const { data, width, height } = PNG.sync.read(file.subarray(0, at));
  const dpiAt = (offset: number): number => (chunks.get('pHYs')?.readUInt32BE(offset) ?? 0) * metresPerInch;
  return { ...encodeRgba(data, width, height), ...exifPlacement(chunks.get('eXIf')), dpi: [dpiAt(0), dpiAt(4)] };
}
