// The build of Tesseract that tesseract.js publishes, as an engine: the yardstick for ours.
import fs from 'node:fs';
import { createRequire } from 'node:module';
import { gunzipSync } from 'node:zlib';
import core from 'tesseract.js-core/package.json' with { type: 'json' };
import { linesOfHocr, type PrintedLine } from '../../../pipeline/ocr/engine/hocr.ts';
import { languageFile } from '../../../pipeline/ocr/engine/language-data.ts';
import type { OcrLanguage } from '../../../pipeline/ocr/languages.ts';
import type { GreyImage } from '../../../pipeline/ocr/preprocess/grey-image.ts';

/** What we use of it: it has no types of its own. */
interface Published {
  readonly FS: { writeFile(path: string, data: Uint8Array): void };
  readonly TessBaseAPI: new () => {
    Init(dataPath: null, languages: string, engineMode: number): number;
    SetVariable(name: string, value: string): boolean;
    SetImageFile(exifOrientation: number, angle: number): number;
    Recognize(monitor: null): number;
    GetHOCRText(page: number): string;
    Clear(): void;
  };
}

type StartPublished = (settings: { print(line: string): void; printErr(line: string): void }) => Promise<Published>;

const startPublished: StartPublished = createRequire(import.meta.url)(`${core.name}/tesseract-core-simd-lstm.js`);

/** Reads whole pages of dark letters. */
export async function openPublished(
  language: OcrLanguage,
): Promise<(picture: GreyImage, resolution: number) => readonly PrintedLine[]> {
  const { FS, TessBaseAPI } = await startPublished({ print: () => {}, printErr: () => {} });
  FS.writeFile(`./${language}.traineddata`, gunzipSync(fs.readFileSync(languageFile(language))));
  const api = new TessBaseAPI();
  if (api.Init(null, language, 1) !== 0) throw new Error(`Tesseract cannot be started for ${language}.`);
  api.SetVariable('tessedit_pageseg_mode', '3');
  api.SetVariable('invert_threshold', '0');
  return (picture, resolution) => {
    api.SetVariable('user_defined_dpi', String(resolution));
    FS.writeFile('/input', greyMap(picture));
    if (api.SetImageFile(1, 0) !== 0 || api.Recognize(null) !== 0)
      throw new Error('Tesseract cannot read the picture.');
    const lines = linesOfHocr(api.GetHOCRText(0));
    api.Clear();
    return lines;
  };
}

/** As a "portable grey map" (PGM). */
function greyMap({ width, height, dots }: GreyImage): Uint8Array {
  return Buffer.concat([Buffer.from(`P5 ${width} ${height} 255\n`), dots]);
}
