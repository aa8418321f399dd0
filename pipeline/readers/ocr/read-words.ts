// Reads single words of a rendered page at given places.

import type { OcrLanguage } from '#pipeline/system/config/ocr-languages.ts';
import type { Box } from '#schemas/pages.ts';
import type { Engine } from './engine/engine.ts';
import type { OcrPage, OcrWord } from './ocr-page.ts';
import { cropped } from './preprocess/grey-image.ts';
import { type PlacedImage, resolutionOf } from './render/placed-image.ts';

/** In heights of the word: added on each side for overhanging letters, and less than a space. */
const overhang = 0.08;
/** Pixels of white around the word, without which Tesseract misses its edges. */
const margin = 16;

/** Each word that could be read has the box that was asked for. */
export async function readWords(
  placed: PlacedImage,
  boxes: readonly Box[],
  engine: Engine,
  languages: readonly OcrLanguage[],
): Promise<Pick<OcrPage, 'words' | 'resolution'>> {
  const { image, left, top, scaleX, scaleY } = placed;
  const resolution = Math.round(resolutionOf(placed));
  const column = (x: number): number => Math.max(0, Math.min(image.width, Math.round((x - left) * scaleX)));
  const row = (y: number): number => Math.max(0, Math.min(image.height, Math.round((y - top) * scaleY)));
  const words: OcrWord[] = [];
  for (const box of boxes) {
    const [x, y, width, height] = box;
    const bounds = [
      column(x - overhang * height),
      row(y),
      column(x + width + overhang * height),
      row(y + height),
    ] as const;
    if (bounds[2] <= bounds[0] || bounds[3] <= bounds[1]) continue;
    const lines = await engine.read(cropped(image, bounds, margin), resolution, languages, {
      layout: 'line',
      invertedText: true,
    });
    const parts = lines.flatMap((line) => line.words);
    const text = parts.map((part) => part.text).join('');
    const confidence = Math.min(1, ...parts.map((part) => part.confidence));
    if (text !== '') words.push({ text: text.slice(0, 200), box, baseline: y + height, style: 0, confidence });
  }
  return { words, resolution };
}
