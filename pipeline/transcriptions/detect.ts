// Tells from its name and its start whether a file is a transcription or a METS file. The review app uses this module too.

export const markupExtension: RegExp = /\.(?:xml|alto|hocr|x?html?)$/i;

/** Unlike `.xml` and `.html`, these are used for nothing else. */
export const transcriptionExtension: RegExp = /\.(?:alto|hocr)$/i;

/** An export keeps its text in such a folder, beside its images or their folder. */
export const textFolder: RegExp = /^(?:page|alto|hocr|ocr|xml|text|fulltext)(?:[-_ ]?xml)?$/i;

/** hOCR may start with a long list of styles. */
export const markupHeadBytes = 8_192;

const signature = /<(?:\w{1,20}:)?(?:alto|PcGts|mets)[\s>]|ocr[-_](?:page|system|capabilities)/;

/** Where its place or extension says so, a file counts whatever it holds, so that a damaged one is reported. */
export function isTranscriptionFile(path: string, head: Uint8Array): boolean {
  if (!markupExtension.test(path)) return false;
  if (transcriptionExtension.test(path) || /(?:^|[/\\])(?:page|alto)[/\\][^/\\]{1,255}\.xml$/i.test(path)) return true;
  // Without its zero bytes, the markup of UTF-16 is ASCII.
  return signature.test(String.fromCharCode(...head.subarray(0, markupHeadBytes).filter((byte) => byte !== 0)));
}
