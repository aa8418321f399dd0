// Matches a phrase with operators exactly as its regular expression would. A document tries hundreds of such phrases
// a few times each, so compiling them all would take longer than matching. Only those that are tried often are compiled.
//
//   (board|council) [also] approved      →      alternatives → space → optional → space → letters → word end
import { isSpaceAt } from '../characters.ts';
import { accentless, fold, isLetterAt, withoutAccents } from '../folding.ts';
import { hasLettersAt, lettersOf } from './literal-search.ts';
import { anchorKeysOf } from './phrase-keys.ts';
import { RegExpSearch } from './regexp-search.ts';
import { type Found, noSlots, type PhraseSearch } from './search.ts';
import {
  endsAtBoundary,
  isSpace,
  isSpaceRequired,
  maxDigits,
  maxSpaces,
  maxWildcardLength,
  maxWordsBetween,
  startsAtBoundary,
  tokensOf,
  wordBetween,
} from './syntax.ts';
import { KeySet, type WordKeys, wordFrom, wordKeys } from './word-keys.ts';

/** Matches one part of a phrase and all that follow it. Returns the end of the match, or -1. */
type Step = (folded: string, at: number) => number;

/** Makes the step of one part from the step after it. */
type Link = (next: Step) => Step;

interface Part {
  readonly link: Link;
  /** The code of the character that each match starts with, or `anyInitial`. */
  readonly initial: number;
  /** Text that each match contains; it may be empty. */
  readonly needle: string;
}

const anyInitial = -1;

function partOf(link: Link, initial = anyInitial, needle = ''): Part {
  return { link, initial, needle };
}

/** After this many attempts to match a phrase, compiling it pays. */
const maxAttempts = 400;

/** Null if the phrase has a slot, alternatives outside brackets, or brackets that do not match. */
export function backtrackingSearch(phrase: string): BacktrackingSearch | null {
  const whole = phrase.includes('{') ? null : parse(tokensOf(phrase));
  return whole && new BacktrackingSearch(phrase, endsAtBoundary(phrase) ? sequence([whole, wordEnd]) : whole);
}

export class BacktrackingSearch implements PhraseSearch {
  readonly #phrase: string;
  readonly #part: Part;
  readonly #match: Step;
  #matchWhole: Step | undefined;
  readonly #bounded: boolean;
  readonly #anchor: { readonly keys: KeySet; readonly lead: number | null } | null;
  #attempts = 0;
  #compiled: RegExpSearch | undefined;

  constructor(phrase: string, part: Part) {
    this.#phrase = phrase;
    this.#part = part;
    this.#match = part.link((_, at) => at);
    this.#bounded = startsAtBoundary(phrase);
    const anchor = anchorKeysOf(phrase);
    this.#anchor = anchor && { keys: new KeySet(anchor.keys), lead: anchor.lead };
  }

