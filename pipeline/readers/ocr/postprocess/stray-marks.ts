// Drops the specks, ticks and binder rings of a poor page that OCR has read as words.
//
//    ip   ‘Mr. Anton Holm  v      a ring in the margin, a speck, and a tick after the name
import type { HocrLine, HocrWord } from '../engine/hocr.ts';
import { noise } from '../thresholds.ts';

export function withoutStrayMarks(lines: readonly HocrLine[]): HocrLine[] {
  const sure = lines
    .flatMap(({ words }) => words)
    .filter(({ text, confidence }) => confidence >= noise.sure && text.length >= noise.longWord);
  const left = Math.min(...sure.map(({ bounds }) => bounds[0]));
  const right = Math.max(...sure.map(({ bounds }) => bounds[2]));
  const isInMargin = ({ bounds }: HocrWord): boolean => sure.length > 0 && (bounds[2] < left || bounds[0] > right);
  const isStray = (word: HocrWord, at: number, all: readonly HocrWord[]): boolean =>
    speck.test(word.text) || (isInMargin(word) && isScrap(word)) || (at > 0 && at === all.length - 1 && isTick(word));
  return lines
    .map((line) => ({ ...line, words: line.words.filter((...word) => !isStray(...word)).map(trimmed) }))
    .filter(({ words }) => words.length > 0);
}

/** Symbols that are never a word of minutes. */
const speck = /^[‘’'`´~°¬^_|\\,]{1,3}$/u;

/** Item numbers and letters also stand in the margin. */
function isScrap({ text, confidence }: HocrWord): boolean {
  return confidence < noise.sure && text.length < noise.longWord && !/\d|^\p{L}[.)]$|^[IVXl]{1,3}[.)]$/u.test(text);
}

/** A cross, a number, an initial or a short name can end a line. */
function isTick({ text, confidence }: HocrWord): boolean {
  if (/^[•/✓√]$/u.test(text)) return true;
  return text.length <= 2 && confidence < noise.tick && (/^[VY]$/u.test(text) || !/[\p{Lu}\p{N}x]/u.test(text));
}

/** Without what is left of a row of faded dashes, and without specks that were joined to it. */
function trimmed(word: HocrWord): HocrWord {
  const text = word.text.replace(/^[-–—]{3,40}|[-–—]{3,40}$|^[~_|¬]{1,3}|[~_|¬]{1,3}$/gu, '');
  return text === '' ? word : { ...word, text };
}

/** For every page: drops the words that come from noise, borders and illustrations. */
export function withoutSpecks(lines: readonly HocrLine[]): HocrLine[] {
  const confident = confidentWords(lines);
  return lines.map((line) => withoutUnsureWords(line, confident)).filter(({ words }) => words.length > 0);
}

/** Words of the page of which OCR is confident. */
function confidentWords(lines: readonly HocrLine[]): ReadonlySet<string> {
  const words = lines.flatMap((line) => line.words);
  const long = words.filter(({ text, confidence }) => confidence >= noise.sure && text.length >= noise.longWord);
  return new Set(long.map(({ text }) => text.toLowerCase()));
}

/** A logo lowers the confidence of the word beside it, so a word that was read confidently elsewhere stays. */
function withoutUnsureWords(line: HocrLine, confident: ReadonlySet<string>): HocrLine {
  const letters = line.words.reduce((sum, { text }) => sum + text.length, 0);
  const sure = line.words.reduce((sum, { text, confidence }) => sum + text.length * confidence, 0);
  const isClear = sure >= noise.line * letters;
  const words = line.words.filter((word) => confident.has(word.text.toLowerCase()) || !isSpeck(word, isClear));
  return { ...line, words };
}

function isSpeck({ text, confidence }: HocrWord, lineIsClear: boolean): boolean {
  return /[\p{L}\p{N}]/u.test(text) ? !lineIsClear && confidence < noise.word : confidence < noise.symbols;
}
