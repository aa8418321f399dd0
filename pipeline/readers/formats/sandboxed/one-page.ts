// Detects whether a scan has a single page, without decoding it.
import { readFileSync } from 'node:fs';
import { imageFormat } from '../file-kind.ts';

/** A TIFF directory is a 2-byte count, that many entries, and the offset of the next page or 0. */
const entryBytes = 12;

export function hasOnePage(file: Buffer): boolean {
  const bytes = readFileSync(file);
  if (imageFormat(bytes) !== 'tif') return true;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const isLittleEndian = bytes.toString('latin1', 0, 2) === 'II';
  const directory = view.getUint32(4, isLittleEndian);
  return view.getUint32(directory + 2 + entryBytes * view.getUint16(directory, isLittleEndian)) === 0;
}
