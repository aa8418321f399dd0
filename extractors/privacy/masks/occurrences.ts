// Finds the letters of a masked passage in a text, despite spacing and OCR errors.

import { type Token, textKey, tokenize } from '#extractors/annotations/quotes.ts';
import { byStart, overlap } from '#extractors/annotations/spans.ts';
import { lexiconFor } from '#extractors/languages/closures/phrases.ts';
import type { Span } from '#extractors/text/span.ts';

/** Letters of a quote for each letter that may differ. Shorter names are compared word by word, in matches.ts. */
const lettersPerEdit = 12;
/** Bounds the work for each word of the text. */
const maxEdits = 6;
/** A shorter quote that is divided by a space may be other words: "Ida" is not in "i da". */
const minDivisibleLength = 8;
/** Words of a name that may be printed with the surname first. */
const maxNameWords = 4;

/** Extends a span to the ends of the words and numbers that it cuts. */
export function wholeWords(text: string, { start, end }: Span): Span {
  const continues = (at: number): boolean =>
    /^(?:[\p{L}\p{M}]{2}|\p{N}{2})$/u.test(text.slice(Math.max(0, at - 1), at + 1));
  while (continues(start)) start--;
  while (continues(end)) end++;
  return { start, end };
}

/**
 * Whole words only. Case, accents, spacing, punctuation, hyphenation and a genitive ending are ignored. A match that is
 * not exact has letters that OCR confuses, or a few other ones if the quote is long.
 */
export function occurrencesIn(letters: Letters, quote: string, language: string): (Span & { isExact: boolean })[] {
  const matches = formsOf(quote, language).flatMap((form) => matchesOf(form, letters));
  const closest = (isExact: boolean): Span[] =>
    merged(
      matches.filter(
        (match) =>
          match.isExact === isExact && !matches.some((other) => other.edits < match.edits && overlap(other, match) > 0),
      ),
    );
  return [true, false].flatMap((isExact) => closest(isExact).map((span) => ({ ...span, isExact })));
}

/** Joins the spans that overlap. */
export function merged(spans: readonly Span[]): Span[] {
  const joined: { start: number; end: number }[] = [];
  for (const { start, end } of spans.toSorted(byStart)) {
    const last = joined.at(-1);
    if (last && start < last.end) last.end = Math.max(last.end, end);
    else joined.push({ start, end });
  }
  return joined;
}

/** The words of a text without anything between them. */
export interface Letters {
  readonly text: string;
  readonly joined: string;
  /** `joined` with one character for each group of look-alikes. */
  readonly blurred: string;
  readonly words: readonly (Token & { readonly at: number })[];
  /** The index of the word that ends at an offset of `joined`. */
  readonly endings: ReadonlyMap<number, number>;
}

export function lettersOf(text: string): Letters {
  let joined = '';
  const endings = new Map<number, number>();
  const words = tokenize(text).map((token, i) => {
    const at = joined.length;
    joined += unligated(token.key);
    endings.set(joined.length, i);
    return { ...token, at };
  });
  return { text, joined, blurred: blurred(joined), words, endings };
}

/** The words of a quote as selected, in and out of the genitive, and with the surname first. */
function formsOf(quote: string, language: string): string[][] {
  const words = tokenize(quote).map(({ key }) => key);
  const [last = '', others] = [words.at(-1), words.slice(0, -1)];
  if (!/^\p{L}{2}/u.test(last)) return [words];
  const genitives = [['s', ''], ...lexiconFor(language).language.access.genitives.map((each) => each.split('/'))];
  const inflected = genitives.flatMap(([ending = '', plain = '']) => [
    ...(last.endsWith(plain) ? [last.slice(0, last.length - plain.length) + ending] : []),
    // A single word may only seem to be a genitive: "Hans" is not "han".
    ...(others.length > 0 && last.endsWith(ending) ? [last.slice(0, -ending.length) + plain] : []),
  ]);
  const isName = others.length > 0 && words.length <= maxNameWords && !/\d|(?:^|\s)\p{Ll}/u.test(quote);
  const reordered = quote.includes(',') ? [...words.slice(1), ...words.slice(0, 1)] : [last, ...others];
  return [words, ...[...new Set(inflected)].map((form) => [...others, form]), ...(isName ? [reordered] : [])];
}

