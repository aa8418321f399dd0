// Reads a date that the strict patterns miss, for use in a heading only.
//
//   13th FEBUARY 2008   ·   Januray 8, 2019   ·   25.!marts!2014
import type { Calendar, PrintedDate } from '#extractors/text/dates.ts';
import { isoDate } from '#extractors/text/dates.ts';
import { withinOneEdit } from '#extractors/text/similarity.ts';

/** A shorter word is one letter away from too many others. */
const minMisspelledLength = 6;

const gap = String.raw`[^\p{L}\d\n]{1,3}`;
/** With a suffix of two letters, or none. Written as `\p{L}{2}`, V8 unrolls it and takes over a second to compile it. */
const day = String.raw`(?<!\d)(?<day>\d{1,2})(?=\p{L}{2}\P{L}|\P{L})\p{L}{0,4}`;
const month = String.raw`(?<!\p{L})(?<month>\p{L}{3,12})`;
const year = String.raw`(?<year>(?:1[89]|20)\d\d)(?!\d)`;
const forms = [[day, month, year].join(gap), [month, day, year].join(gap)].map((form) => new RegExp(form, 'gu'));

/** Given folded text, the dates with a misspelled month, or with stray characters for spaces. */
export function looseDates(folded: string, { months }: Calendar): PrintedDate[] {
  return forms
    .flatMap((form) => [...folded.matchAll(form)])
    .flatMap(({ 0: printed, index: start, groups = {} }) => {
      const [day, month, year] = [Number(groups.day), monthOf(groups.month ?? '', months), Number(groups.year)];
      const iso = month && isoDate(year, month, day);
      return iso ? { start, end: start + printed.length, day, month, year, iso, ambiguous: false } : [];
    });
}

function monthOf(word: string, months: Calendar['months']): number | undefined {
  if (months.has(word) || word.length < minMisspelledLength) return months.get(word);
  const letters = (text: string): string => [...text].sort().join('');
  const near = [...months].filter(([name]) => withinOneEdit(word, name) || letters(word) === letters(name));
  return new Set(near.map(([, month]) => month)).size === 1 ? near[0]?.[1] : undefined;
}
