// Matches phrases of literal words without a regular expression. Most phrases are such, and compiling them would slow the start.
//
//   blev *godkendt        den budget*        not "(a|b)", "[x]", "…", "#", "{slot}"
import { isSpaceAt } from '../characters.ts';
import { accentless, fold, isLetterAt, withoutAccents } from '../folding.ts';
import { openingKeysOf } from './phrase-keys.ts';
import { type Found, noSlots, type PhraseSearch } from './search.ts';
import { maxSpaces, maxWildcardLength, minAccentlessLength, needsAccent } from './syntax.ts';
import { isIndexed, KeySet, type WordKeys, wordFrom } from './word-keys.ts';

export interface Letters {
  readonly letters: string;
  /** The letters without the accents that may be missing; null if there are none. */
  readonly unaccented: string | null;
}

interface Word extends Letters {
  readonly anyPrefix: boolean;
  readonly anySuffix: boolean;
}

/** Null if the phrase has other operators. */
export function literalSearch(phrase: string): LiteralSearch | null {
  const words = phrase.split(' ');
  if (!words.every((word) => /^\*?[^\s*()[\]|…#{}\\]{1,60}\*?$/u.test(word))) return null;
  // Beside punctuation, a star is more than a prefix or suffix.
  if (/\*[^\p{L}\p{N}\s]|[^\p{L}\p{N}\s]\*|\* [^\p{L}\p{N}*]|[^\p{L}\p{N}*] \*/u.test(phrase)) return null;
  const [first, ...rest] = words.map(parseWord);
  return first ? new LiteralSearch(phrase, first, rest) : null;
}

export class LiteralSearch implements PhraseSearch {
  readonly #phrase: string;
  readonly #first: Word;
  readonly #rest: readonly Word[];
  /** No letter may precede or follow a match. */
  readonly #boundedStart: boolean;
  readonly #boundedEnd: boolean;
  /** The part of the first word that is searched for, and its offset in that word. */
  readonly #needle: string;
  readonly #offset: number;
  /** Undefined until a long text is searched. */
  #opening: KeySet | null | undefined;

  constructor(phrase: string, first: Word, rest: readonly Word[]) {
    this.#phrase = phrase;
    this.#first = first;
    this.#rest = rest;
    this.#boundedStart = /^[\p{L}\p{N}*]/u.test(phrase);
    this.#boundedEnd = /[\p{L}\p{N}*]$/u.test(phrase);
    const runs = first.unaccented === null ? [first.letters] : first.letters.split(/[^\0-\x7F]/u);
    this.#needle = runs.reduce((longest, run) => (run.length > longest.length ? run : longest), '');
    this.#offset = first.letters.indexOf(this.#needle);
  }

  next(folded: string, from: number, keys?: WordKeys): Found | null {
    if (keys?.folded === folded && isIndexed(keys)) {
      const opening = this.#openingKeys();
      if (opening) return this.#nextAtWord(opening, keys, from);
    }
    const needle = this.#needle;
    for (let at = folded.indexOf(needle, from); at >= 0; at = folded.indexOf(needle, at + 1)) {
      const start = this.#first.anyPrefix ? wordStart(folded, at) : at - this.#offset;
      const end = start < from ? -1 : this.endAt(folded, start);
      if (end >= 0) return { start, end, slots: noSlots };
      // An empty needle is found at the end of the text for ever.
      if (at >= folded.length) break;
    }
    return null;
  }

  endAt(folded: string, at: number): number {
    if (this.#boundedStart && isLetterAt(folded, at - 1)) return -1;
    let end = matchWord(this.#first, folded, at);
    for (const word of this.#rest) {
      if (end < 0) return -1;
      let start = end;
      while (isSpaceAt(folded, start) && start - end < maxSpaces) start++;
      end = start === end ? -1 : matchWord(word, folded, start);
    }
    return end >= 0 && this.#boundedEnd && isLetterAt(folded, end) ? -1 : end;
  }

  isWhole(folded: string): boolean {
    return this.endAt(folded, 0) >= folded.trimEnd().length;
  }

  #openingKeys(): KeySet | null {
    if (this.#opening === undefined) {
      const keys = openingKeysOf(this.#phrase);
      this.#opening = keys && new KeySet(keys);
    }
    return this.#opening;
  }

  #nextAtWord(opening: KeySet, keys: WordKeys, from: number): Found | null {
    let word = opening.nextWord(keys, wordFrom(keys, from));
    for (; word < keys.to; word = opening.nextWord(keys, word + 1)) {
      const start = (keys.starts[word] ?? 0) - keys.offset;
      const end = this.endAt(keys.folded, start);
      if (end >= 0) return { start, end, slots: noSlots };
    }
    return null;
  }
}

function parseWord(word: string): Word {
  const { letters, unaccented } = lettersOf(fold(word.replaceAll('*', '')));
  return { letters, unaccented, anyPrefix: word.startsWith('*'), anySuffix: word.endsWith('*') };
}

/** Takes a folded word. */
export function lettersOf(letters: string): Letters {
  const unaccented =
    letters.length >= minAccentlessLength && withoutAccents(letters) !== letters
      ? Array.from(letters, (letter, i) => (needsAccent(letter, i, letters) ? letter : accentless(letter))).join('')
      : null;
  return { letters, unaccented };
}

/** The end of the word that starts at an offset, or -1 if it does not match. */
function matchWord(word: Word, folded: string, at: number): number {
  const start = word.anyPrefix ? afterPrefix(word, folded, at) : at;
  if (start < 0 || !hasLettersAt(word, folded, start)) return -1;
  const end = start + word.letters.length;
  return word.anySuffix ? wordEnd(folded, end, maxWildcardLength) : end;
}

/** The prefix is greedy, as in a regular expression. */
function afterPrefix(word: Word, folded: string, at: number): number {
  for (let start = wordEnd(folded, at, maxWildcardLength); start >= at; start--) {
    if (hasLettersAt(word, folded, start) && (word.anySuffix || !isLetterAt(folded, start + word.letters.length)))
      return start;
  }
  return -1;
}

export function hasLettersAt({ letters, unaccented }: Letters, folded: string, at: number): boolean {
  if (at < 0 || at + letters.length > folded.length) return false;
  for (let i = 0; i < letters.length; i++) {
    const code = folded.charCodeAt(at + i);
    if (code !== letters.charCodeAt(i) && code !== unaccented?.charCodeAt(i)) return false;
  }
  return true;
}

function wordStart(folded: string, at: number): number {
  let start = at;
  while (isLetterAt(folded, start - 1) && at - start < maxWildcardLength) start--;
  return start;
}

function wordEnd(folded: string, at: number, maxLength: number): number {
  let end = at;
  while (isLetterAt(folded, end) && end - at < maxLength) end++;
  return end;
}
