// The words of a page into how well they read: which share of them nobody would have written.
import type { Lexicon } from '../languages/lexicon.ts';
import { perLexicon } from '../languages/lexicon.ts';
import { isWordAt, letterCount, letterRuns } from '../text/characters.ts';
import { letterModels } from './letter-models.ts';
import { judgementThresholds as t } from './thresholds.ts';

/** What can be told without the language. */
export interface Lettering {
  /** Share of letters and figures among the characters, leader dots and lines aside; 1 where there are too few. */
  readonly letters: number;
  /** Share of the longer words whose letters follow each other as in no language we know; 0 where there are too few. */
  readonly unlikely: number;
}

export interface Wording extends Lettering {
  /** Share of the longer words that are rarer than one in twenty of the language, and of English; 0 as above. */
  readonly doubtful: number;
  /** Share of the words that hold a sign or figure where a letter should be. */
  readonly odd: number;
  /** Share of words of one or two letters that are no words of the language. */
  readonly strays: number;
  /** The language's own letters are missing. */
  readonly plain: boolean;
}

/** Given the texts of the words of a page. */
export function letteringOf(texts: readonly string[], longer = longerWords(texts)): Lettering {
  return {
    letters: letterShare(texts.join('')),
    unlikely: longer.length < t.wordSample ? 0 : shareOf(longer, isUnlikely),
  };
}

/** Given the texts of the words of a page and its language, null where it cannot be told. */
export function wordingOf(texts: readonly string[], lexicon: Lexicon | null): Wording {
  const longer = longerWords(texts);
  return {
    ...letteringOf(texts, longer),
    doubtful:
      lexicon === null || longer.length < t.wordSample ? 0 : shareOf(longer, (word) => isDoubtful(word, lexicon)),
    odd: shareOf(texts, isOdd),
    strays: lexicon === null ? 0 : shareOf(texts, (text) => isStray(text, lexicon)),
    plain: lexicon !== null && lacksOwnLetters(texts.join(' '), lexicon),
  };
}

/** A word in Western letters, perhaps between two signs. Shorter ones may be abbreviations. */
const spelledWord = /^\P{L}?([A-Za-zÀ-ÿ]{5,40})\P{L}{0,2}$/u;

/** Share of the distinct longer words, capitals included, that no language would write; null if there are too few. */
export function gibberishShare(texts: readonly string[]): number | null {
  const words = [...new Set(texts.flatMap((text) => spelledWord.exec(text)?.[1] ?? []))];
  return words.length < t.fontWords ? null : shareOf(words, isUnlikely);
}

function shareOf(texts: readonly string[], holds: (text: string) => boolean): number {
  return texts.length === 0 ? 0 : texts.filter(holds).length / texts.length;
}

const leaders = /[._…·•\-–—|\s]/gu;

function letterShare(text: string): number {
  const signs = text.replace(leaders, '');
  if (signs.length < t.letterSample) return 1;
  let [letters, others] = [0, ''];
  for (let at = 0; at < signs.length; at++) {
    if (isWordAt(signs, at)) letters++;
    else others += signs.charAt(at);
  }
  // Combining marks, and the letters of two code units.
  return (letters + (others.match(/[\p{L}\p{M}\p{N}]/gu)?.length ?? 0)) / signs.length;
}

/** Words in capitals are left out: they are abbreviations, or letters of another kind than the model knows. */
function longerWords(texts: readonly string[]): string[] {
  const longer: string[] = [];
  for (const text of texts) {
    if (text.length < t.judgedWord || /[@/\\]|www\./u.test(text)) continue;
    for (const word of letterRuns(text, 40, Infinity))
      if (word.length >= t.judgedWord && (/[a-z]/u.test(word) || word !== word.toUpperCase())) longer.push(word);
  }
  return longer;
}

/** In every language: pages of names and quotations are of several. */
function isUnlikely(word: string): boolean {
  const plain = word.toLowerCase();
  for (const model of letterModels.values()) if (model.bitsOf(plain) <= model.below[99]) return false;
  return true;
}

/** Where no page of another language is to be expected: English is quoted everywhere. */
function isDoubtful(word: string, { language }: Lexicon): boolean {
  const plain = word.toLowerCase();
  return [language.code, 'en'].every((code) => {
    const model = letterModels.get(code);
    return model !== undefined && model.bitsOf(plain) > model.below[95];
  });
}

const neverInWords = /[{}|~^<>\\¢¥«»¬¦¤†‡•■=]/u;
const figureInWord = /\p{Ll}\p{N}|\p{N}\p{Ll}{2}/u;
const file = /[@/\\_:]|\.\p{L}{2,4}$/u;

/** `Dan{el`, `gärd2`, `st6r`; not `m2`, `2h`, `Unit4.pdf`. */
function isOdd(text: string): boolean {
  const hasOddCharacter = neverInWords.test(text) || (text.length >= t.judgedWord && figureInWord.test(text));
  return hasOddCharacter && /\p{L}/u.test(text) && !file.test(text);
}

/** Signs that stand alone only where a recogniser took a stroke or an edge for a letter. */
const strokes = /^[=_~^<>{}[\]()\\—]{1,3}$/u;
const marks = /^[^\p{L}\p{N}]{1,8}|[^\p{L}\p{N}]{1,8}$/gu;

/** `Ww`, `e)`, `=`; not `og`, `A.`, `kr`, `F5`, `2h`, `BG`. */
function isStray(text: string, lexicon: Lexicon): boolean {
  if (text.length > t.longestStray) return false;
  if (strokes.test(text)) return true;
  const word = text.replace(marks, '');
  if (!/^\p{L}{1,2}$/u.test(word) || text.endsWith('.') || (word.length > 1 && word === word.toUpperCase()))
    return false;
  const plain = word.toLowerCase();
  if (smallWords(lexicon).has(plain)) return false;
  const model = letterModels.get(lexicon.language.code);
  return word.length === 1 || model === undefined || model.bitsOf(plain) > model.below[95];
}

const smallWords = perLexicon(
  ({ language }) => new Set([...language.general.functionWords, ...language.general.abbreviations]),
);

/** How many of a hundred letters of the language's small words and phrases are not among the 26: `å`, `é`, `ß`. */
const ownLetterShare = perLexicon(({ language }) => {
  const text = language.general.functionWords.join('');
  return ownLetters(text) / Math.max(1, text.length);
});

function ownLetters(text: string): number {
  return text.match(/[^\P{L}a-zA-Z]/gu)?.length ?? 0;
}

function lacksOwnLetters(text: string, lexicon: Lexicon): boolean {
  const usual = letterCount(text) * ownLetterShare(lexicon);
  return usual >= t.ownLettersSample && ownLetters(text) < t.ownLetters * usual;
}
