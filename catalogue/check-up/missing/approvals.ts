// Reads the dates of the earlier minutes that a body approves as its own.
//
//   Resolved that the [minutes of the regular Council meeting of April 12, 2021] be approved.
//
// The phrase in brackets may have only words that name no other body and no other kind of gathering.

import { calendarFor, weekdaysFor } from '#catalogue/links/dates/calendars.ts';
import { memoised } from '#catalogue/memoised.ts';
import { stopWordsOf } from '#catalogue/search/stems.ts';
import { wordList } from '#catalogue/word-lists.ts';
import type { CatalogueWords } from '#extractors/languages/word-lists/catalogue-words.ts';
import { findDates, isoDate, type PrintedDate } from '#extractors/text/dates.ts';
import { fold } from '#extractors/text/folding.ts';

interface Reader {
  readonly language: string;
  /** Of the meeting that approves. */
  readonly date: string;
  /** The words in the names of its body. */
  readonly own: ReadonlySet<string>;
}

/** An annual meeting approves the minutes of the year before. An older date is probably misprinted. */
export const maxDays = 400;

/** Words after a date in which the name of a meeting may end: "April 2, 2008 Youth Task Force meeting". */
const nameReach = 7;
const dateMark = '\uE000';

export const wordsIn = (folded: string): string[] => folded.match(/\p{L}+|[\uE000.;:]/gu) ?? [];

const vocabularyOf = memoised((language) => {
  const all = (...names: (keyof CatalogueWords)[]): string[] => names.flatMap((name) => wordList(name, language));
  const minor = new Set([...stopWordsOf(language), ...all('fillers', 'procedural', 'approving'), '.', ';', ':']);
  return {
    minor,
    plain: new Set([...minor, ...all('qualifiers', 'neutral', 'drafts'), ...weekdaysFor(language), dateMark]),
    ...{ minutes: all('minutes'), meetings: all('meetings'), bodies: all('bodies', 'assemblies') },
    other: new Set(all('joint', 'otherMinutes')),
  };
});

/** The part of a compound before one of the nouns, which may have a short ending. */
function stemBefore(word: string, nouns: readonly string[]): string | undefined {
  const noun = nouns.find((each) => word.includes(each) && word.length - word.lastIndexOf(each) - each.length <= 2);
  return noun && word.slice(0, word.lastIndexOf(noun));
}

/** True if the text names another body, a joint or closed meeting, or minutes that are only received. */
export function namesOther(text: string, { language, own }: Reader): boolean {
  const { bodies, other, plain } = vocabularyOf(language);
  const isBody = (word: string): boolean => !plain.has(word) && stemBefore(word, bodies) !== undefined;
  return wordsIn(fold(text)).some((word) => !own.has(word) && (other.has(word) || isBody(word)));
}

export function approvedDates(text: string, reader: Reader): string[] {
  const { minor, plain, minutes, meetings, bodies } = vocabularyOf(reader.language);
  const folded = fold(text);
  const dates = findDates(folded, calendarFor(reader.language));
  if (dates.length === 0 || namesOther(text, reader)) return [];
  const words = wordsIn(
    dates.reduceRight((rest, { start, end }) => rest.slice(0, start) + dateMark + rest.slice(end), folded),
  );
  const isOwn = (word: string): boolean => {
    const stem = stemBefore(word, minutes) ?? stemBefore(word, meetings) ?? word;
    const isOwnStem = stem.length > 3 && [...reader.own].some((name) => name.startsWith(stem.slice(0, -1)));
    return stem.length < 2 || plain.has(stem) || reader.own.has(word) || (stem !== word && isOwnStem);
  };
  const placesOf = (test: (word: string) => boolean): number[] => words.flatMap((word, at) => (test(word) ? at : []));
  const nouns = placesOf((word) => stemBefore(word, minutes) !== undefined);
  const isOwnPhrase = (first: number, last: number): boolean => {
    const start = words.findLastIndex((word, at) => at < first && minor.has(word)) + 1;
    const after = words.slice(last + 1, last + 1 + nameReach);
    const end = after.findIndex((word) => word === '.' || stemBefore(word, [...meetings, ...bodies]) !== undefined);
    return words.slice(start, last + 1 + (after[end] === '.' ? 0 : end + 1)).every(isOwn);
  };
  return placesOf((word) => word === dateMark).flatMap((at, index) => {
    const isNamed = nouns.some((noun) => isOwnPhrase(Math.min(noun, at), Math.max(noun, at)));
    const date = dates[index];
    return (isNamed && date && earlierDay(date, reader.date)) || [];
  });
}

/** A date without a year is the latest such day. */
function earlierDay({ iso, year, month, day, ambiguous }: PrintedDate, own: string): string | undefined {
  const ownYear = Number(own.slice(0, 4));
  const days = year === null ? [ownYear, ownYear - 1].map((each) => isoDate(each, month, day)) : [iso];
  const found = days.find((each) => each !== null && each <= own);
  return ambiguous || !found || found === own ? undefined : found;
}
