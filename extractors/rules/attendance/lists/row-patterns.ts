// Finds the pattern that the rows of a list share, where a comma in a row does not separate two attendees.
//
//   Holm, Dr. Anna (chair)        Bo Ek, Senator Ann Holm;
//   Ek, Bo                        Ida Lund, Council Member Per Dam;

import { isFormOfAddress, officeOf } from '#extractors/languages/attendance/roles.ts';
import { attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import {
  type ListPart,
  listParts,
  type NameSpan,
  partsAt,
  peopleOf,
  wholeName,
} from '#extractors/languages/names/names.ts';
import { isWrappedList } from '#extractors/layout/list-lines.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { fold } from '#extractors/text/folding.ts';
import { degree, nameParticles } from '#extractors/text/international.ts';
import { isSuffix } from '#extractors/text/name-suffixes.ts';
import { type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import type { Chunk } from '../chunks/chunks.ts';
import { linesOf, linesWithin } from './entries.ts';

interface Row {
  readonly chunk: Chunk;
  readonly span: Span;
  /** The person, if the row is read surname first. */
  readonly inverted: NameSpan | null;
  /** The words of the surname and of the given names in that reading. */
  readonly words: readonly [number, number];
  /** Only the other rows can show that it is inverted: a third name follows, or the surname resembles a title. */
  readonly isDoubtful?: boolean | undefined;
}

/** Given chunks in reading order, sets the `parts` of those whose rows follow a pattern. */
export function withRowPatterns(chunks: readonly Chunk[], segmented: Segmented): Chunk[] {
  const lists: Row[][] = [[]];
  for (const chunk of chunks) {
    if (chunk.label && !(chunk.zone.block.cell?.column ?? 0)) lists.push([]);
    lists.at(-1)?.push(...rowsOf(chunk, segmented));
  }
  const inverted = invertedRows(lists, segmented);
  const rows = Map.groupBy(lists.flat(), ({ chunk }) => chunk);
  return chunks.map((chunk) => {
    const own = rows.get(chunk) ?? [];
    const partsOf = (row: Row): readonly ListPart[] =>
      row.inverted && inverted.has(row)
        ? [{ kind: 'person', person: row.inverted }]
        : listParts(segmented.layout.text, row.span, segmented.lexicon);
    const isInverted = own.length > 0 && 2 * own.filter((row) => inverted.has(row)).length >= own.length;
    const parts = isInverted ? own.flatMap(partsOf) : aidesIn(chunk, segmented);
    return parts ? { ...chunk, parts } : chunk;
  });
}

function betweenSemicolons(text: string, span: Span): Span[] {
  return Array.from(
    text.slice(span.start, span.end).matchAll(/(?:\([^()]{0,80}\)|[^;]){1,400}/gu),
    ({ index, 0: row }) => trimmed(text, { start: span.start + index, end: span.start + index + row.length }),
  );
}

function rowsOf(chunk: Chunk, segmented: Segmented): Row[] {
  const { text } = segmented.layout;
  if (isWrappedList(linesWithin(chunk.zone.block.lines, chunk.value))) return [];
  const parts = betweenSemicolons(text, chunk.value);
  const lines = linesOf(chunk.zone.block.lines, chunk.value);
  const spans = parts.length > lines.length ? parts : lines.flatMap((line) => betweenSemicolons(text, line));
  return spans.map((span) => ({ chunk, span, ...invertedIn(span, segmented) }));
}

function invertedIn(row: Span, { layout: { text }, lexicon }: Segmented): Omit<Row, 'chunk' | 'span'> {
  const none = { inverted: null, words: [0, 0] } as const;
  const printed = text.slice(row.start, row.end);
  if (!/^[^,]{2,60},.{1,120}[^,]$/u.test(printed)) return none;
  // The row is parsed with blanks for its number, degrees and leading particles, which keeps the offsets.
  const bare = printed
    .replace(/^\d{1,3}[.)]?\s/u, blank)
    .replaceAll(degree, (word) =>
      isSuffix(word) || nameParticles.has(word.toLowerCase()) || officeOf(fold(word), lexicon) ? word : blank(word),
    );
  const [lead = '', spaces = '', words = ''] = /^( {0,40})((?:\p{Ll}{2,3}\s){0,2})/u.exec(bare) ?? [];
  const particles = words.split(' ').every((word) => word === '' || nameParticles.has(word)) ? words : '';
  const plain = particles ? bare.replace(lead, blank) : bare;
  const [, word = ''] = /^ *(\p{Lu}[\p{L}-]{2,30}), /u.exec(plain) ?? [];
  const asPrinted = partsAt(plain, row.start, lexicon);
  // "Amtsberg, Ann", "Richter, Bo": the word before the comma is replaced with one that can only be a name.
  const opensWithName = asPrinted[0]?.kind === 'person' && asPrinted[0].person.name === word;
  const isLikeTitle = word !== '' && !opensWithName && !isFormOfAddress(fold(word), lexicon);
  const parts = isLikeTitle
    ? partsAt(plain.replace(word, 'X'.padEnd(word.length, 'x')), row.start, lexicon)
    : asPrinted;
  const [surname, given, third] = peopleOf(parts);
  if (!surname || !given || parts[0]?.kind !== 'person') return none;
  // "Secretary, Ann Holm"
  if (isLikeTitle && given.name.includes(' ') && officeOf(fold(word), lexicon)) return none;
  // "A. Holm, B. Ek" are two people.
  if (/^\p{Lu}\./u.test(surname.name)) return none;
  // So are "Mrs Holm, Mr Ek".
  const openings = printed.split(',', 2).map((part) => part.trim().split(' ')[0] ?? '');
  if (openings.every((word) => isFormOfAddress(fold(word), lexicon))) return none;
  if (third && third.span.start < third.nameSpan.start) return none;
  const isComma = (from: number, to: number): boolean =>
    /^ {0,30},[ ,]{0,40}$/u.test(bare.slice(from - row.start, to - row.start));
  if (!isComma(surname.nameSpan.end, given.span.start) || (third && !isComma(given.span.end, third.span.start)))
    return none;
  const nameSpan = { start: particles ? row.start + spaces.length : surname.nameSpan.start, end: surname.nameSpan.end };
  const person = wholeName({ ...surname, name: particles + (isLikeTitle ? word : surname.name), nameSpan }, given);
  if (!person) return none;
  const [first = 0, second = 0] = [surname, given].map(
    ({ name }) => name.match(/\p{Lu}[\p{L}'’]\S{0,40}/gu)?.length ?? 0,
  );
  const start = row.start + printed.search(/\p{L}/u);
  const isWhole = third || /^[ ,]{0,60}$/u.test(bare.slice(person.span.end - row.start));
  const titles = third ? [...person.titles, { start: third.span.start, end: row.end }] : person.titles;
  const inverted = { ...person, titles, span: { start, end: isWhole ? row.end : person.span.end } };
  return {
    inverted,
    words: [first, second],
    isDoubtful: isLikeTitle || (third && !(/^\p{Lu}{2,4}$/u.test(third.name) && /\p{Ll}/u.test(given.name))),
  };
}

const blank = (printed: string): string => ' '.repeat(printed.length);

/**
 * One list must show the order: in several rows, one word stands before the comma. Two words there are a surname only
 * in such a list, in an alphabetical one, or where people have two surnames: compare "Anna Holm, Newtown".
 */
function invertedRows(lists: readonly Row[][], { layout, lexicon }: Segmented): ReadonlySet<Row> {
  const all = lists.map((list) => list.filter(({ inverted, isDoubtful }) => inverted && !isDoubtful));
  const isSorted = (rows: readonly Row[]): boolean => {
    const names = rows
      .filter(({ chunk }) => chunk.left === rows[0]?.chunk.left)
      .map(({ span }) => fold(sliceOf(layout.text, span)));
    return names.length >= t.minSorted && names.every((name, i) => name >= (names[i - 1] ?? ''));
  };
  const hasTwoSurnames = lexicon.language.attendance.twoSurnames || all.some(isSorted);
  const found = all.map((rows) => rows.filter(({ words }) => hasTwoSurnames || words.includes(1)));
  const plain = found.map((rows) => rows.filter(({ words }) => words[0] === 1 || (hasTwoSurnames && words[1] === 1)));
  const onOwnLine = plain.flat().filter(({ chunk }) => !chunk.label && chunk.zone.expected);
  if (onOwnLine.length < t.minInverted && plain.every(({ length }) => length < t.minInverted)) return new Set();
  const confirmed = lists
    .flat()
    .filter(
      ({ isDoubtful, words, chunk }) =>
        isDoubtful && words[0] === 1 && !chunk.label && onOwnLine.some((row) => row.chunk.left === chunk.left),
    );
  return new Set([
    ...confirmed,
    ...found.flatMap((rows, i) => (2 * (plain[i]?.length ?? 0) >= rows.length ? rows : (plain[i] ?? []))),
  ]);
}

/** Most rows name someone without a title, and then the office holder for whom they came and who was not there. */
function aidesIn({ value }: Chunk, { layout: { text }, lexicon }: Segmented): ListPart[] | null {
  const rows = betweenSemicolons(text, value);
  if (rows.length < t.minAffiliated) return null;
  const people = rows.map((row) => peopleOf(listParts(text, row, lexicon)));
  const isAide = ([aide, holder]: readonly NameSpan[]): boolean =>
    aide?.titles.length === 0 && holder !== undefined && holder.titles.some(({ end }) => end <= holder.nameSpan.start);
  if (2 * people.filter(isAide).length < rows.length) return null;
  return people.flatMap((row) =>
    row.flatMap((person, i): ListPart[] => {
      const holder = isAide(row.slice(i)) ? row[i + 1] : undefined;
      if (i > 0 && !holder) return [];
      return [{ kind: 'person', person: holder ? { ...person, organization: sliceOf(text, holder.span) } : person }];
    }),
  );
}
