// Locates the language data that is installed with minutebook.
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { type OcrLanguage, ocrLanguage } from '#pipeline/system/config/ocr-languages.ts';

const { resolve } = createRequire(import.meta.url);

/** The quantised `tessdata_best` models: for most of these languages no larger than the fast ones. */
const dataForm = '4.0.0_best_int';

/** Path of a language's data, packed with gzip. Throws if the package is not installed. */
export function languageFile(language: OcrLanguage): string {
  const home = path.dirname(resolve(`@tesseract.js-data/${language}/package.json`));
  return path.join(home, dataForm, `${language}.traineddata.gz`);
}

/** The contents of a language's `.traineddata` file. */
export function languageData(language: OcrLanguage): Buffer {
  return gunzipSync(readFileSync(languageFile(language)));
}

/** Languages whose data is there; all of them, unless somebody installed minutebook without its packages. */
export function installedLanguages(): readonly OcrLanguage[] {
  return ocrLanguage.options.filter((language) => {
    try {
      return existsSync(languageFile(language));
    } catch (error) {
      if (Object(error).code === 'MODULE_NOT_FOUND') return false;
      throw error;
    }
  });
}