  next(folded: string, from: number, known?: WordKeys): Found | null {
    if (!this.#anchor && !folded.includes(this.#part.needle, from)) return null;
    if (this.#attempts > maxAttempts) this.#compiled ??= new RegExpSearch(this.#phrase);
    if (!this.#anchor)
      return this.#compiled
        ? this.#compiled.next(folded, from, known)
        : this.#firstBetween(folded, from, folded.length);
    const { keys, lead } = this.#anchor;
    const text = wordKeys(folded, known);
    let untried = from;
    for (let word = keys.nextWord(text, wordFrom(text, from)); word < text.to; word = keys.nextWord(text, word + 1)) {
      const last = (text.starts[word] ?? 0) - text.offset;
      const found = this.#firstBetween(folded, lead === null ? last : leadStart(folded, untried, last, lead), last);
      if (found) return found;
      untried = last + 1;
    }
    return null;
  }

  endAt(folded: string, at: number): number {
    return this.#bounded && isLetterAt(folded, at - 1) ? -1 : this.#match(folded, at);
  }

  isWhole(folded: string): boolean {
    this.#matchWhole ??= this.#part.link(textEnd);
    return this.#matchWhole(`${folded} `, 0) >= 0;
  }

  #firstBetween(folded: string, first: number, last: number): Found | null {
    for (let start = first; start <= last; start++) {
      if (this.#bounded && isLetterAt(folded, start - 1)) continue;
      this.#attempts++;
      const end = this.#compiled ? this.#compiled.endAt(folded, start) : this.#match(folded, start);
      if (end >= 0) return { start, end, slots: noSlots };
    }
    return null;
  }
}

/** The lowest offset, from `first` on, that has at most `spaces` runs of white space between it and `last`. */
function leadStart(folded: string, first: number, last: number, spaces: number): number {
  let passed = 0;
  for (let at = last; at > first; at--)
    if (isSpaceAt(folded, at - 1) && !isSpaceAt(folded, at) && ++passed > spaces) return at;
  return first;
}

function parse(tokens: readonly string[]): Part | null {
  // The branches of each open bracket, below those of the phrase itself.
  const open: Part[][][] = [[[]]];
  for (const [i, token] of tokens.entries()) {
    if (token === '(' || token === '[') open.push([[]]);
    else if (token === '|') open.at(-1)?.push([]);
    else {
      let part: Part;
      if (token === ')' || token === ']') {
        const group = alternatives((open.pop() ?? []).map(sequence));
        part = token === ']' ? optional(group) : group;
      } else if (isSpace(token)) part = isSpaceRequired(tokens[i - 1], tokens[i + 1]) ? space : optionalSpace;
      else part = operators.get(token) ?? literal(token.startsWith('\\') ? token.slice(1) : fold(token));
      const branch = open.at(-1)?.at(-1);
      if (!branch) return null;
      branch.push(part);
    }
  }
  const [branch, ...others] = open.flat();
  return branch && others.length === 0 ? sequence(branch) : null;
}

function sequence(parts: readonly Part[]): Part {
  const needle = parts.reduce((longest, part) => (part.needle.length > longest.length ? part.needle : longest), '');
  return partOf((next) => parts.reduceRight((step, { link }) => link(step), next), parts[0]?.initial, needle);
}

function alternatives(branches: readonly Part[]): Part {
  return partOf((next) => {
    // Most branches are never tried, so each is linked on first use.
    const steps: (Step | undefined)[] = branches.map(() => undefined);
    return (folded, at) => {
      const code = at < folded.length ? folded.charCodeAt(at) : anyInitial;
      for (let i = 0; i < branches.length; i++) {
        const branch = branches[i];
        if (!branch || (branch.initial !== code && branch.initial !== anyInitial)) continue;
        const step = steps[i] ?? branch.link(next);
        steps[i] = step;
        const end = step(folded, at);
        if (end >= 0) return end;
      }
      return -1;
    };
  });
}

/** As in a regular expression, the part is left out only after every way to match some text has failed. */
function optional({ link }: Part): Part {
  return partOf((next) => {
    let start = 0;
    const step = link((folded, at) => (at > start ? next(folded, at) : -1));
    return (folded, at) => {
      start = at;
      const end = step(folded, at);
      return end >= 0 ? end : next(folded, at);
    };
  });
}

function literal(word: string): Part {
  const link: Link = (next) => {
    const letters = lettersOf(word);
    return (folded, at) => (hasLettersAt(letters, folded, at) ? next(folded, at + word.length) : -1);
  };
  const first = word.charAt(0);
  return partOf(
    link,
    first !== '' && accentless(first) === first ? first.charCodeAt(0) : anyInitial,
    withoutAccents(word) === word ? word : '',
  );
}

/** As many characters of a kind as possible. */
function run(isKindAt: (folded: string, at: number) => boolean, min: number, max: number): Part {
  return partOf((next) => (folded, at) => {
    let length = 0;
    while (length < max && isKindAt(folded, at + length)) length++;
    for (; length >= min; length--) {
      const end = next(folded, at + length);
      if (end >= 0) return end;
    }
    return -1;
  });
}

function isDigitAt(folded: string, at: number): boolean {
  return isLetterAt(folded, at) && folded.charCodeAt(at) <= 0x39;
}

const wordEnd = partOf((next) => (folded, at) => (isLetterAt(folded, at) ? -1 : next(folded, at)));
const space = run(isSpaceAt, 1, maxSpaces);
const textEnd: Step = run(isSpaceAt, 0, 1).link((folded, at) => (at === folded.length ? at : -1));

/** Two words never join. */
const optionalSpace = partOf((next) => (folded, at) => {
  let length = 0;
  while (length < maxSpaces && isSpaceAt(folded, at + length)) length++;
  if (length === 0 && isLetterAt(folded, at - 1) && isLetterAt(folded, at)) return -1;
  for (; length >= 0; length--) {
    const end = next(folded, at + length);
    if (end >= 0) return end;
  }
  return -1;
});

const anyWordPattern = new RegExp(wordBetween, 'uy');

const anyWord = partOf((next) => (folded, at) => {
  anyWordPattern.lastIndex = at;
  return anyWordPattern.test(folded) ? next(folded, anyWordPattern.lastIndex) : -1;
});

/** As few words as possible. */
function wordsBetween(max: number): Part {
  return max === 0 ? sequence([]) : alternatives([sequence([]), sequence([anyWord, space, wordsBetween(max - 1)])]);
}

const operators: ReadonlyMap<string, Part> = new Map([
  ['*', run(isLetterAt, 0, maxWildcardLength)],
  ['#', run(isDigitAt, 1, maxDigits)],
  ['…', wordsBetween(maxWordsBetween)],
]);
