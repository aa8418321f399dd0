// Grey pictures into the lines and words that Tesseract reads in them.
import fs from 'node:fs';
import { gunzipSync } from 'node:zlib';
import type { OcrLanguage } from '../languages.ts';
import type { GreyImage } from '../preprocess/grey-image.ts';
import { openTesseract, type Tesseract } from '../tesseract-module.ts';
import { linesOfHocr, type PrintedLine } from './hocr.ts';
import { languageFile } from './language-data.ts';

export interface Engine {
  /** `resolution` in dots per inch. Nothing is kept from one picture to the next. */
  read(picture: GreyImage, resolution: number, languages: readonly OcrLanguage[], look?: Look): readonly PrintedLine[];
}

export interface Look {
  /** `page` if not given. */
  readonly layout?: keyof typeof layouts;
  /** True if there are light letters on a dark ground: lines that read badly are then read as negatives, too. */
  readonly lightLetters?: boolean;
}

/** How a picture is parted (Tesseract's page segmentation modes): blocks and lines to be found, or one line alone. */
const layouts = { page: '3', line: '7' } as const;

/** Of a line, 0..1: below this certainty it is read as a negative. Tesseract's own, and one that no line is below. */
const negativeBelow = { lightLetters: '0.7', darkLetters: '0' } as const;

export async function openEngine(): Promise<Engine> {
  const tesseract = await openTesseract();
  const installed = new Set<OcrLanguage>();
  let started = '';
  const startFor = (languages: readonly OcrLanguage[]): void => {
    const joined = languages.join('+');
    if (started === joined) return;
    for (const language of languages) install(tesseract, language, installed);
    tesseract.start(joined);
    started = joined;
  };
  return {
    read(picture, resolution, languages, { layout = 'page', lightLetters = false } = {}) {
      startFor(languages);
      tesseract.set('tessedit_pageseg_mode', layouts[layout]);
      tesseract.set('invert_threshold', lightLetters ? negativeBelow.lightLetters : negativeBelow.darkLetters);
      tesseract.set('user_defined_dpi', String(Math.round(resolution)));
      return linesOfHocr(tesseract.read(picture) ?? '');
    },
  };
}

function install(tesseract: Tesseract, language: OcrLanguage, installed: Set<OcrLanguage>): void {
  if (installed.has(language)) return;
  tesseract.addLanguage(`${language}.traineddata`, gunzipSync(fs.readFileSync(languageFile(language))));
  installed.add(language);
}
