// The OCR languages, and the document languages they serve.
import * as z from 'zod';

/** As Tesseract names them (ISO 639-2, and `frk` for Fraktur); each is an npm package `@tesseract.js-data/<name>`. */
export const ocrLanguage = z.enum(['dan', 'deu', 'eng', 'fin', 'fra', 'frk', 'nld', 'nor', 'por', 'spa', 'swe']);
export type OcrLanguage = z.infer<typeof ocrLanguage>;

/** By the two letters of BCP 47. */
const byTag: ReadonlyMap<string, OcrLanguage> = new Map([
  ['da', 'dan'],
  ['de', 'deu'],
  ['en', 'eng'],
  ['es', 'spa'],
  ['fi', 'fin'],
  ['fr', 'fra'],
  ['nl', 'nld'],
  ['no', 'nor'],
  ['pt', 'por'],
  ['sv', 'swe'],
]);

/** The language data for a document's language, null if there is none. */
export function ocrLanguageOf(tag: string): OcrLanguage | null {
  return byTag.get(tag) ?? null;
}

/**
 * For the detection pass. Unaccented stop words are read correctly with any language data, and English documents then
 * need no second pass.
 */
export const detectionLanguages: readonly OcrLanguage[] = ['eng'];

/** Used when detection fails: together these cover Nordic, German and French diacritics. */
export const fallbackLanguages: readonly OcrLanguage[] = ['dan', 'deu', 'fra'];
