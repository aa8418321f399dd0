// Detects Fraktur, and combines a page's reading with the Fraktur model and with its language's model.
//
//   frk: Rormosen    dan: Nørmosen    →    Rørmosen
//
// The Fraktur model is German and has no æ, ø or å. Given both models at once, Tesseract often keeps the worse word.
import { settingsByCode } from '#languages/compiled/settings.ts';
import { meanConfidence, type OcrPage, type OcrWord } from './ocr-page.ts';
import { fraktur as t } from './thresholds.ts';

/** Letters that the Fraktur model cannot produce. */
export const foreignLetter = /[æøåéèáàó]/iu;
/** Languages that were printed in Fraktur. */
export const frakturLanguages: ReadonlySet<string> = new Set(
  settingsByCode.flatMap(({ ocr }) => (ocr.fraktur ? [ocr.model] : [])),
);

/** Whether a page reads badly enough to try the Fraktur model. */
export function mayBeFraktur(page: OcrPage): boolean {
  const unsure = page.words.filter(({ confidence }) => confidence < t.unsure);
  return unsure.length >= t.minWords && meanConfidence(page.words) < t.doubtful;
}

/** Whether the Fraktur model is the more confident one, on the words that it can spell. */
export function isFraktur(roman: OcrPage, fraktur: OcrPage): boolean {
  const pairs = roman.words.flatMap((word) => {
    const other = foreignLetter.test(word.text)
      ? undefined
      : fraktur.words.find((candidate) => overlaps(word, candidate));
    return other ? [{ word, other }] : [];
  });
  const gain = meanConfidence(pairs.map(({ other }) => other)) - meanConfidence(pairs.map(({ word }) => word));
  return gain > t.gain || fraktur.words.length > 2 * roman.words.length;
}

/** The better reading of each word. A page in roman type keeps its own reading. */
export function withFraktur(roman: OcrPage, fraktur: OcrPage): OcrPage {
  if (fraktur.failed !== null) return { ...roman, failed: roman.failed ?? fraktur.failed };
  if (!isFraktur(roman, fraktur)) return roman;
  if (roman.turn !== fraktur.turn) return fraktur;
  const words = fraktur.words.map((word) =>
    betterOf(
      word,
      roman.words.find((other) => overlaps(word, other)),
    ),
  );
  const missed = roman.words
    .filter((word) => !fraktur.words.some((other) => overlaps(word, other)))
    .map((word) => {
      const beside = words.find(({ baseline }) => Math.abs(baseline - word.baseline) < word.box[3] / 2);
      return { ...word, style: beside?.style ?? word.style + fraktur.styles.length };
    });
  return { ...fraktur, styles: [...fraktur.styles, ...roman.styles], words: [...words, ...missed] };
}

function betterOf(word: OcrWord, roman: OcrWord | undefined): OcrWord {
  // Different widths mean that the two readings split the words differently.
  if (!roman || Math.abs(roman.box[2] - word.box[2]) > word.box[3]) return word;
  const isForeign = foreignLetter.test(roman.text);
  if (roman.confidence > word.confidence + t.preference || (isForeign && roman.text.length !== word.text.length))
    return { ...word, text: roman.text, confidence: roman.confidence };
  if (!isForeign) return word;
  return {
    ...word,
    text: Array.from(roman.text, (letter, i) => (foreignLetter.test(letter) ? letter : word.text[i])).join(''),
  };
}

function overlaps({ box: a, baseline }: OcrWord, { box: b, baseline: other }: OcrWord): boolean {
  const shared = Math.min(a[0] + a[2], b[0] + b[2]) - Math.max(a[0], b[0]);
  return Math.abs(baseline - other) < Math.max(a[3], b[3]) / 2 && shared > Math.min(a[2], b[2]) / 2;
}
