// Has a second engine read what Tesseract is unsure of, and combines the two readings.
import { lexicons } from '../../../extractors/languages/languages.ts';
import { dictionaryOf } from '../../../extractors/spelling/dictionary.ts';
import { type OcrLanguage, ocrLanguageOf } from '../../config/ocr-languages.ts';
import type { ModelPaths } from '../../config/ocr-models/installed.ts';
import type { Engine } from '../engine/engine.ts';
import type { HocrLine } from '../engine/hocr.ts';
import { openPaddle } from '../engine/paddle/paddle.ts';
import { unreadLines } from '../lines/coverage.ts';
import { withoutLeaders } from '../preprocess/leaders.ts';
import { confidenceOf } from '../preprocess/orientation.ts';
import type { PageReading } from '../read-image.ts';
import { resolutionOf } from '../render/placed-image.ts';
import { wordListOf } from '../word-lists.ts';
import { type Frequency, tokensOf } from './choice.ts';
import { combined } from './combination.ts';
import { choosing, skipping } from './thresholds.ts';

export type SecondReader = (reading: PageReading, languages: readonly OcrLanguage[]) => Promise<PageReading>;

/** The models stay loaded until the process ends. */
export function paddleReader(models: ModelPaths): SecondReader {
  const engine = openPaddle(models);
  return (reading, languages) => withSecondReading(reading, engine, languages);
}

export async function withSecondReading(
  reading: PageReading,
  engine: Engine,
  languages: readonly OcrLanguage[],
): Promise<PageReading> {
  const { lines, inkLines, leaders, placed, handwritten } = reading;
  const isClean = confidenceOf(lines) >= skipping.page && unreadLines(inkLines, lines).length === 0;
  if (isClean || handwritten || languages.includes('frk')) return reading;
  const frequency = frequencyIn(languages);
  const grey = withoutLeaders(reading.grey, leaders);
  const skip = lines.filter((line) => isSure(line, frequency)).map(({ bounds }) => bounds);
  const second = await engine.read(grey, resolutionOf(placed), languages, { skip });
  return { ...reading, lines: combined(lines, second, grey, frequency) };
}

/** Tesseract is often sure of a wrong digit, or of a word with a clogged letter. */
function isSure({ words }: HocrLine, frequency: Frequency): boolean {
  return (
    words.every(({ confidence }) => confidence >= skipping.line) &&
    tokensOf(words).every((token) => !/\d/.test(token) && frequency(token.toLowerCase()) >= choosing.knownWord)
  );
}

function frequencyIn(languages: readonly OcrLanguage[]): Frequency {
  const dictionaries = lexicons.flatMap((lexicon) => {
    const { code } = lexicon.language;
    const list = languages.some((language) => language === ocrLanguageOf(code)) ? wordListOf(code) : null;
    return list ? [dictionaryOf(lexicon, list)] : [];
  });
  return (word) => Math.max(Number.MIN_VALUE, ...dictionaries.map((dictionary) => dictionary.frequency(word)));
}