function matchesOf(form: readonly string[], letters: Letters): (Span & { edits: number; isExact: boolean })[] {
  const { text, joined, words, endings } = letters;
  const quote = form.map(unligated).join('');
  const letterCount = form.join('').replaceAll(/\d/gu, '').length;
  const allowed = Math.min(maxEdits, Math.floor(letterCount / lettersPerEdit));
  const isLong = form.join('').length >= minDivisibleLength;
  const same = isLong && letterCount >= minDivisibleLength ? isAlike : Object.is;
  // Each edit spoils one piece of the quote at most.
  const cut = (piece: number): number => Math.floor((piece * quote.length) / (allowed + 1));
  const pieces = Array.from({ length: allowed + 1 }, (_, i) => blurred(quote.slice(cut(i), cut(i + 1))));
  if (!pieces.some((piece) => letters.blurred.includes(piece))) return [];
  return words.flatMap(({ at, start }, first) => {
    for (const { length, edits } of alignments(quote, joined, at, allowed, same)) {
      const last = endings.get(at + length) ?? -1;
      const end = words[last]?.end;
      if (end === undefined || last < first) continue;
      const printed = text.slice(start, end);
      const parts = tokenize(printed.replaceAll(/[-\u00AD]\s{0,3}(?=\p{Ll})/gu, '')).length;
      if (!isLong && parts > form.length) continue;
      const isExact = textKey(printed).replaceAll(' ', '') === form.join('');
      if (edits === 0 || !isOtherNumber(quote, joined.slice(at, at + length))) return { start, end, edits, isExact };
    }
    return [];
  });
}

/** OCR reads "rn" as "m", and the reverse. */
const unligated = (word: string): string => word.replaceAll('m', 'rn');

/** Groups of characters that OCR confuses. */
const lookAlikes = ['o0ø', 'i1l', 's5'];

function blurred(text: string): string {
  return text.replaceAll(/[0ø1l5]/gu, (letter) => lookAlikes.find((group) => group.includes(letter))?.[0] ?? letter);
}

function isAlike(one: string, other: string): boolean {
  return one === other || (other !== '' && lookAlikes.some((group) => group.includes(one) && group.includes(other)));
}

/** Another house number is another address. */
function isOtherNumber(one: string, other: string): boolean {
  const [a = '', b = ''] = [one, other].map((text) => text.replaceAll(/\D/gu, ''));
  const isMisread = b.length < a.length && one.length === other.length;
  return a !== '' && a !== b && !isMisread;
}

/** The lengths of the text at `at` that are within `allowed` edits of the quote, closest first (Landau–Vishkin). */
function* alignments(
  quote: string,
  text: string,
  at: number,
  allowed: number,
  same: (one: string, other: string) => boolean,
): Generator<{ length: number; edits: number }> {
  // For each diagonal, how many characters of the quote are matched.
  let previous: number[] = [];
  for (let edits = 0; edits <= allowed; edits++) {
    const reached: number[] = [];
    for (let shift = -edits; shift <= edits; shift++) {
      const i = shift + edits;
      const steps = [(previous[i - 1] ?? -2) + 1, previous[i - 2] ?? -1, (previous[i] ?? -2) + 1];
      let row = Math.min(quote.length, Math.max(0, ...steps));
      while (row < quote.length && same(quote.charAt(row), text.charAt(at + row + shift))) row++;
      reached.push(row);
      if (row === quote.length) yield { length: row + shift, edits };
    }
    previous = reached;
  }
}
