// Encodes an image as uncompressed TIFF. Tesseract loads that row by row, five times as fast as PGM.
import type { GreyImage } from '../preprocess/grey-image.ts';

/** TIFF 6.0, section 8. */
const tags = { width: 256, height: 257, bitsPerSample: 258, photometric: 262, stripOffset: 273, stripBytes: 279 };
const blackIsZero = 1;
const longType = 4;

/** Little-endian, with the directory at byte 8. */
const signature = 'II*\0\x08\0\0\0';
const firstEntry = 10;
const entryBytes = 12;

export function encodeTiff({ width, height, pixels }: GreyImage): Buffer {
  // The last four bytes stay zero: there is no further directory.
  const header = Buffer.alloc(firstEntry + entryBytes * Object.keys(tags).length + 4);
  const entries = [
    [tags.width, width],
    [tags.height, height],
    [tags.bitsPerSample, 8],
    [tags.photometric, blackIsZero],
    [tags.stripOffset, header.length],
    [tags.stripBytes, pixels.length],
  ] as const;
  header.writeUInt16LE(entries.length, header.write(signature));
  for (const [index, [tag, value]] of entries.entries()) {
    const at = firstEntry + index * entryBytes;
    header.writeUInt16LE(tag, at);
    header.writeUInt16LE(longType, at + 2);
    header.writeUInt32LE(1, at + 4);
    header.writeUInt32LE(value, at + 8);
  }
  return Buffer.concat([header, pixels]);
}
