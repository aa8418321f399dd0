// Loads a PDF for the reader, which needs only the sizes of its images.
import fs from 'node:fs';

/** A stream as `startPdf` writes it: its dictionary and its length. */
export const streamStart: RegExp = /<< ([^\n]{0,1000}) \/Length (\d{1,12}) >>\nstream\n/;
/** Enough for the end of a stream, the objects of a page and the dictionary of the next stream. */
export const windowBytes = 4_096;

const wrappedScan = '%PDF-1.7\n%\xe2\xe3\xcf\xd3\n2 0 obj\n<< /Subtype /Image ';
/** A smaller file is not worth the many small reads. */
const minSparseBytes = 2 ** 24;

/** Of a large wrapped scan, the images and attachments stay zero. Memory that is never written is not resident. */
export function bytesOf(path: string): Uint8Array {
  const descriptor = fs.openSync(path, 'r');
  try {
    // The parser counts from the start of the memory block, so this is not a slice of a shared one.
    const bytes = new Uint8Array(fs.fstatSync(descriptor).size);
    const load = (start: number, length: number): Buffer => {
      const part = Buffer.from(bytes.buffer, start, Math.min(length, bytes.length - start));
      for (let [at, count] = [0, 1]; at < part.length && count > 0; at += count)
        count = fs.readSync(descriptor, part, at, part.length - at, start + at);
      return part;
    };
    const isSparse = bytes.length >= minSparseBytes && load(0, wrappedScan.length).toString('latin1') === wrappedScan;
    let at = 0;
    while (isSparse && at < bytes.length) {
      const match = streamStart.exec(load(at, windowBytes).toString('latin1'));
      if (match === null) break;
      const [head, entries = '', length] = match;
      const start = at + match.index + head.length;
      if (!/^\/(?:Subtype \/Image|Type \/EmbeddedFile)\b/.test(entries)) load(start, Number(length));
      at = start + Number(length);
    }
    if (at < bytes.length) load(at, bytes.length);
    return bytes;
  } finally {
    fs.closeSync(descriptor);
  }
}
