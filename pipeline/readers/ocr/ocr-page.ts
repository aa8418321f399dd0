// The OCR result for one page: words with boxes on the upright page. This is the cached format.
import * as z from 'zod';
import { ocrLanguage } from '#pipeline/system/config/ocr-languages.ts';
import { boxSchema, rule, textStyle } from '#schemas/pages.ts';

/** Like a word of the text layer, with a confidence. */
const ocrWord = z.strictObject({
  text: z.string().min(1).max(200),
  box: boxSchema,
  baseline: z.number(),
  style: z.int().nonnegative(),
  confidence: z.number().min(0).max(1),
  underMarker: z.literal(true).optional(),
});
export type OcrWord = z.infer<typeof ocrWord>;

/** Errors in the page itself, which recur whenever it is tried, and those of the process that worked on it. */
export const pageErrorCode = z.enum(['limit', 'malformed', 'reader_timeout', 'reader_memory', 'reader_crash']);
export type PageErrorCode = z.infer<typeof pageErrorCode>;

/** The most boxes of unread ink on one page. */
export const maxUnread = 5_000;

const indices = z.array(z.int().nonnegative());

/** The words under tape or a streaky marker, and the covered places in which no word was read. */
const covers = z.strictObject({ words: indices, places: z.array(boxSchema).max(maxUnread) });
export type Covers = z.infer<typeof covers>;

/** Points on the page once it is rotated upright by `turn` and deskewed by `skew`, origin top left. */
export const ocrPage = z.strictObject({
  page: z.int().positive(),
  languages: z.array(ocrLanguage),
  failed: pageErrorCode.nullable(),
  rendererChecked: z.literal(true).optional().describe('in the cache, for `malformed`: the page is at fault'),
  turn: z.literal([0, 90, 180, 270]).describe('clockwise degrees by which the displayed page must be rotated'),
  skew: z.number().describe('degrees by which lines fall to the right after that; words and rules are without it'),
  resolution: z.number().nonnegative().describe('dpi of the image that was read by OCR'),
  styles: z.array(textStyle),
  words: z.array(ocrWord).max(20_000).describe('line by line, each from left to right'),
  rules: z.array(rule).max(20_000),
  unreadInk: z.array(boxSchema).max(maxUnread).optional().describe('lines of print in which no words were read'),
  unreadWords: z.array(boxSchema).max(maxUnread).optional().describe('shorter ink that is unread or has no place'),
  engine: z.enum(['tesseract', 'paddle']).optional().describe('omitted before OCR stage 8'),
  runtime: z.enum(['native', 'WebAssembly']).optional().describe('the build of ONNX Runtime on which paddle ran'),
  needsTesseract: z.array(ocrLanguage).optional().describe('paddle leaves Fraktur and handwriting to these models'),
  isFallback: z.literal(true).optional().describe('Tesseract stands in for paddle; never cached'),
  blank: z.boolean().optional().describe('if no word was found: whether the sheet shows nothing but specks'),
  handwritten: z.boolean().optional().describe('omitted if OCR is confident of the page'),
  inspection: z
    .strictObject({
      erasedWords: indices,
      markedWords: indices.optional(),
      covers: covers.optional(),
      textPictures: indices,
      misaligned: z.boolean().optional(),
    })
    .optional(),
});
export type OcrPage = z.infer<typeof ocrPage>;

/** A result without words: OCR failed, or with null, was not asked for. */
export function failedPage(page: number, languages: OcrPage['languages'], failed: PageErrorCode | null): OcrPage {
  return { page, languages, failed, turn: 0, skew: 0, resolution: 0, styles: [], words: [], rules: [] };
}

/** Weighted by word length. */
export function meanConfidence(words: readonly Pick<OcrWord, 'text' | 'confidence'>[]): number {
  const letters = words.reduce((sum, { text }) => sum + text.length, 0);
  return words.reduce((sum, { text, confidence }) => sum + text.length * confidence, 0) / Math.max(1, letters);
}
