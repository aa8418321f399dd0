// Finds one phrase in folded text.
import { isLetterAt, padding } from '../folding.ts';
import type { Span } from '../offsets.ts';
import { type LiteralSearch, literalSearch } from './literal-search.ts';
import { hasAlternatives, openingKeysOf, type RequiredKeys, requiredKeysOf } from './phrase-keys.ts';
import { compilePhrase, phrasePattern } from './syntax.ts';
import { KeySet, type WordKeys, wordFrom, wordKeys } from './word-keys.ts';

export interface PhraseMatch<T> extends Span {
  readonly meaning: T;
  readonly phrase: string;
  readonly slots: Readonly<Record<string, Span>>;
}

interface Pattern {
  /** Sticky if `startsAtWord`, else global. */
  readonly regexp: RegExp;
  readonly bounded: boolean;
  readonly startsAtWord: boolean;
  readonly opening: KeySet | null;
}

/** Each part is undefined until its first use. */
interface Compiled {
  requiredKeys: RequiredKeys | undefined;
  openingKeys: readonly string[] | null | undefined;
  literal: LiteralSearch | null | undefined;
  pattern: Pattern | undefined;
  sticky: RegExp | undefined;
  whole: RegExp | undefined;
}

/** A phrase of the word lists is in three matchers on average, which share its compiled form. */
const compiledPhrases = new Map<string, Compiled>();

function compiledOf(phrase: string): Compiled {
  const known = compiledPhrases.get(phrase);
  if (known) return known;
  const compiled = {
    requiredKeys: undefined,
    openingKeys: undefined,
    literal: undefined,
    pattern: undefined,
    sticky: undefined,
    whole: undefined,
  };
  compiledPhrases.set(phrase, compiled);
  return compiled;
}

const noMatches: readonly never[] = [];
const noSlots = {};

/** Everything is compiled on first use, as a document needs few of a language's phrases. `keys` are those of `folded`. */
export class Phrase<T> {
  readonly meaning: T;
  readonly phrase: string;
  readonly #cache: Compiled;

  constructor(meaning: T, phrase: string) {
    this.meaning = meaning;
    this.phrase = phrase;
    this.#cache = compiledOf(phrase);
  }

  get requiredKeys(): RequiredKeys {
    this.#cache.requiredKeys ??= requiredKeysOf(this.phrase);
    return this.#cache.requiredKeys;
  }

  get openingKeys(): readonly string[] | null {
    if (this.#cache.openingKeys === undefined) this.#cache.openingKeys = openingKeysOf(this.phrase);
    return this.#cache.openingKeys;
  }

  /** All matches, in order and without overlaps. A phrase with only optional parts has empty matches. */
  matches(folded: string, keys?: WordKeys): readonly PhraseMatch<T>[] {
    let match = this.#next(folded, 0, keys);
    if (!match) return noMatches;
    const matches: PhraseMatch<T>[] = [];
    while (match) {
      matches.push(folded[match.end] === padding ? { ...match, end: afterPadding(folded, match.end) } : match);
      match = this.#next(folded, Math.max(match.end, match.start + 1), keys);
    }
    return matches;
  }

  isIn(folded: string, keys?: WordKeys): boolean {
    return this.#next(folded, 0, keys) !== null;
  }

  /** The end of the match that starts at an offset, or -1. */
  endAt(folded: string, at: number): number {
    const literal = this.#literalSearch();
    if (literal) return afterPadding(folded, literal.endAt(folded, at));
    this.#cache.sticky ??= new RegExp(this.#withoutSlots(), 'uy');
    this.#cache.sticky.lastIndex = at;
    return this.#cache.sticky.test(folded) ? afterPadding(folded, this.#cache.sticky.lastIndex) : -1;
  }

  isWhole(padded: string, keys?: WordKeys): boolean {
    const folded = padded.endsWith(padding) ? padded.trimEnd() : padded;
    const literal = this.#literalSearch();
    if (literal) return literal.endAt(folded, 0) >= folded.trimEnd().length;
    const { opening } = this.#compiled();
    if (opening) {
      if (!isLetterAt(folded, 0)) return false;
      const words = wordKeys(folded, keys);
      if (!opening.hasWord(words, words.from)) return false;
    }
    this.#cache.whole ??= new RegExp(String.raw`^(?:${this.#withoutSlots()})\s?$`, 'u');
    return this.#cache.whole.test(`${folded} `);
  }

  #next(folded: string, from: number, keys?: WordKeys): PhraseMatch<T> | null {
    const { meaning, phrase } = this;
    const literal = this.#literalSearch();
    if (literal) {
      const span = literal.next(folded, from);
      return span && { meaning, phrase, start: span.start, end: span.end, slots: noSlots };
    }
    const pattern = this.#compiled();
    const match = pattern.startsAtWord
      ? nextAtWord(pattern, wordKeys(folded, keys), from)
      : nextAnywhere(pattern, folded, from);
    return match && { meaning, phrase, start: match.index, end: match.index + match[0].length, slots: slotsOf(match) };
  }

