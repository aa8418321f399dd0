// The default OCR engine: the WebAssembly core of tesseract.js, in this thread and offline.
import type { OcrLanguage } from '../languages.ts';
import { type Core, loadCore } from './core/core.ts';
import { type Engine, tesseractParameters } from './engine.ts';
import { linesOfHocr } from './hocr.ts';
import { languageData } from './language-data.ts';
import { encodeTiff } from './tiff.ts';

/** Tesseract's `OEM_LSTM_ONLY`. */
const lstmOnly = 1;
/** The EXIF orientation of an upright image. */
const upright = 1;

/** The core is loaded on first use, because an inspection needs none. `load` is for tests. */
export function openTesseractJs(load: () => Promise<Core> = loadCore): Engine {
  let opened: Promise<Engine> | null = null;
  return {
    async read(...request) {
      opened ??= load().then(engineOf);
      return (await opened).read(...request);
    },
    async close() {
      await (await opened)?.close();
      opened = null;
    },
  };
}

function engineOf({ TessBaseAPI, FS }: Core): Engine {
  const api = new TessBaseAPI();
  let loaded = '';
  const use = (languages: readonly OcrLanguage[]): void => {
    const key = languages.join('+');
    if (key === loaded) return;
    api.End();
    for (const language of languages) FS.writeFile(`${language}.traineddata`, languageData(language), { canOwn: true });
    if (api.Init(null, key, lstmOnly) !== 0) throw new Error(`Tesseract cannot load ${key}.`);
    for (const language of new Set(languages)) FS.unlink(`${language}.traineddata`);
    loaded = key;
  };
  return {
    async read(image, resolution, languages, options) {
      use(languages);
      for (const [name, value] of Object.entries(tesseractParameters(resolution, options)))
        api.SetVariable(name, value);
      FS.writeFile('/input', encodeTiff(image), { canOwn: true });
      if (api.SetImageFile(upright, 0) !== 0) throw new Error('Tesseract cannot load the image.');
      FS.unlink('/input');
      api.Recognize(null);
      return linesOfHocr(api.GetHOCRText());
    },
    async close() {
      api.End();
    },
  };
}
