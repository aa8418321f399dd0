// Matches a phrase by its regular expression. Those with slots need one, and it is faster for those that are tried often.
import { isLetterAt } from '../folding.ts';
import type { Span } from '../offsets.ts';
import { hasAlternatives, openingKeysOf } from './phrase-keys.ts';
import { type Found, noSlots, type PhraseSearch } from './search.ts';
import { compilePhrase, phrasePattern } from './syntax.ts';
import { KeySet, type WordKeys, wordFrom, wordKeys } from './word-keys.ts';

interface Pattern {
  /** Sticky if `startsAtWord`, else global. */
  readonly regexp: RegExp;
  readonly bounded: boolean;
  readonly startsAtWord: boolean;
  readonly opening: KeySet | null;
}

export class RegExpSearch implements PhraseSearch {
  readonly #phrase: string;
  readonly #pattern: Pattern;
  #sticky: RegExp | undefined;
  #whole: RegExp | undefined;

  constructor(phrase: string) {
    const { source, bounded } = compilePhrase(phrase);
    const keys = bounded ? openingKeysOf(phrase) : null;
    const startsAtWord = keys !== null || (bounded && startsWithWildcard(phrase, source));
    const opening = keys && new KeySet(keys);
    this.#phrase = phrase;
    this.#pattern = { regexp: new RegExp(source, startsAtWord ? 'uy' : 'gu'), bounded, startsAtWord, opening };
  }

  next(folded: string, from: number, keys?: WordKeys): Found | null {
    const pattern = this.#pattern;
    const match = pattern.startsAtWord
      ? nextAtWord(pattern, wordKeys(folded, keys), from)
      : nextAnywhere(pattern, folded, from);
    return match && { start: match.index, end: match.index + match[0].length, slots: slotsOf(match) };
  }

  endAt(folded: string, at: number): number {
    this.#sticky ??= new RegExp(this.#withoutSlots(), 'uy');
    this.#sticky.lastIndex = at;
    return this.#sticky.test(folded) ? this.#sticky.lastIndex : -1;
  }

  isWhole(folded: string, keys?: WordKeys): boolean {
    const { opening } = this.#pattern;
    if (opening) {
      if (!isLetterAt(folded, 0)) return false;
      const words = wordKeys(folded, keys);
      if (!opening.hasWord(words, words.from)) return false;
    }
    this.#whole ??= new RegExp(String.raw`^(?:${this.#withoutSlots()})\s?$`, 'u');
    return this.#whole.test(`${folded} `);
  }

  #withoutSlots(): string {
    return phrasePattern(this.#phrase).replaceAll(/\?<[a-z]+\d?>/gu, '?:');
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
  regexp.lastIndex = outsidePair(folded, from);
  for (let match = regexp.exec(folded); match; match = regexp.exec(folded)) {
    if (!bounded || !isLetterAt(folded, match.index - 1)) return match;
    regexp.lastIndex = outsidePair(folded, match.index + 1);
  }
  return null;
}

/** From within a surrogate pair, a regular expression steps back, and would find the same match for ever. */
function outsidePair(folded: string, at: number): number {
  return at > 0 && (folded.codePointAt(at - 1) ?? 0) > 0xffff ? at + 1 : at;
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
