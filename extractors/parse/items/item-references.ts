// Resolves references to items by number, with lists and ranges.
//
//   items 3 through 5 and 7        punkt 2-4        items A, B and D

import { type Lexicon, perLexicon } from '../../languages/lexicon.ts';
import { fold } from '../../text/folding.ts';
import { phrasePattern } from '../../text/phrases/syntax.ts';

interface Numbered {
  readonly number: string | null;
}

const number = String.raw`(?:(?:[a-z]{1,2}[.-]?)?\d{1,4}(?:[./]\d{1,3})?(?:[.(-]?[a-z])?|[a-z])(?![\p{L}\d])`;

const patternsOf = perLexicon(({ language: { general, results } }: Lexicon) => {
  const any = (phrases: readonly string[]): string => phrases.map(phrasePattern).join('|');
  const word = String.raw`(?:${any(results.itemWords)})\s{0,2}#?`;
  return {
    first: new RegExp(
      String.raw`(?:${word}|^(?:${any(results.except)})(?:\s\p{L}{2,3})?\s#?(?=\d))\(?(${number})\)?`,
      'gu',
    ),
    next: new RegExp(
      String.raw`\s?(?:(-|${any(results.through)})|,?\s?(?:${any(general.and)})|,)\s?(?:${word}|#)?\(?(${number})\)?`,
      'uy',
    ),
  };
});

/** The items that a folded text refers to. Of several with one number, the first is taken. */
export function referencedItems<T extends Numbered>(folded: string, items: readonly T[], lexicon: Lexicon): T[] {
  const { first, next } = patternsOf(lexicon);
  const found = new Set<number>();
  for (const match of folded.matchAll(first)) {
    let from = indexOf(match[1] ?? '', items);
    found.add(from);
    next.lastIndex = match.index + match[0].length;
    for (let more = next.exec(folded); more; more = next.exec(folded)) {
      const last = indexOf(more[2] ?? '', items);
      const to = last < 0 && more[1] && from >= 0 ? rangeEnd(from, Number(more[2]), items) : last;
      for (let i = more[1] && from >= 0 ? from : to; i <= to; i++) found.add(i);
      from = to;
    }
  }
  return items.filter((_, i) => found.has(i));
}

/** The last item of a range whose own heading was not found. */
function rangeEnd(from: number, last: number, items: readonly Numbered[]): number {
  const numbers = items.map(({ number }) => Number(number));
  const after = numbers.findIndex((each, i) => i > from && !(each <= last && each > (numbers[i - 1] ?? 0)));
  return (after < 0 ? items.length : after) - 1;
}

/** "4b" is the item with that number, or else sub-item "b". */
function indexOf(printed: string, items: readonly Numbered[]): number {
  const key = (text: string): string => text.toLowerCase().replace(/[.(-](?=[a-z])|(?<=[a-z])[.-]/u, '');
  const find = (text: string): number => items.findIndex((item) => item.number !== null && key(item.number) === text);
  const whole = find(key(printed));
  return whole >= 0 ? whole : find(key(printed).replace(/^\d{1,4}(?=[a-z])|^[a-z]{1,2}(?=\d)|^\d{1,4}\./u, ''));
}

/** "the paving contract for Mill Lane": the items with two words that no other title has, or with all of their words. */
export function itemsByName<T extends { readonly title: string }>(folded: string, items: readonly T[]): T[] {
  const wordsOf = (text: string): Set<string> => new Set(text.match(/\p{L}{4,40}|\d[\d-]{4,12}/gu));
  const [said, titles] = [wordsOf(folded), items.map(({ title }) => wordsOf(fold(title)))];
  return items.filter((_, i) => {
    const shared = [...said].filter((word) => titles.every((title, k) => title.has(word) === (k === i)));
    return shared.length > 1 || shared.some((word) => /\d/u.test(word) || titles[i]?.isSubsetOf(said));
  });
}
