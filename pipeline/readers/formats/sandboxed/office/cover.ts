// Writes and opens the cover of a file that LibreOffice converts. See office/conversion.ts.
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { otherFormat } from '#pipeline/readers/formats/formats.ts';
import { sourceLimits } from '#pipeline/readers/formats/limits.ts';
import type { ImportFilter } from '#pipeline/readers/formats/office/libreoffice.ts';
import {
  type ConvertedFormat,
  isCompoundFile,
  isConverted,
  wordHeaderIn,
} from '#pipeline/readers/formats/office/word-format.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { attachedFiles, streamsOf } from '../revision/stored-pdf.ts';
import { a4, type TextFile } from '../text-pdf.ts';
import { withoutHiddenText } from './open-document.ts';
import { preparedRtf } from './rich-text.ts';

/** It is part of the document's id, so it must never change. */
const coverText = 'The original document is attached to this PDF.';

export function coverOf(file: Buffer, format: ConvertedFormat): TextFile {
  if (statSync(file).size > sourceLimits.docxBytes)
    throw new MinutebookError('limit', `The text is larger than ${sourceLimits.docxBytes / 2 ** 20} MiB. Split it.`);
  const lines = [{ text: coverText, x: a4.margin, baseline: a4.margin + a4.size }];
  return { bytes: readFileSync(file), extension: format, pages: [{ width: a4.width, height: a4.height, lines }] };
}

/** Null if the PDF is no cover. */
export function coveredFile(pdf: Buffer): { format: ConvertedFormat; bytes: Buffer } | null {
  const [file] = attachedFiles(streamsOf(pdf));
  const format = file?.name.replace(/^source\./, '');
  return file && isConverted(format) ? { format, bytes: file.bytes } : null;
}

/** Writes what LibreOffice is to read to `output`, and returns the filter for it. Null if the PDF is no cover. */
export function uncover(pdf: Buffer, output: string): ImportFilter | null {
  const file = coveredFile(readFileSync(pdf));
  if (file === null) return null;
  const { format, bytes } = file;
  const filter = format === 'doc' ? binaryFilter(bytes) : format;
  if (format === 'odt') writeFileSync(output, withoutHiddenText(bytes).bytes());
  else writeFileSync(output, format === 'rtf' ? preparedRtf(bytes) : bytes);
  return filter;
}

function binaryFilter(bytes: Buffer): ImportFilter {
  const start = bytes.toString('latin1', 0, 1_024);
  if (bytes.length === 0) throw new Error('it is empty');
  const header = isCompoundFile(start) ? wordHeaderIn(bytes) : null;
  // A DOCX file with a password is a compound file too.
  if (header ? header.isEncrypted : bytes.includes('EncryptedPackage', 0, 'utf16le'))
    throw new MinutebookError('encrypted', 'The file opens only with a password. Save a copy without one.');
  if (header) return header.isWord95 ? 'word95' : 'doc';
  const other = isCompoundFile(start) ? null : otherFormat(start);
  throw new Error(`it is ${other?.name ?? 'damaged, or not a Word document'}. Open it and save it as DOCX or PDF`);
}