  #literalSearch(): LiteralSearch | null {
    if (this.#cache.literal === undefined) this.#cache.literal = literalSearch(this.phrase);
    return this.#cache.literal;
  }

  #compiled(): Pattern {
    if (this.#cache.pattern) return this.#cache.pattern;
    const { source, bounded } = compilePhrase(this.phrase);
    const keys = bounded ? this.openingKeys : null;
    const startsAtWord = keys !== null || (bounded && startsWithWildcard(this.phrase, source));
    const opening = keys && new KeySet(keys);
    this.#cache.pattern = { regexp: new RegExp(source, startsAtWord ? 'uy' : 'gu'), bounded, startsAtWord, opening };
    return this.#cache.pattern;
  }

  #withoutSlots(): string {
    return phrasePattern(this.phrase).replaceAll(/\?<[a-z]+\d?>/gu, '?:');
  }
}

/** `{yes} ja`, `# ja`, `*råd[et]`: the first word is unknown, but a match starts where a word does. */
function startsWithWildcard(phrase: string, source: string): boolean {
  return (/^\*[0-9a-zß-öø-ſ]/u.test(phrase) || /^(?:\(\?<[a-z]+\d?>)?\\d/u.test(source)) && !hasAlternatives(phrase);
}

function nextAtWord({ regexp, opening }: Pattern, keys: WordKeys, from: number): RegExpExecArray | null {
  for (let word = wordFrom(keys, from); word < keys.to; word++) {
    if (opening) word = opening.nextWord(keys, word);
    if (word === keys.to) break;
    regexp.lastIndex = (keys.starts[word] ?? 0) - keys.offset;
    const match = regexp.exec(keys.folded);
    if (match) return match;
  }
  return null;
}

/** Checking the word boundary afterwards is many times faster than a lookbehind. */
function nextAnywhere({ regexp, bounded }: Pattern, folded: string, from: number): RegExpExecArray | null {
  regexp.lastIndex = from;
  for (let match = regexp.exec(folded); match; match = regexp.exec(folded)) {
    if (!bounded || !isLetterAt(folded, match.index - 1)) return match;
    regexp.lastIndex = match.index + 1;
  }
  return null;
}

function slotsOf(match: RegExpExecArray): Readonly<Record<string, Span>> {
  if (!match.groups) return noSlots;
  const slots: Record<string, Span> = {};
  let start = match.index;
  for (const [name, value] of Object.entries(match.groups)) {
    if (value === undefined) continue;
    start = match.input.indexOf(value, start);
    slots[name] = { start, end: start + value.length };
  }
  return slots;
}

/** A match covers the whole printed word, even if its modern spelling is shorter. */
function afterPadding(folded: string, end: number): number {
  return end >= 0 && folded[end] === padding ? afterPadding(folded, end + 1) : end;
}
