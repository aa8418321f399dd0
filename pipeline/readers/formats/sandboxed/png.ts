// Decodes a PNG file.
import { PNG } from 'pngjs';
import { checkPixels, encodeRgba, type PageImage } from './page-image.ts';
import { exifPlacement } from './tiff.ts';

const metresPerInch = 0.0254;
/** The chunks that give the pixels. Viewers accept a wrong checksum in the others, and pngjs does not. */
const pixelChunk = /^(?:[A-Z]|tRNS|gAMA)/u;

export function pngPage(file: Buffer): PageImage {
  checkPixels(file.readUInt32BE(16), file.readUInt32BE(20));
  const chunks = new Map<string, Buffer>();
  const pixelParts = [file.subarray(0, 8)];
  for (let at = 8; !chunks.has('IEND'); at += 12 + file.readUInt32BE(at)) {
    if (at + 12 > file.length) throw new Error('it is incomplete');
    const [name, end] = [file.toString('latin1', at + 4, at + 8), at + 8 + file.readUInt32BE(at)];
    chunks.set(name, file.subarray(at + 8, end));
    if (pixelChunk.test(name)) pixelParts.push(file.subarray(at, end + 4));
  }
  const { data, width, height } = PNG.sync.read(Buffer.concat(pixelParts));
  const dpiAt = (offset: number): number => (chunks.get('pHYs')?.readUInt32BE(offset) ?? 0) * metresPerInch;
  return { ...encodeRgba(data, width, height), ...exifPlacement(chunks.get('eXIf')), dpi: [dpiAt(0), dpiAt(4)] };
}
