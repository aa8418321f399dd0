// Parses table rows with an office followed by a name; a ditto mark repeats the office above.
//
//   1.) Mayor         Anna Holm          Leader    : Anna Holm
//   2.) Councillor    Bo Ek              Member    : Bo Ek
//   3.)    "          Ida Lund           Member    : Ida Lund

import { attendanceThresholds as t } from '../../../../parse/people/thresholds.ts';
import type { Segmented } from '../../../../segment/model.ts';
import { partCount } from '../../../../text/characters.ts';
import { type ListPart, listParts } from '../../../../text/names/names.ts';
import { type Span, sliceOf, trimmed } from '../../../../text/span.ts';
import type { Chunk } from '../chunks/chunks.ts';
import { isSameRow } from '../lists/list-geometry.ts';

interface Row {
  readonly first: number;
  /** Index of the chunk that names the person. */
  readonly person: number;
  readonly office: Span | null;
  /** The office is in the vocabulary. */
  readonly known: boolean;
}

/** Attaches the office cell of each such row to the person after it. */
export function officesBefore(chunks: readonly Chunk[], segmented: Segmented): readonly Chunk[] {
  const rows = rowsOf(chunks, segmented);
  if (rows.filter(({ known }) => known).length < t.minTitledRows) return chunks;
  const listed = rows.filter((row, i) => isListed(chunks, rows, i, row, segmented));
  const people = new Map(listed.map((row) => [row.person, row]));
  const taken = new Set(listed.flatMap(({ first, person }) => chunks.slice(first, person)));
  let office: Span | null = null;
  return chunks.flatMap((chunk, i) => {
    if (taken.has(chunk)) return [];
    const row = people.get(i);
    const cell = row && chunks[row.first];
    if (!cell) return [chunk];
    office = row.office ?? office;
    return [{ ...chunk, label: null, office, left: cell.left, blockLeft: cell.blockLeft }];
  });
}

/** The row follows a list label or another such row. Elsewhere an office is itself a label. */
function isListed(
  chunks: readonly Chunk[],
  rows: readonly Row[],
  at: number,
  { first }: Row,
  segmented: Segmented,
): boolean {
  for (let i = at; i >= 0; i--) {
    const row = rows[i];
    const above = chunks[(row?.first ?? first) - 1];
    if (!row || !above) return false;
    if (above.label?.kind === 'list') return true;
    const between = row.first - 1 - (rows[i - 1]?.person ?? -Infinity);
    if (between > 1 || (between === 1 && !isTitledPerson(above, segmented))) return false;
  }
  return false;
}

/** `Board member Ida Lund`: a row whose cells are so close that they were merged. */
function isTitledPerson({ label, value }: Chunk, { layout, lexicon }: Segmented): boolean {
  const [only, ...more] = label === null ? listParts(layout.text, value, lexicon) : [];
  return only?.kind === 'person' && more.length === 0 && only.person.titles.length > 0;
}

function rowsOf(chunks: readonly Chunk[], segmented: Segmented): Row[] {
  return chunks.flatMap((chunk, first): Row[] => {
    const before = chunks[first - 1];
    if (before && before.page === chunk.page && isSameRow(before, chunk.baseline)) return [];
    const office = officeIn(chunk, segmented);
    if (!office) return [];
    const after = chunks.slice(first + 1, first + 3).findIndex((cell) => !isDitto(cell, segmented));
    const person = first + 1 + after;
    const cell = chunks[person];
    return after >= 0 && cell && isPersonBeside(cell, chunk, segmented) ? [{ first, person, ...office }] : [];
  });
}

/**
 * The office a cell names, without its number and the abbreviation of its body; no office for a ditto mark,
 * null for another cell.
 */
function officeIn(chunk: Chunk, segmented: Segmented): Pick<Row, 'office' | 'known'> | null {
  const { layout, lexicon } = segmented;
  const { label, labelSpan, value, zone } = chunk;
  if (zone.block.cell === null || zone.heading || (label !== null && label.kind !== 'office')) return null;
  if (isDitto(chunk, segmented)) return { office: null, known: false };
  const cell = trimmed(layout.text, labelSpan ?? value);
  const printed = layout.text.slice(cell.start, cell.end);
  const ahead = /^(?:\d{1,3}\s?[.)]{0,2}\s{1,3})?(?:\p{Lu}{2,5}\s(?=\p{Ll}))?/u.exec(printed)?.[0].length ?? 0;
  const office = { start: cell.start + ahead, end: cell.end };
  const parts = listParts(layout.text, office, lexicon);
  if (printed.endsWith(':') || parts.length === 0 || partCount(printed) > t.groupHeadWords) return null;
  if (parts.some((part) => part.kind === 'person' && part.person.name.includes(' '))) return null;
  return { office, known: label?.kind === 'office' || parts[0]?.kind === 'title' };
}

/** `"`, `4.) "`: the same as above. */
function isDitto({ value }: Chunk, { layout }: Segmented): boolean {
  return /^(?:\d{1,3}\s?[.)]{0,2}\s{0,3})?(?:["“”„″〃]|'{2})[\s"“”„″〃]{0,9}$/u.test(sliceOf(layout.text, value));
}

function isPersonBeside(cell: Chunk, office: Chunk, { layout, lexicon }: Segmented): boolean {
  const parts: readonly ListPart[] = listParts(layout.text, cell.value, lexicon).filter(({ kind }) => kind !== 'title');
  const [only, ...more] = parts;
  const isBeside = cell.page === office.page && isSameRow(cell, office.baseline) && cell.label === null;
  return isBeside && more.length === 0 && only?.kind === 'person' && only.person.name.includes(' ');
}
