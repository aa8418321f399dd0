// Turns bytes into text. The result decides the id of a text file, so it must not change.
/// <reference path="./html-encoding-sniffer.d.ts" />
import { isUtf8 } from 'node:buffer';
import { analyse } from 'chardet';
import sniffEncoding from 'html-encoding-sniffer';

/** chardet tells UTF-16 by this many bytes. For other encodings it is slow, and often wrong about short texts. */
const headBytes = 30;

/**
 * Reads UTF-8 and UTF-16 whatever they declare, because editors change the encoding and leave the declaration.
 * Other text is read as a browser does: by the `charset` of its response, by its declaration, or as Windows-1252.
 */
export function decodeText(bytes: Buffer, charset?: string): string {
  const utf16 = analyse(bytes.subarray(0, headBytes)).find(({ name }) => name.startsWith('UTF-16'))?.name;
  const declared = (): string =>
    sniffEncoding(bytes, { transportLayerEncodingLabel: charset, maxPrescanBytes: Infinity });
  return new TextDecoder(utf16 ?? (isUtf8(bytes) ? 'UTF-8' : declared().replace('UTF-8', 'windows-1252'))).decode(
    bytes,
  );
}
