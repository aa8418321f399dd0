// Describes a JPEG 2000 file as a PDF image. PDF supports the format, so only the headers are read.
import { checkPixels, type PageImage } from './page-image.ts';

/** ISO 15444-1, A.4 and A.5.1: a codestream starts with the markers SOC and SIZ, and ends with EOC. */
const startOfCodestream = 0xff4fff51;
const endOfCodestream = Buffer.from([0xff, 0xd9]);
/** Some writers pad the codestream with so many bytes. */
const maxPadding = 16;
/** I.5.3.3: an enumerated colour space. */
const sYcc = 18;
const metresPerInch = 0.0254;

export function jpeg2000Page(file: Buffer): PageImage {
  const isBare = file.readUInt32BE(0) === startOfCodestream;
  const boxes = isBare ? new Map([['jp2c', file]]) : boxesIn(file);
  const codestream = boxes.get('jp2c');
  if (!codestream?.subarray(-maxPadding).includes(endOfCodestream)) throw new Error('it is incomplete');
  if (codestream.readUInt32BE(0) !== startOfCodestream) throw new Error('it is damaged');
  // The decoder goes by the codestream, whatever size the header box states.
  const width = codestream.readUInt32BE(8) - codestream.readUInt32BE(16);
  const height = codestream.readUInt32BE(12) - codestream.readUInt32BE(20);
  checkPixels(width, height);
  const header = boxesIn(boxes.get('jp2h'));
  const resolutions = boxesIn(header.get('res '));
  const dpi = dpiOf(resolutions.get('resc') ?? resolutions.get('resd'));
  const format = `${colourSpaceOf(codestream.readUInt16BE(40), header)}/Filter /JPXDecode`;
  return { width, height, format, data: file, orientation: 1, dpi };
}

/** Without one, a reader takes the file's own, and pdf.js decodes to four channels. */
function colourSpaceOf(components: number, header: ReadonlyMap<string, Buffer>): string {
  const colour = header.get('colr');
  // PDF has no name for this colour space.
  const isYcc = colour?.[0] === 1 && colour.length >= 7 && colour.readUInt32BE(3) === sYcc && components === 3;
  if (header.has('pclr') || isYcc) return '';
  if (header.has('cdef') && components % 2 === 0) return '/SMaskInData 1 ';
  const name = { 1: 'DeviceGray', 3: 'DeviceRGB', 4: 'DeviceCMYK' }[components];
  if (name === undefined) throw new Error(`JPEG 2000 with ${components} channels is not supported`);
  return `/ColorSpace /${name} `;
}

/** I.5.3.7: pixels per metre as a fraction and a power of ten, vertical first. */
function dpiOf(box: Buffer | undefined): PageImage['dpi'] {
  if (box === undefined) return [0, 0];
  const along = (axis: number): number =>
    (box.readUInt16BE(4 * axis) / box.readUInt16BE(4 * axis + 2)) * 10 ** box.readInt8(8 + axis) * metresPerInch;
  return [along(1), along(0)];
}

/** I.4: the content of the first box of each type. A length of 0 means the rest, and 1 that a longer field follows. */
function boxesIn(bytes: Buffer = Buffer.alloc(0)): Map<string, Buffer> {
  const boxes = new Map<string, Buffer>();
  for (let at = 0; at + 8 <= bytes.length && !boxes.has('jp2c');) {
    const stated = bytes.readUInt32BE(at);
    const length = stated === 1 ? Number(bytes.readBigUInt64BE(at + 8)) : stated || bytes.length - at;
    if (length < 8) throw new Error('it is damaged');
    const type = bytes.toString('latin1', at + 4, at + 8);
    if (!boxes.has(type)) boxes.set(type, bytes.subarray(at + (stated === 1 ? 16 : 8), at + length));
    at += length;
  }
  return boxes;
}
