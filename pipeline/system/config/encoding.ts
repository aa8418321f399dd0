// Turns bytes into text. The result decides the id of a text file, so it must not change.
/// <reference path="./html-encoding-sniffer.d.ts" />
import { isUtf8 } from 'node:buffer';
import { analyse } from 'chardet';
import sniffEncoding from 'html-encoding-sniffer';

/** chardet tells UTF-16 by this many bytes. For other encodings it is slow, and often wrong about short texts. */
const headBytes = 30;

/**
 * Reads UTF-8 and UTF-16 whatever they declare, because editors change the encoding and leave the declaration.
 * Other text is read as a browser does: by its declaration, or as Windows-1252.
 */
export function decodeText(bytes: Buffer): string {
  const utf16 = analyse(bytes.subarray(0, headBytes)).find(({ name }) => name.startsWith('UTF-16'))?.name;
  if (utf16 || isUtf8(bytes)) return new TextDecoder(utf16).decode(bytes);
  const declared = sniffEncoding(bytes, { maxPrescanBytes: Infinity });
  return /^(?:UTF-8|windows-1252)$/.test(declared) ? decodeWestern(bytes) : new TextDecoder(declared).decode(bytes);
}

/** One stray byte must not garble accented letters in UTF-8, or masks would miss names. Stored files are decoded again. */
function decodeWestern(bytes: Buffer): string {
  const [raw, windows] = [bytes.toString('latin1'), new TextDecoder('windows-1252')];
  if (!/\xC3[\x80-\xBF]/.test(raw)) return windows.decode(bytes);
  return raw.replace(/[\x80-\xFF]{1,1000}/g, (run) => {
    const own = Buffer.from(run, 'latin1');
    return isUtf8(own) ? new TextDecoder().decode(own) : windows.decode(own);
  });
}
