// Divides minutes into sentences, and finds the private people whom each one names or gives an address of.

import { byStart, hull, overlap } from '#extractors/annotations/spans.ts';
import { lexiconFor } from '#extractors/languages/closures/phrases.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { fold } from '#extractors/text/folding.ts';
import { nameParticles } from '#extractors/text/international.ts';
import { findPhrases, type PhraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { sourceOf } from '../closures/source.ts';
import { namesIn, type PrintedName } from './printed-names.ts';
import { privacyMatchers } from './privacy-matchers.ts';
import { inflectionTest, type NameWord, nameWordsIn } from './spellings.ts';
import { type Address, homeAddressesIn } from './street-addresses.ts';

/** A name, or a part of it. */
export interface Reference extends Span {
  /** Where the person is named most fully. All references to one person share this object. */
  readonly person: Span;
}

export interface Sentence extends Span {
  readonly isTitle: boolean;
  readonly references: readonly Reference[];
  readonly addresses: readonly Address[];
  readonly namesAttendee: boolean;
}

export interface ItemSentences {
  /** Null outside the items. */
  readonly item: string | null;
  readonly sentences: readonly Sentence[];
}

const wordsOf = (name: string | null): string[] => name?.toLowerCase().match(/\p{L}{2,60}/gu) ?? [];

export function phrasesIn<T>(text: string, span: Span, matcher: PhraseMatcher<T>): (Span & { meaning: T })[] {
  return findPhrases(matcher, fold(sliceOf(text, span)))
    .map(({ start, end, meaning }) => ({ start: span.start + start, end: span.start + end, meaning }))
    .sort(byStart);
}

const capitalisedWord = /(?<![\p{L}-])\p{Lu}\p{Ll}{2,40}(?![\p{L}-])/gu;

/** `pointed` are names that are known to be private, whatever they look like. */
export function sentencesByItem(record: MinutesRecord, text: string, pointed: readonly Span[]): ItemSentences[] {
  const lexicon = lexiconFor(record.language);
  const { header, items } = sourceOf(record, text);
  const parts = [{ item: null, heading: { start: 0, end: 0 }, body: header }, ...items].map(
    ({ item, heading, body }) => ({
      item: item?.id ?? null,
      rows: [heading, body].flatMap((span) =>
        rowsIn(text, span, lexicon).map((row) => ({
          ...row,
          isTitle: span === heading,
          ...namedIn(text, row, lexicon),
        })),
      ),
    }),
  );
  const printed = parts.flatMap(({ rows }) => rows.flatMap(({ names }) => names));
  const { isAttendee, isPrivate, isDistinctive } = nameTests(record, text, printed);
  const privateNames = new Set([...pointed, ...printed.filter((name) => isPrivate(name) && !touches(pointed, name))]);
  const personOf = peopleAmong([...privateNames], text, record.language);
  return parts.map(({ item, rows }) => ({
    item,
    sentences: rows.map(({ names, addresses, ...row }) => {
      const given = pointed.filter(({ start }) => row.start <= start && start < row.end);
      const words = Array.from(sliceOf(text, row).matchAll(capitalisedWord), ({ 0: { length }, index }) => ({
        start: row.start + index,
        end: row.start + index + length,
      })).filter((word) => !touches([...names, ...addresses, ...given], word));
      // "Holm" or "Karen" alone refers to a "Karen Holm" anywhere in the minutes.
      const spans = [...given, ...names.filter((name) => privateNames.has(name)), ...words.filter(isDistinctive)];
      const references = spans.sort(byStart).flatMap((span) => {
        const person = personOf(span);
        return person ? { start: span.start, end: span.end, person } : [];
      });
      const homes = addresses.filter((address) => !record.meeting.location?.includes(sliceOf(text, address)));
      return { ...row, references, addresses: homes, namesAttendee: [...names, ...words].some(isAttendee) };
    }),
  }));
}

function namedIn(text: string, sentence: Span, lexicon: Lexicon): { names: PrintedName[]; addresses: Address[] } {
  const names = namesIn(text, sentence, lexicon);
  const residents = phrasesIn(text, sentence, privacyMatchers(lexicon).residents);
  const addresses = homeAddressesIn(text, sentence, [...names, ...residents], lexicon);
  return { names: names.filter((name) => !touches(addresses, name)), addresses };
}

interface NameTests {
  isAttendee(span: Span): boolean;
  /** Neither an attendee, the organisation, a place nor ordinary words. */
  isPrivate(name: PrintedName): boolean;
  /** Whether a word alone can mean only a private person. */
  isDistinctive(word: Span): boolean;
}

function nameTests(
  { meeting, attendance, language }: MinutesRecord,
  text: string,
  printed: readonly PrintedName[],
): NameTests {
  const lowercase = new Set(text.match(/(?<![\p{L}@./-])\p{Ll}{2,40}(?![\p{L}@]|\.\p{L})/gu));
  const attendees = attendance.map(({ name }) => wordsOf(name));
  const known = [...[meeting.organization, meeting.body, meeting.location].map(wordsOf), ...attendees];
  const wordsAt = (span: Span): string[] => wordsOf(sliceOf(text, span));
  const isAmong = (names: readonly string[][], words: readonly string[]): boolean =>
    names.some((own) => words.every((word) => own.includes(word) || own.includes(word.slice(0, -1))));
  const { months } = lexiconFor(language).calendar;
  const uses = Map.groupBy(printed, (name) => wordsAt(name).join(' '));
  return {
    isAttendee: (span) => isAmong(attendees, wordsAt(span)),
    isDistinctive: (word) =>
      !isAmong(known, wordsAt(word)) && !wordsAt(word).some((each) => lowercase.has(each) || months.has(each)),
    isPrivate(name) {
      const words = wordsAt(name);
      const same = uses.get(words.join(' ')) ?? [];
      if (isAmong(known, words)) return false;
      if (same.some(({ isAddressed }) => isAddressed)) return !words.every((word) => lowercase.has(word));
      // One ordinary word may be a name, as in "Mark Oakes".
      const ordinary = words.filter((word) => lowercase.has(word) && !nameParticles.has(word)).length;
      return ordinary < Math.min(2, words.length) && 2 * same.filter(({ isPlace }) => isPlace).length < same.length;
    },
  };
}

export const touches = (spans: readonly Span[], span: Span): boolean => spans.some((each) => overlap(each, span) > 0);

/** The sentences, where the cells of a table's row count as one. */
function rowsIn(text: string, span: Span, lexicon: Lexicon): Span[] {
  const rows: Span[] = [];
  for (const sentence of sentencesIn(text, span, lexicon)) {
    const last = rows.at(-1);
    if (last && /^\t+$/u.test(text.slice(last.end, sentence.start))) rows[rows.length - 1] = hull([last, sentence]);
    else rows.push(sentence);
  }
  return rows;
}

/** Returns a function that gives the fullest name with the words of a span. Of two, it takes the nearer one before it. */
function peopleAmong(names: readonly Span[], text: string, language: string): (span: Span) => Span | undefined {
  type Test = (word: NameWord) => boolean;
  const byInitial = new Map<string | undefined, { span: Span; tests: Test[] }[]>();
  const fitting = (span: Span): Span[] => {
    const words = nameWordsIn(sliceOf(text, span));
    const people = byInitial.get(words.at(-1)?.key[0]) ?? [];
    return people.flatMap((each) => (words.every((word) => each.tests.some((test) => test(word))) ? each.span : []));
  };
  const wordCount = (span: Span): number => sliceOf(text, span).split(' ').length;
  for (const span of names.toSorted((a, b) => wordCount(b) - wordCount(a) || a.end - a.start - (b.end - b.start))) {
    if (fitting(span).length > 0) continue;
    const words = nameWordsIn(sliceOf(text, span));
    const person = { span, tests: words.map((word) => inflectionTest(word, language)) };
    for (const initial of new Set(words.map(({ key }) => key[0])))
      byInitial.set(initial, [...(byInitial.get(initial) ?? []), person]);
  }
  return (span) => {
    const people = fitting(span).sort(byStart);
    return people.findLast(({ start }) => start <= span.start) ?? people[0];
  };
}
