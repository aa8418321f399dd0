// Chooses between two engines' readings of the same ink, by their confidence and by how common their words are.
import type { HocrWord } from '../engine/hocr.ts';
import type { Pair } from './alignment.ts';
import { choosing as t } from './thresholds.ts';

/** Given a word in lowercase, its share of the running words of minutes. Above zero for any letters. */
export type Frequency = (word: string) => number;

const textOf = (words: readonly HocrWord[]): string => words.map(({ text }) => text).join(' ');
export const tokensOf = (words: readonly HocrWord[]): string[] => textOf(words).match(/[\p{L}\p{N}]+/gu) ?? [];
const numbersOf = (words: readonly HocrWord[]): string =>
  textOf(words)
    .match(/\d+(?:[.,:/-]\d+)*/g)
    ?.join(' ') ?? '';
const accentsIn = (words: readonly HocrWord[]): number => textOf(words).match(/(?![a-z])\p{L}/giu)?.length ?? 0;
const lowestConfidence = (words: readonly HocrWord[]): number => Math.min(...words.map((word) => word.confidence));

/** Whether both have the same letters and digits, whatever their spaces and punctuation. */
export function agree({ first, second }: Pair): boolean {
  return first.length > 0 && tokensOf(first).join('') === tokensOf(second).join('');
}

/** Both readings must have words. Confidences stay on Tesseract's scale, which later stages rely on. */
export function chosen(pair: Pair, frequency: Frequency): HocrWord[] {
  const { first } = pair;
  const second = withDigits(pair);
  const isSame = agree({ first, second });
  // The second engine leaves out spaces, and is better at telling letters apart.
  const lead = isSame ? t.space * (second.length - first.length) + t.leadInPunctuation : t.lead;
  const isSecond = scoreOf(second, frequency) + lead > scoreOf(first, frequency);
  const cap = numbersOf(first) === numbersOf(second) ? 1 : t.disputedNumber;
  return (isSecond ? second : first).map((word) => {
    const tokens = tokensOf([word]);
    const isKnown = tokens.every((token) => /^\d+$/.test(token) || frequency(token.toLowerCase()) >= t.knownWord);
    const confidence = confidenceOf(word, isSame ? lowestConfidence(first) : null, isKnown, lowestConfidence(second));
    return {
      ...word,
      confidence: /\d/.test(word.text) || tokens.join('').length <= 2 ? Math.min(cap, confidence) : confidence,
    };
  });
}

/** The second engine is often sure of a misread letter. `agreed` is Tesseract's confidence in the same letters. */
function confidenceOf({ confidence }: HocrWord, agreed: number | null, isKnown: boolean, second: number): number {
  const cap = isKnown ? t.knownConfidence : t.unknownConfidence;
  return agreed === null ? Math.min(confidence, cap) : Math.max(agreed, Math.min(second, cap));
}

/** The natural logarithm of how likely a reading is. */
function scoreOf(words: readonly HocrWord[], frequency: Frequency): number {
  const ofToken = (token: string): number => {
    if (/^(?:\d+|\p{Lu})$/u.test(token)) return Math.log(t.commonWord);
    const isOdd = /\p{Ll}\p{Lu}|\p{Lu}{2}\p{Ll}|\p{Ll}\d/u.test(token);
    return (
      Math.log(/\d/.test(token) ? t.codeFrequency : Math.min(t.commonWord, frequency(token.toLowerCase()))) -
      (isOdd ? t.oddShape : 0)
    );
  };
  const ofWords = tokensOf(words).reduce((sum, token) => sum + ofToken(token), 0);
  return ofWords + t.accent * accentsIn(words) + t.confidence * Math.log(t.leastConfidence + lowestConfidence(words));
}

/** Typewriters have one key for `l` and `1`. The second engine reads the letter where Tesseract sees the number. */
function withDigits({ first, second }: Pair): HocrWord[] {
  const numbers = new Set(tokensOf(first).filter((token) => /^\d+$/.test(token)));
  const asNumber = (token: string): string => {
    const digits = token.replaceAll('l', '1').replaceAll('O', '0');
    return numbers.has(digits) ? digits : token;
  };
  return second.map((word) => ({ ...word, text: word.text.replace(/[\p{L}\p{N}]+/gu, asNumber) }));
}
