// Chooses between two engines' readings of the same ink, by their confidence and by how common their words are.
import type { HocrWord } from '../engine/hocr.ts';
import type { Pair } from './alignment.ts';
import { choosing as t, unconfirmed } from './thresholds.ts';

/** Given a word in lowercase, its share of the running words of minutes. Above zero for any letters. */
export type Frequency = (word: string) => number;

const sameBase = new Intl.Collator('en', { sensitivity: 'base' });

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
  const isSecond = scoreOf(second, frequency) + leadOf({ first, second }) > scoreOf(first, frequency);
  const isDisputed = numbersOf(first) !== numbersOf(second);
  return (isSecond ? second : first).map((word) => {
    const agreed = isSame ? lowestConfidence(first) : null;
    const confidence = confidenceOf(word, agreed, isKnown(word, frequency), lowestConfidence(second));
    const mayBeNumber = /\d/.test(word.text) || isShort(word.text);
    return { ...word, confidence: isDisputed && mayBeNumber ? Math.min(t.disputedNumber, confidence) : confidence };
  });
}

/** Whether it consists of listed words and numbers. */
export function isKnown(word: HocrWord, frequency: Frequency): boolean {
  return tokensOf([word]).every((token) => /^\d+$/.test(token) || frequency(token.toLowerCase()) >= t.knownWord);
}

export const isShort = (text: string): boolean => text.replace(/[^\p{L}\p{N}]/gu, '').length < unconfirmed.shortestWord;

/** What counts for the second engine. It is better at telling letters apart, but leaves out spaces. */
function leadOf({ first, second }: Pair): number {
  if (agree({ first, second })) return t.leadInPunctuation + t.space * (second.length - first.length);
  const differInAccents = sameBase.compare(tokensOf(first).join(''), tokensOf(second).join('')) === 0;
  return t.lead + (differInAccents ? t.accent * (accentsIn(second) - accentsIn(first)) : 0);
}

/** The second engine is often sure of a misread letter. `agreed` is Tesseract's confidence in the same letters. */
function confidenceOf({ confidence }: HocrWord, agreed: number | null, isListed: boolean, second: number): number {
  const cap = isListed ? t.knownConfidence : t.unknownConfidence;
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
  const tokens = tokensOf(words);
  const ofWords =
    tokens.length > 0 ? tokens.reduce((sum, token) => sum + ofToken(token), 0) : Math.log(t.commonWord) - t.oddShape;
  return ofWords + t.confidence * Math.log(t.leastConfidence + lowestConfidence(words));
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
