// Recognises Word and OpenDocument files by their content, because Word opens them whatever their names end in.
import { extensionOf, hasExtension, importedExtension } from '../file-kind.ts';
import { firstTag } from '../transcriptions/detect.ts';

/** LibreOffice converts these. */
export const convertedFormats = ['doc', 'rtf', 'odt'] as const;
export type ConvertedFormat = (typeof convertedFormats)[number];

export const wordFormats = [...convertedFormats, 'docx', 'html', 'txt'] as const;
export type WordFormat = (typeof wordFormats)[number];

export const isConverted = (format: string | null | undefined): format is ConvertedFormat =>
  convertedFormats.some((one) => one === format);

/** Word's lock files, backups and templates are no minutes. E-mails and other Office files may embed a Word file. */
const ignoredName =
  /(?:^|[/\\])~\$[^/\\]{0,255}$|\.(?:bak|wbk|asd|tmp|dot[xm]?|ott|eml|msg|xls[xmb]?|pp[st][xm]?|pub|vsdx?)$|~$/i;

const wordName = extensionOf('word');
const htmlTag = /^(?:html|head|body|meta|title|style|div|table|p|h[1-6])$/i;

/** `start` is the first bytes of a file, as Latin-1. */
export const isCompoundFile = (start: string): boolean => start.startsWith('\xD0\xCF\x11\xE0\xA1\xB1\x1A\xE1');

/**
 * Null for any other file, and for a DOCX file that is named so. A file that is only named like a Word file counts as
 * one, so that its damage is reported.
 */
export function wordFormatOf(name: string, head: Buffer): WordFormat | null {
  const isNamedDocx = hasExtension(name, 'docx');
  const isNamedWord = wordName.test(name);
  if (ignoredName.test(name) || (importedExtension.test(name) && !isNamedWord && !isNamedDocx)) return null;
  const start = head.toString('latin1');
  if (/^(?:\xEF\xBB\xBF)?\s{0,100}\{\\rtf/.test(start)) return 'rtf';
  if (/^PK.{28}mimetype.{0,40}?application\/vnd\.oasis\.opendocument\.text/s.test(start)) return 'odt';
  if (isCompoundFile(start) && (isNamedWord || wordHeaderIn(head) !== null)) return 'doc';
  if (isNamedDocx) return null;
  if (start.startsWith('PK') && start.includes('word/')) return 'docx';
  if (!isNamedWord) return null;
  if (start.startsWith('PK')) return /\.odt$/i.test(name) || start.includes('META-INF/') ? 'odt' : 'docx';
  return textFormatIn(start) ?? 'doc';
}

/** Other markup, such as damaged RTF or a web archive, would show its hidden text if it were read as plain text. */
function textFormatIn(start: string): 'html' | 'txt' | null {
  // Without its zero bytes and byte order mark, UTF-16 is close to Latin-1.
  const text = start.replace(/^(?:\xEF\xBB\xBF|\xFF\xFE|\xFE\xFF)/, '').replace(/(?<!\0)\0(?!\0)/g, '');
  if (/^\s{0,1000}</.test(text)) return htmlTag.test(firstTag(text) ?? '') ? 'html' : null;
  const isMarkup = /\{\\|\\par\b|<\/[a-z]|^MIME-Version:/im.test(text);
  return text.trim() === '' || isMarkup || /(?![\s\x7F-\x9F])\p{Cc}/u.test(text) ? null : 'txt';
}

/** The streams of a compound file start at multiples of this many bytes. */
const streamAlignment = 64;

/** Finds the header of Word's binary format (the FIB of [MS-DOC]), without parsing the compound file around it. */
export function wordHeaderIn(bytes: Buffer): { readonly isWord95: boolean; readonly isEncrypted: boolean } | null {
  for (let at = 0; at + streamAlignment <= bytes.length; at += streamAlignment) {
    const [identifier, version] = [bytes.readUInt16LE(at), bytes.readUInt16LE(at + 2)];
    const isWord95 = identifier === 0xa5dc;
    if ((isWord95 || identifier === 0xa5ec) && version >= 0x65 && version <= 0x112)
      return { isWord95, isEncrypted: (bytes.readUInt16LE(at + 10) & 0x100) !== 0 };
  }
  return null;
}
