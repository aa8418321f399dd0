// The OCR languages, and the document languages they serve.

import * as z from 'zod';
import { settingsByCode } from '#languages/compiled/settings.ts';

/** As Tesseract names them (ISO 639-2, and `frk` for Fraktur); each is an npm package `@tesseract.js-data/<name>`. */
export const ocrLanguage = z.enum([...new Set(['frk', ...settingsByCode.map(({ ocr }) => ocr.model)])].sort());
export type OcrLanguage = z.infer<typeof ocrLanguage>;

/** The language data for a document's language, null if there is none. */
export function ocrLanguageOf(tag: string): OcrLanguage | null {
  return settingsByCode.find(({ code }) => code === tag)?.ocr.model ?? null;
}

/**
 * For the detection pass. Unaccented stop words are read correctly with any language data, and English documents then
 * need no second pass.
 */
export const detectionLanguages: readonly OcrLanguage[] = ['eng'];

/** Used when detection fails: together these cover Nordic, German and French diacritics. */
export const fallbackLanguages: readonly OcrLanguage[] = ['dan', 'deu', 'fra'];
