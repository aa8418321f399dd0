// Recognises the formats that are typeset besides plain text, and names those that are not read.
import { open } from 'node:fs/promises';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { hasExtension } from './file-kind.ts';
import { firstTag, markupFormat, markupHeadBytes } from './transcriptions/detect.ts';

export type TextFormat = 'tei' | 'markdown' | 'html' | 'docx';

export async function headOf(file: Buffer): Promise<Buffer> {
  await using handle = await open(file);
  const { buffer, bytesRead } = await handle.read(Buffer.alloc(markupHeadBytes));
  return buffer.subarray(0, bytesRead);
}

/** Null for any other file, also for hOCR and for the lock file that Word keeps beside an open document. */
export function textFormatOf(name: string, head: Buffer): TextFormat | null {
  if (hasExtension(name, 'markdown')) return 'markdown';
  if (hasExtension(name, 'docx')) return /(?:^|[/\\])~\$[^/\\]{0,255}$/.test(name) ? null : 'docx';
  // Without its zero bytes, the markup of UTF-16 is ASCII.
  const start = head.toString('latin1', 0, markupHeadBytes).replaceAll('\0', '');
  if (hasExtension(name, 'html')) return markupFormat(start) === 'hocr' ? null : 'html';
  return hasExtension(name, 'xml', 'tei') && /^(?:TEI(?:\.2)?|teiCorpus)$/.test(firstTag(start) ?? '') ? 'tei' : null;
}

/** How every PDF that is made from a text begins, as Latin-1. */
export const typesetStart =
  '%PDF-1.7\n%\xe2\xe3\xcf\xd3\n2 0 obj\n<< /Type /Font /Subtype /Type1 /BaseFont /Courier /Encoding /WinAnsiEncoding >>';

export const isTypesetPdf = (bytes: Uint8Array): boolean =>
  Buffer.from(typesetStart, 'latin1').equals(bytes.subarray(0, typesetStart.length));

const asPdf = 'Save it as PDF, DOCX or plain text, and import that.';
const asWord = 'If it is a text document, give it the ending .doc, .rtf or .odt. Otherwise save it as PDF.';
const asScan = 'Convert it to TIFF, PNG, JPEG or PDF, and import that.';
const asDocx = 'Save it as PDF. A DOCX file is read if its name ends in .docx.';
const asXml =
  'Only TEI, ALTO and PAGE XML can be imported, from files that end in .xml. Save other XML as PDF or text.';

/** By the start of the file, as Latin-1. */
const otherFormats: readonly (readonly [RegExp, string, string])[] = [
  [/^ÐÏ.à¡±/s, 'an old or password-protected Office document', asWord],
  [/^PK.{28}mimetypeapplication\/vnd\.oasis/s, 'an OpenDocument file', asWord],
  [/^PK.{28}mimetypeapplication\/epub/s, 'an EPUB book', asPdf],
  [/^PK.{28}(?:\[Content_Types\]|_rels\/|docProps\/|word\/|xl\/|ppt\/)/s, 'an Office document', asDocx],
  [/^\{\\rtf/, 'in Rich Text Format', asWord],
  [/^ÿWPC/, 'a WordPerfect document', asPdf],
  [/^AT&TFORM/, 'a DjVu document', asScan],
  [/^(?:GIF8[79]a|RIFF.{4}WEBP|.{4}ftyp(?:hei[cx]|mif1|avif))/s, 'a GIF, WebP, HEIC or AVIF image', asScan],
  [/^.{0,9}<\?xml(?!.{0,500}<html)/is, 'XML', asXml],
];

/** `start` is the first bytes of a file, as Latin-1. */
export function otherFormat(start: string): { name: string; advice: string } | null {
  const found = otherFormats.find(([signature]) => signature.test(start));
  return found ? { name: found[1], advice: found[2] } : null;
}

/** For a file that was taken for a PDF. */
export function notPdfError(start: string): MinutebookError {
  const format = otherFormat(start);
  if (format)
    return new MinutebookError('not_pdf', `The file is ${format.name}, not a PDF.`, { ...format, reason: 'format' });
  if (start !== '') return new MinutebookError('not_pdf', 'The file does not begin like a PDF.');
  return new MinutebookError('not_pdf', 'The file is empty.', {
    advice: 'Download or copy it again.',
    reason: 'empty',
  });
}

/** An e-mail is not read, because its own text is usually private. */
export function mailError(): MinutebookError {
  const advice = 'Open it in your mail program, save its attachments, and import those.';
  return new MinutebookError('not_pdf', `The file is a saved e-mail. ${advice}`, { advice, reason: 'mail' });
}
