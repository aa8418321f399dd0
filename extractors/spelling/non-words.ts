// Tells the words that OCR has probably misread from names and rare words.
import type { Dictionary } from './dictionary.ts';
import { respellings } from './look-alikes.ts';
import { misreading as t } from './thresholds.ts';
import { isLetters, isLowercase, type Token } from './tokens.ts';

/** Letters that are no word of the language. Many names are none either. */
export function isNonWord({ core, lower, isHalf }: Token, dictionary: Dictionary): boolean {
  return !isHalf && core.length >= t.shortestNonWord && isLetters(core) && !dictionary.isWord(lower);
}

/** A non-word of which OCR is not sure. A text layer states no confidence, so a capitalised one must resemble a keyword. */
export function isMisread(token: Token, dictionary: Dictionary | null): boolean {
  const { confidence } = token.word;
  if (confidence !== undefined && confidence < t.unsure) return true;
  if (dictionary === null || !isNonWord(token, dictionary)) return false;
  if (confidence !== undefined) return confidence < t.sure;
  return (
    isLowercase(token.core) || respellings(token.core).some(({ text }) => dictionary.isKeyword(text.toLowerCase()))
  );
}
