// Asks Tesseract for the words in which PP-OCR may have missed a letter of the page's language, or is unsure of one.
//
//    PP-OCR: Søra   Ravehøj   fil (or til)      Tesseract: Sørå   Rævehøj   til
import { type HocrLine, type HocrWord, textOf } from '../engine/hocr.ts';
import { plainLetters } from '../engine/paddle/alphabet.ts';
import { readPatch } from '../ink/read-patch.ts';
import { meanConfidence } from '../ocr-page.ts';
import type { GreyImage } from '../preprocess/grey-image.ts';
import type { Reading } from '../preprocess/orientation.ts';
import { hasLetter, isListed } from '../word-lists.ts';
import { consulting as t } from './thresholds.ts';

/** The letters that the model most often takes for plain ones, even with confidence. */
const oftenMissed = [...'æøåäöüß'];

/** PP-OCR may read æ as two letters. */
const withLigatures = (text: string): string => text.replace(/[aæoœ][eæ]/giu, 'æ');

/** `reading` has Tesseract as its engine. */
export async function withLettersChecked(
  lines: readonly HocrLine[],
  page: GreyImage,
  reading: Reading,
): Promise<readonly HocrLine[]> {
  const { languages } = reading;
  const hasAccents = [...oftenMissed, 'à', 'á'].some((letter) => hasLetter(letter, languages));
  const doubted = lines
    .flatMap(({ words }) =>
      words.filter((word) => hasAccents || (languages.length > 0 && secondChoices(word).length > 0)),
    )
    .map((word) => ({ word, doubt: doubtOf(word, languages) }))
    .filter(({ word, doubt }) => doubt >= t.doubt || (/\p{L}{4}/u.test(word.text) && !isListed(word.text, languages)))
    .sort((one, other) => other.doubt - one.doubt);
  const checked = new Map<HocrWord, HocrWord>();
  let errors = 0;
  for (const { word, doubt } of doubted.slice(0, t.maxWords)) {
    // Where a typeface misleads the model, every name and rare word is in doubt.
    if (doubt < t.doubt && errors < t.errors) break;
    const better = chosen(word, await readPatch(page, word.bounds, reading), languages);
    checked.set(word, better);
    if (better.text !== word.text) errors += 1;
  }
  return lines.map((line) => ({ ...line, words: line.words.map((word) => checked.get(word) ?? word) }));
}

/** The readings of PP-OCR that differ from its first in more than accents. */
function secondChoices({ text, variants = [] }: HocrWord): string[] {
  return variants.map((variant) => variant.text).filter((other) => !differInAccents(text, other));
}

/** From 0 to 1. */
function doubtOf({ text, variants = [] }: HocrWord, languages: Reading['languages']): number {
  const isOwn = (word: string): boolean =>
    [...word.matchAll(/\p{L}/gu)].every(([letter]) => hasLetter(letter, languages));
  if (!isOwn(text)) return 1;
  // The word lists come from web pages, so they have "naeste" beside "næste".
  if (isOwn('æ') && withLigatures(text) !== text && isListed(withLigatures(text), languages)) return 1;
  const rivals = variants.filter((variant) => isOwn(variant.text));
  if (isListed(text, languages))
    return Math.max(
      0,
      ...rivals.filter((rival) => isListed(rival.text, languages)).map(({ probability }) => probability),
    );
  const respelt = oftenMissed.flatMap((letter) =>
    [...text.toLowerCase()].flatMap((plain, at, all) =>
      plainLetters(letter).includes(plain) ? all.with(at, letter).join('') : [],
    ),
  );
  if (respelt.some((word) => isListed(word, languages)) || (/^A?E\p{Ll}/u.test(text) && isOwn('Æ'))) return 1;
  return Math.max(0, ...rivals.map(({ probability }) => Math.max(t.doubt, probability)));
}

/** Tesseract decides only about accents and second choices. An engine drops an accent more often than it adds one. */
function chosen(word: HocrWord, second: readonly HocrWord[], languages: Reading['languages']): HocrWord {
  const [own, other, confidence] = [lettersOf(word.text), lettersOf(textOf(second)), meanConfidence(second)];
  const [isOwnListed, isOtherListed] = [isListed(own, languages), isListed(other, languages)];
  const least = isOwnListed && !differInAccents(own, other) ? t.overruling : t.confidence;
  const isLikelier =
    isOwnListed === isOtherListed
      ? confidence >= least && (isOtherListed || accentsIn(other) >= accentsIn(own))
      : isOtherListed;
  const isAlike = [word.text, ...secondChoices(word)].some((form) => differInAccents(lettersOf(form), other));
  if (!isLikelier || !isAlike) return word;
  const cased = /^\p{Lu}/u.test(own) ? other.charAt(0).toUpperCase() + other.slice(1) : other;
  const text = own === cased || own === other.toUpperCase() ? word.text : word.text.replace(own, () => cased);
  return { ...word, text, confidence: Math.max(word.confidence, Math.round(100 * confidence) / 100) };
}

const accentsIn = (text: string): number => text.match(/(?![a-z])\p{L}/giu)?.length ?? 0;

/** From the first letter to the last. */
const lettersOf = (text: string): string => /\p{L}(?:.{0,100}\p{L})?/u.exec(text)?.[0] ?? '';

/** Also true if they are equal. */
function differInAccents(own: string, other: string): boolean {
  const isAlike = (letter: string, at: number): boolean =>
    [...plainLetters(letter)].some((plain) => plainLetters(other.charAt(at)).includes(plain));
  const forms = /æ/iu.test(other) ? [own, withLigatures(own)] : [own];
  return forms.some((form) => form.length === other.length && [...form].every(isAlike));
}
