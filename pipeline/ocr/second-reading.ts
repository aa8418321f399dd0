// Has a second engine read a page that Tesseract is unsure of.
import type { OcrLanguage } from '../config/ocr-languages.ts';
import type { Engine } from './engine/engine.ts';
import { confidenceOf } from './preprocess/orientation.ts';
import type { PageReading } from './read-image.ts';
import { resolutionOf } from './render/placed-image.ts';

/** Tesseract's mean confidence on a clean page. */
const clean = 0.94;

export async function withSecondReading(
  reading: PageReading,
  engine: Engine,
  languages: readonly OcrLanguage[],
): Promise<PageReading> {
  if (languages.includes('frk') || confidenceOf(reading.lines) >= clean) return reading;
  return { ...reading, lines: await engine.read(reading.grey, resolutionOf(reading.placed), languages) };
}
