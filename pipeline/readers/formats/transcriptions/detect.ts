// Tells from its name and its start whether a file is a transcription or a METS file. The review app uses this module too.
import { extensionOf } from '../file-kind.ts';

export const markupExtension: RegExp = extensionOf('xml', 'html', 'transcription');

/** Unlike `.xml` and `.html`, these are used for nothing else. */
export const transcriptionExtension: RegExp = extensionOf('transcription');

/** An export keeps its text in such a folder, beside its images or their folder. */
export const textFolder: RegExp = /^(?:page|alto|hocr|ocr|xml|text|fulltext)(?:[-_ ]?xml)?$/i;

/** hOCR may start with a long list of styles. */
export const markupHeadBytes = 8_192;

const xmlRoots = ['alto', 'PcGts', 'mets'] as const;
const htmlStart = /^(?:html|head|body|div|meta|title|link|style)$/i;
const hocrSignature =
  /\.ocr_page\b|(?:class|name)\s{0,9}=\s{0,9}["']?(?:[\w-]{1,40} ){0,5}ocr(?:_page|-system|-capabilities)\b/i;

/** Without its namespace prefix. A comment may mention tags. */
export function firstTag(text: string): string | null {
  let commentEnd = 0;
  for (const { 1: name, index } of text.matchAll(/<(?:!--|([a-z_][\w:.-]{0,80})[\s/>])/gi)) {
    if (index < commentEnd) continue;
    if (name) return name.slice(name.indexOf(':') + 1);
    commentEnd = text.indexOf('-->', index);
    if (commentEnd < 0) break;
  }
  return null;
}

/** From the start of a file, so that other XML and HTML need not be well-formed. Null if it has no tag. */
export function markupFormat(text: string): (typeof xmlRoots)[number] | 'hocr' | 'other' | null {
  const tag = firstTag(text);
  if (tag === null) return null;
  return xmlRoots.find((root) => root === tag) ?? (htmlStart.test(tag) && hocrSignature.test(text) ? 'hocr' : 'other');
}

/** Where its place or extension says so, a file counts even without a tag, so that a damaged one is reported. */
export function isTranscriptionFile(path: string, head: Uint8Array): boolean {
  if (!markupExtension.test(path)) return false;
  if (transcriptionExtension.test(path)) return true;
  // Without its zero bytes, the markup of UTF-16 is ASCII.
  const format = markupFormat(String.fromCharCode(...head.subarray(0, markupHeadBytes).filter((byte) => byte !== 0)));
  return format === null ? /(?:^|[/\\])(?:page|alto)[/\\][^/\\]{1,255}\.xml$/i.test(path) : format !== 'other';
}
