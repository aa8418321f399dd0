// Resolves references to items by number, with lists and ranges.
//
//   items 3 through 5 and 7        punkt 2-4        items A, B and D

import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { fold } from '#extractors/text/folding.ts';
import { phrasePattern } from '#extractors/text/phrases/syntax.ts';
import type { Span } from '#extractors/text/span.ts';

interface Numbered {
  readonly number: string | null;
}

const number = String.raw`(?:(?:[a-z]{1,2}[.-]?)?\d{1,4}(?:[./]\d{1,3})?(?:[.(-]?[a-z])?|[a-z])(?![\p{L}\d])`;

/** A number that is no hour: "point 4 à 20 h". */
function noHour(clocks: readonly string[]): string {
  const units = ['h', ...clocks.flatMap((phrase) => /^\{\w{1,8}\} (\p{L}{1,8})$/u.exec(phrase)?.[1] ?? [])];
  return String.raw`(?![:.]\d\d|(?<=\d)\s?(?:${units.join('|')}|[ap]\.?m)(?!\p{L}))`;
}

const any = (phrases: readonly string[]): string => phrases.map(phrasePattern).join('|');

function patterns(
  itemWord: string,
  { language: { general, meeting, results } }: Lexicon,
): Record<'first' | 'next', RegExp> {
  const word = String.raw`(?:${itemWord})\s{0,2}#?`;
  return {
    first: new RegExp(
      String.raw`(?:${word}|^(?:${any(results.except)})(?:\s\p{L}{2,3})?\s#?(?=\d))\(?(${number})\)?`,
      'gu',
    ),
    next: new RegExp(
      String.raw`\s?(?:(-|${any(results.through)})|,?\s?(?:${any(general.and)})|,)\s?(?:${word}|#)?\(?(${number})${noHour(meeting.clocks)}\)?`,
      'uy',
    ),
  };
}

const patternsOf = perLexicon((lexicon) => patterns(any(lexicon.language.results.itemWords), lexicon));

/** The words of headings, such as "motion", also number other things. */
const attendancePatternsOf = perLexicon((lexicon) => {
  const { results, presence, items } = lexicon.language;
  const own = [...results.itemWords, ...presence.itemWords];
  const { first, next } = patterns(
    String.raw`(?:${any([...own, ...items.words])})(?=\s{0,2}#?\p{L}{0,2}[.-]?\d)`,
    lexicon,
  );
  return {
    first,
    next,
    whole: new RegExp(String.raw`(?:${any(own)})\s{0,2}#?(?=\d)${number}(?:${next.source}){0,30}`, 'u'),
  };
});

/** The items that a folded text refers to. Of several with one number, the first is taken. */
export function referencedItems<T extends Numbered>(folded: string, items: readonly T[], lexicon: Lexicon): T[] {
  return itemsBy(patternsOf(lexicon), folded, items);
}

/** The same in words on attendance, which call items by more names. */
export function attendedItems<T extends Numbered>(folded: string, items: readonly T[], lexicon: Lexicon): T[] {
  return itemsBy(attendancePatternsOf(lexicon), folded, items);
}

/** The first place where words on attendance name items by their numbers: "items 1 to 4 and 6". */
export function itemReferenceIn(folded: string, lexicon: Lexicon): Span | null {
  const match = attendancePatternsOf(lexicon).whole.exec(folded);
  return match && { start: match.index, end: match.index + match[0].length };
}

function itemsBy<T extends Numbered>(
  { first, next }: ReturnType<typeof patterns>,
  folded: string,
  items: readonly T[],
): T[] {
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
