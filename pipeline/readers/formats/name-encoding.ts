// Turns the bytes of a file name into text. A name declares nothing, so its place decides the code page.
import { isUtf8 } from 'node:buffer';
import iconv from 'iconv-lite';

export const decodeName = (bytes: Buffer, codePage: 'cp850' | 'windows-1252'): string =>
  isUtf8(bytes) ? bytes.toString() : iconv.decode(bytes, codePage);
