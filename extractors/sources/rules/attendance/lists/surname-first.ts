// Parses lists with one inverted name (surname, given name) per line.
//
//   Holm, Dr. Anna        Mayor
//   Ek, Bo                Member
//   Lund-Dam, Carla       Member
import type { Lexicon } from '../../../../languages/lexicon.ts';
import { attendanceThresholds as t } from '../../../../parse/people/thresholds.ts';
import type { Segmented } from '../../../../segment/model.ts';
import { fold } from '../../../../text/folding.ts';
import { type ListPart, listParts, type NameSpan } from '../../../../text/names/names.ts';
import { type Span, sliceOf, trimmed } from '../../../../text/span.ts';
import type { Chunk } from '../chunks/chunks.ts';

/** Given chunks in reading order, returns those that are one person each, surname first, where enough of them are. */
export function surnameFirstChunks(chunks: readonly Chunk[], segmented: Segmented): ReadonlySet<Chunk> {
  const { text } = segmented.layout;
  const found = chunks.filter((chunk) => inverted(text, chunk, segmented.lexicon) !== null);
  const single = found.filter((chunk) => !/^[^\s,]{1,30}\s[^,]{1,40},/u.test(sliceOf(text, chunk.value)));
  const stated = single.length < found.length && isSorted(text, found) ? found : single;
  return new Set(stated.length >= t.minInverted ? stated : []);
}

/** Whether the longest column is alphabetical, which distinguishes "Holm Ek, Anna" from "Anna Holm, Newtown". */
function isSorted(text: string, chunks: readonly Chunk[]): boolean {
  const columns = Map.groupBy(chunks, ({ page, left }) => `${page} ${Math.round(left / t.entryAlignPt)}`);
  const [longest = []] = [...columns.values()].sort((a, b) => b.length - a.length);
  const names = longest.map(({ value }) => fold(sliceOf(text, value)));
  return names.length >= t.minSorted && names.every((name, i) => i === 0 || name >= (names[i - 1] ?? ''));
}

/** The person of such a chunk. */
export function invertedPart(text: string, chunk: Chunk, lexicon: Lexicon): ListPart[] {
  const person = inverted(text, chunk, lexicon);
  return person ? [{ kind: 'person', person }] : [];
}

/** One line in a cell: a surname, a comma, given names; null for anything else. */
function inverted(text: string, chunk: Chunk, lexicon: Lexicon): NameSpan | null {
  const value = trimmed(text, chunk.value);
  const printed = text.slice(value.start, value.end);
  if (chunk.zone.block.cell === null || chunk.zone.block.lines.length > 1) return null;
  if (!/^[^,:()]{2,40},\s[^,:()]{2,40}$/u.test(printed)) return null;
  const comma = value.start + printed.indexOf(',');
  const surname = onlyName(text, { start: value.start, end: comma }, lexicon);
  const given = onlyName(text, trimmed(text, { start: comma + 1, end: value.end }), lexicon);
  if (!surname || !given || !isSurname(surname.name, given.name)) return null;
  return {
    ...surname,
    name: `${given.name} ${surname.name}`,
    nameSpan: { start: surname.nameSpan.start, end: given.nameSpan.end },
    span: value,
    titles: [...surname.titles, ...given.titles],
  };
}

/** "Holm", "Holm Ek": a name of two words before a full name is another person's, "Ann Holm, Bo Ek". */
const isSurname = (surname: string, given: string): boolean =>
  !/\s\p{Lu}/u.test(surname) || (/^\S{1,30}\s\p{Lu}\S{1,30}$/u.test(surname) && !/\s\p{Lu}\p{L}{2}/u.test(given));

function onlyName(text: string, span: Span, lexicon: Lexicon): NameSpan | null {
  const [part, ...more] = listParts(text, span, lexicon);
  return part?.kind === 'person' && more.length === 0 ? part.person : null;
}
