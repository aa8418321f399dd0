// Detects the pages that PP-OCR leaves to Tesseract. It misreads Fraktur and handwriting, often with confidence.
import { detectionLanguages } from '#pipeline/system/config/ocr-languages.ts';
import { type HocrLine, type HocrWord, liesIn } from '../engine/hocr.ts';
import { foreignLetter, frakturLanguages } from '../fraktur.ts';
import { readPatch } from '../ink/read-patch.ts';
import { hasUnreadScript, isHandwriting } from '../inspect/handwriting.ts';
import { handwriting } from '../inspect/thresholds.ts';
import { meanConfidence } from '../ocr-page.ts';
import type { Blob } from '../preprocess/blobs.ts';
import type { GreyImage } from '../preprocess/grey-image.ts';
import { confidenceOf, type Reading } from '../preprocess/orientation.ts';
import { isListed } from '../word-lists.ts';
import { scripts as t } from './thresholds.ts';

/** Null for roman print. `reading` has Tesseract as its engine, which reads a few lines of a page that is in doubt. */
export async function modelsForScript(
  lines: readonly HocrLine[],
  page: GreyImage,
  blobs: readonly Blob[],
  reading: Reading,
): Promise<Reading['languages'] | null> {
  const { resolution, languages } = reading;
  const sample = lines.toSorted((one, other) => other.words.length - one.words.length).slice(0, t.sampleLines);
  const readSample = async (models: Reading['languages']): Promise<HocrWord[]> =>
    (await Array.fromAsync(sample, ({ bounds }) => readPatch(page, bounds, { ...reading, languages: models }))).flat();
  if (isHandwriting(blobs, resolution, 0) || (confidenceOf(lines) < t.print && hasUnreadScript(page, 0))) {
    const models = languages.length > 0 ? languages : detectionLanguages;
    if (meanConfidence(await readSample(models)) < handwriting.confidence) return models;
  }
  if (!languages.some((language) => frakturLanguages.has(language))) return null;
  if (confidenceOf(lines) >= t.roman && unlistedShare(lines, languages) < t.unlisted) return null;
  const [roman, fraktur] = [await readSample(languages), await readSample(['frk'])];
  // The Fraktur model cannot spell the other words.
  const foreign = roman.filter(({ text }) => foreignLetter.test(text));
  const confidenceIn = (words: readonly HocrWord[]): number =>
    meanConfidence(words.filter((word) => !foreign.some((other) => liesIn(word, other))));
  return confidenceIn(fraktur) > Math.max(t.fraktur, confidenceIn(roman) + t.gain) ? [...languages, 'frk'] : null;
}

function unlistedShare(lines: readonly HocrLine[], languages: Reading['languages']): number {
  const words = lines.flatMap((line) => line.words).filter(({ text }) => /\p{L}{4}/u.test(text));
  return words.filter(({ text }) => !isListed(text, languages)).length / Math.max(1, words.length);
}
