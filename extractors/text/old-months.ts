// Finds the names of months, including the Latin and contracted forms of older minutes.
//
//   Julii   ·   7ber   ·   Xbre   ·   Nobr.   ·   Jany
import { type Lexicon, perLexicon } from '../languages/lexicon.ts';
import type { Span } from './span.ts';

export interface MonthName extends Span {
  readonly month: number;
}

/** Clerks of all languages used these. */
const latinMonths = [
  'januarii januarij januari ianuarii januarius',
  'februarii februarij februari februarius',
  'martii martij marty martius',
  'aprilis aprill',
  'maii maji maij majus',
  'junii junij juny junius',
  'julii julij july julius',
  'augusti augustus',
  'septembris',
  'octobris october',
  'novembris',
  'decembris december',
].flatMap((names, i) => names.split(' ').map((name) => [name, i + 1] as const));

/** September to December were written with the numbers in their names. */
const numberedMonths = ['7', '8', '9', '10', 'x'].flatMap((number, i) =>
  ['ber', 'br', 'bre', 'bris', 'bro'].map((ending) => [number + ending, 9 + Math.min(i, 3)] as const),
);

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
  const ending = /(?:b(?:er|re|ro)|ry?|t)$/u.exec(name)?.[0] ?? '';
  const tails = ending.startsWith('b') ? ['b', 'br', 'ber', 'bre', 'r'] : [ending, ...ending];
  const starts = [3, 4, 5, 6].map((length) => name.slice(0, length)).filter((start) => !/[aeiou]$/u.test(start));
  const forms = starts.flatMap((start) => ['', ...tails].map((tail) => start + tail));
  return [
    ...forms,
    ...(ending.startsWith('b') ? [`${name.slice(0, 2)}br`, name.slice(0, name.lastIndexOf('b') + 1)] : []),
  ]
    .filter((form) => form.length > 3)
    .flatMap((form) => [form, form.replace('okt', 'oct')]);
}

export function findMonths(folded: string, lexicon: Lexicon): MonthName[] {
  const names = namesOf(lexicon);
  const found: MonthName[] = [];
  for (const { 0: word, index } of folded.matchAll(/(?<!\d)(?:[789]|10)b[a-z]{1,3}|[a-zß-öø-ſ]{3,40}/gu)) {
    const month = names.get(word);
    if (month) found.push({ start: index, end: index + word.length, month });
  }
  return found;
}
