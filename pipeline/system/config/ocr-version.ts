// The versions of the packages that can change OCR results, as one label for cache keys.

import { createRequire } from 'node:module';
import canvas from '@napi-rs/canvas/package.json' with { type: 'json' };
import pdfjs from 'pdfjs-dist/package.json' with { type: 'json' };
import tesseractJs from 'tesseract.js/package.json' with { type: 'json' };
import { ocrLanguage } from './ocr-languages.ts';

const load = createRequire(import.meta.url);
const labelOf = (model: string): string => `${model} ${load(`@tesseract.js-data/${model}/package.json`).version}`;

/** Versions of canvas that draw the same pixels as an earlier one. They take its label, so that stored OCR is reused. */
const drawsLike: Readonly<Record<string, string>> = { '1.2.2': '1.1.1' };

export const engineVersion = [
  `tesseract.js ${tesseractJs.version}`,
  `pdfjs ${pdfjs.version}`,
  `canvas ${drawsLike[canvas.version] ?? canvas.version}`,
  ...ocrLanguage.options.map(labelOf),
].join(', ');

/** The versions of the OCR stage whose pages a store may have kept. */
export const ocrStages = {
  first: 6,
  /** It erases what a marker hides, and corrects the spelling. */
  withMarkers: 7,
  /** PP-OCR reads by itself, and one name is never corrected into another. */
  withOneEngine: 8,
  /** It also withholds the words under correction tape and under a streaky marker. */
  withTape: 9,
  current: 11,
} as const;
