// Chooses the OCR languages of a document.
import type { JudgedDocument } from '#extractors/judgement/judgement.ts';
import { detectLanguage } from '#extractors/languages/detection.ts';
import { lexicons } from '#extractors/languages/languages.ts';
import { fold } from '#extractors/text/folding.ts';
import {
  detectionLanguages,
  fallbackLanguages,
  type OcrLanguage,
  ocrLanguageOf,
} from '#pipeline/system/config/ocr-languages.ts';
import type { OcrContext } from './context.ts';
import { frakturLanguages, isFraktur, mayBeFraktur } from './fraktur.ts';
import type { OcrPage } from './ocr-page.ts';

type PageReader = (page: number, languages: readonly OcrLanguage[]) => Promise<OcrPage>;

/** A title page may be an image and a date; three pages of minutes always hold sentences. */
const maxDetectionPages = 3;
/** With fewer words, stop words match by chance. */
const minWords = 40;

/**
 * The user's choice, else the language of the trusted text, else the result of a detection pass. `pages` lists all
 * pages that need OCR, not only those requested now, so that every machine makes the same choice.
 */
export async function languagesOf(
  { language, document }: JudgedDocument,
  pages: readonly number[],
  { configuration }: Pick<OcrContext, 'configuration'>,
  readPage: PageReader,
): Promise<readonly OcrLanguage[]> {
  if (configuration.ocrLanguages !== undefined && configuration.ocrLanguages.length > 0)
    return configuration.ocrLanguages;
  const known = language === null ? null : ocrLanguageOf(language);
  const sample = pages.slice(0, maxDetectionPages);
  const languages = known === null ? await detectLanguages(sample, readPage) : [known];
  // A document with a usable text layer is not from the age of Fraktur, unless the layer came from a scanner.
  const isScan = known === null || pages.length > document.pages.length / 2;
  return isScan && (await detectFraktur(sample, languages, readPage)) ? [...languages, 'frk'] : languages;
}

/** Decides on the first page with enough text. */
async function detectFraktur(
  pages: readonly number[],
  languages: readonly OcrLanguage[],
  readPage: PageReader,
): Promise<boolean> {
  if (!languages.some((language) => frakturLanguages.has(language))) return false;
  for (const page of pages) {
    const roman = await readPage(page, languages);
    if (mayBeFraktur(roman) && isFraktur(roman, await readPage(page, ['frk']))) return true;
    if (roman.words.length >= minWords) break;
  }
  return false;
}

async function detectLanguages(pages: readonly number[], readPage: PageReader): Promise<readonly OcrLanguage[]> {
  const words: string[] = [];
  for (const page of pages) {
    words.push(...(await readPage(page, detectionLanguages)).words.map(({ text }) => text));
    const guess = words.length < minWords ? null : detectLanguage(fold(words.join(' ')), lexicons);
    const seen = guess && ocrLanguageOf(guess.lexicon.language.code);
    if (seen !== null) return [seen];
  }
  return fallbackLanguages;
}
