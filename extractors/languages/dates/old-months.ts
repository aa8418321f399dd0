// Finds the names of months, including the Latin and contracted forms of older minutes.
//
//   Julii   ·   7ber   ·   Xbre   ·   Nobr.   ·   Jany
import { latinMonths, monthEndings, numberedMonths } from '#extractors/text/international.ts';
import type { Span } from '#extractors/text/span.ts';
import { type Lexicon, perLexicon } from '../lexicon.ts';

export interface MonthName extends Span {
  readonly month: number;
}

const namesOf = perLexicon(({ calendar, language }): ReadonlyMap<string, number> => {
  const names = [...latinMonths, ...Object.entries(language.historical.months), ...calendar.months];
  const short = [...calendar.months].flatMap(([name, month]) =>
    contractions(name).map((form) => [form, month] as const),
  );
  return new Map([...short, ...numberedMonths, ...names]);
});

/** The start of a long name with its last letters: `novbr`, `octob`, `janr`, `feby`, `augt`. */
function contractions(name: string): string[] {
  if (name.length < 6) return [];
  const [ending = ''] = /b[ero]{2}$|ry?$|t$/u.exec(name) ?? [];
  const isNumbered = ending.startsWith('b');
  const tails = isNumbered ? monthEndings : [ending, ...ending];
  const starts = [3, 4, 5, 6].map((length) => name.slice(0, length)).filter((start) => !/[aeiou]$/u.test(start));
  const forms = starts.flatMap((start) => ['', ...tails].map((tail) => start + tail));
  if (isNumbered) forms.push(`${name.slice(0, 2)}br`, name.slice(0, name.lastIndexOf('b') + 1));
  return forms.filter((form) => form.length > 3).flatMap((form) => [form, form.replace('k', 'c')]);
}

export function findMonths(folded: string, lexicon: Lexicon): MonthName[] {
  const names = namesOf(lexicon);
  const found: MonthName[] = [];
  const words = /(?<!\d)(?:[789]|10)b[a-z]{1,3}|[a-zß-öø-ſ]{3,40}/gu;
  for (let match = words.exec(folded); match; match = words.exec(folded)) {
    const month = names.get(match[0]);
    if (month) found.push({ start: match.index, end: words.lastIndex, month });
  }
  return found;
}
