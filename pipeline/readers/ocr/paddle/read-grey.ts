// Reads an upright, level page with PP-OCR. The engine gets the grey page, because cleaning only takes letters from it.
import { detectLanguage } from '#extractors/languages/detection.ts';
import { lexicons } from '#extractors/languages/languages.ts';
import { fold } from '#extractors/text/folding.ts';
import { type OcrLanguage, ocrLanguageOf } from '#pipeline/system/config/ocr-languages.ts';
import type { ModelPaths } from '#pipeline/system/config/ocr-models/installed.ts';
import type { Engine } from '../engine/engine.ts';
import { type HocrLine, textOf } from '../engine/hocr.ts';
import { openPaddle } from '../engine/paddle/paddle.ts';
import { withBullets } from '../postprocess/bullets.ts';
import { withoutFootnoteMarks } from '../postprocess/superscripts.ts';
import { dewarped } from '../preprocess/dewarp.ts';
import { erased, withoutLeaders } from '../preprocess/leaders.ts';
import { confidenceOf, type Reading } from '../preprocess/orientation.ts';
import { curveOf } from '../preprocess/restore.ts';
import type { LevelPage, PageReader } from '../read-image.ts';
import { binarised, type LevelReading, readAlone, readLeaders } from '../read-level.ts';
import { withLettersChecked } from './doubtful-letters.ts';
import { logoLines } from './logos.ts';
import { withLowQuotes } from './low-quotes.ts';
import { modelsForScript } from './other-scripts.ts';
import { printedLines } from './printed-lines.ts';
import { printing } from './thresholds.ts';

/** The models stay loaded until the process ends. `tesseract` is asked about single words and lines. */
export function paddleReader(models: ModelPaths, tesseract: Engine): PageReader {
  return { engine: openPaddle(models), readsGrey: true, read: (page, reading) => readGrey(page, reading, tesseract) };
}

async function readGrey(page: LevelPage, reading: Reading, tesseract: Engine): Promise<LevelReading> {
  const { engine, resolution } = reading;
  const warp = curveOf(page.clean, resolution);
  const [clean, grey] = warp ? [dewarped(page.clean, warp), dewarped(page.grey, warp)] : [page.clean, page.grey];
  const { ink, blobs } = binarised(clean);
  const { image, leaders } = await readLeaders({ image: clean, ink, blobs }, reading);
  const all = await engine.read(withoutLeaders(grey, leaders), resolution, reading.languages);
  const languages = reading.languages.length > 0 ? reading.languages : languagesIn(all);
  const second = { engine: tesseract, resolution, languages };
  const isUnsure = all.length > 0 && confidenceOf(all) < printing.upright;
  const result = { image, flat: image, ink, leaders, warp, languages, isUnsure };
  const needsTesseract = await modelsForScript(all, clean, blobs, second);
  if (needsTesseract) return { ...result, lines: all, needsTesseract };
  const logos = logoLines(all, ink, blobs, second);
  const printed = printedLines(all.filter((line) => !logos.includes(line)));
  const checked = await withLettersChecked(printed, image, second);
  const unmarked = await withoutFootnoteMarks(checked, blobs, (part) => readAlone(clean, part, reading));
  const flat = erased(
    image,
    logos.map(({ bounds }) => bounds),
  );
  return { ...result, flat, lines: withBullets(withLowQuotes(unmarked, blobs), blobs, resolution) };
}

/** Empty if the page has too little prose. */
function languagesIn(lines: readonly HocrLine[]): OcrLanguage[] {
  const guess = detectLanguage(fold(textOf(lines.flatMap(({ words }) => words))), lexicons);
  const language = guess && ocrLanguageOf(guess.lexicon.language.code);
  return language ? [language] : [];
}
