// Reads a vote from a table with the options in one row and their counts below.
//
//   For   Against   Abstained
//   5     1         0

import { columnKindOf } from '#extractors/languages/attendance/labels.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import type { Span } from '#extractors/text/span.ts';
import { wholeNumber, wholeNumberOf } from '#extractors/text/whole-numbers.ts';
import { noCounts, type VoteCounts } from './counts.ts';
import type { Tally } from './labelled-lists.ts';
import { type CountKey, countedAs, countersOf, optionsOf, totalsOf } from './options.ts';

/** Minimum and maximum sides that a table counts: one alone may be any heading over a number. */
const sides = { fewest: 2, most: 6 } as const;

interface Row extends Span {
  /** Folded words of each cell, without a colon or stop at its end. */
  readonly cells: readonly string[];
}

/** Given a span of the text, returns the vote tables in it as tallies. */
export function voteTablesIn(text: string, folded: string, span: Span, lexicon: Lexicon): Tally[] {
  if (!hasCells(text, span)) return [];
  const rows = rowsIn(text, folded, span);
  return rows.flatMap((row, i) => {
    // Heads that stand close together are one cell.
    const words = row.cells.flatMap((cell) => cell.split(' '));
    const isJoined =
      words.length === rows[i + 1]?.cells.length &&
      words.every((word) => optionsOf(lexicon).meaning(word) ?? totalsOf(lexicon).meaning(word));
    const head = sidesOf(isJoined ? { ...row, cells: words } : row, lexicon);
    if (head) {
      // The labels of the rows may have no head.
      const [label = '', ...values] = rows[i + 1]?.cells ?? [];
      const isLabelled = values.length === head.length && (countersOf(lexicon).meaning(label) || isInitials(label));
      const columns = isLabelled ? [null, ...head] : head;
      const end = rows.findIndex(({ cells }, k) => k > i && cells.length !== columns.length);
      return tallyUnder(row, columns, rows.slice(i + 1, end < 0 ? undefined : end), lexicon);
    }
    if (totalsOf(lexicon).meaning(row.cells.at(-1) ?? ''))
      return totalsBeside(row, rows.slice(i + 1, i + 1 + sides.most), lexicon);
    return [];
  });
}

/** The row of totals, or else the sum of the parties' rows, or else the first row. */
function tallyUnder(title: Row, head: readonly (CountKey | null)[], rows: readonly Row[], lexicon: Lexicon): Tally[] {
  const total = rows.find(({ cells }) => totalsOf(lexicon).meaning(cells[0] ?? ''));
  const isByParty =
    columnKindOf(title.cells[0] ?? '', lexicon) === 'party' ||
    2 * rows.filter(({ cells }) => isInitials(cells[0] ?? '')).length > rows.length;
  const own = total ? [total] : isByParty ? rows : rows.slice(0, 1);
  const [first, second] = own;
  const sums = head.map((_, k) =>
    String(own.reduce((sum, { cells }) => sum + (wholeNumberOf(cells[k]?.replace(/^-$/u, '0')) ?? Number.NaN), 0)),
  );
  const counts = first && countsUnder(head, second ? { ...first, cells: sums } : first);
  return counts ? [{ span: { start: title.start, end: own.at(-1)?.end ?? title.end }, ballots: [], counts }] : [];
}

/** The short name of a party. */
const isInitials = (label: string): boolean => /^\p{L}{1,4}$/u.test(label);

/** A row for each option and a column for each party: the vote is in the last column, "Total". */
function totalsBeside(head: Row, rows: readonly Row[], lexicon: Lexicon): Tally[] {
  const keys = rows.map(({ cells }) => countedAs(optionsOf(lexicon).meaning(cells[0] ?? '')));
  const own = rows.slice(0, [...keys, null].indexOf(null));
  const counts = countsUnder(keys.slice(0, own.length), { ...head, cells: own.map(({ cells }) => cells.at(-1) ?? '') });
  return counts ? [{ span: { start: head.start, end: own.at(-1)?.end ?? head.end }, ballots: [], counts }] : [];
}

/** True if the span contains a tab. Most text has no table. */
function hasCells(text: string, { start, end }: Span): boolean {
  const tab = text.indexOf('\t', start);
  return tab >= 0 && tab < end;
}

/** Lines of the span that are rows of a table: their cells are separated by tabs. */
function rowsIn(text: string, folded: string, span: Span): Row[] {
  return Array.from(text.slice(span.start, span.end).matchAll(/[^\n]{1,400}/gu), (line) => {
    const start = span.start + line.index;
    let at = start;
    const cells = line[0].split('\t').map((cell) => {
      const words = folded.slice(at, at + cell.length);
      at += cell.length + 1;
      return words.replace(/[\s:.]{1,4}$/u, '').trim();
    });
    return { start, end: start + line[0].length, cells };
  });
}

/** What each column of a header row counts, if every cell is an option or a total and two are options. */
function sidesOf({ cells }: Row, lexicon: Lexicon): (CountKey | null)[] | null {
  const options = cells.map((cell) => optionsOf(lexicon).meaning(cell));
  const yes = options.indexOf('yes');
  if (yes < 0 && !options.includes('no')) return null;
  const isTotal = cells.map((cell, i) => totalsOf(lexicon).meaning(cell) !== null && (i < yes || !options[i]));
  const head = options.map((option, i) => (isTotal[i] ? null : countedAs(option)));
  // Beside both sides, any other column is no vote: "Body", "Result".
  const isKnown = options.every((option, i) => option !== null || isTotal[i]) || (yes >= 0 && options.includes('no'));
  return isKnown && head.filter((key) => key !== null).length >= sides.fewest ? head : null;
}

/** `8`, `8 votes`, `8 (61.5 %)`, `8 flats / 792‰`: a number, with what it counts and its share. */
const countedCell = new RegExp(
  String.raw`^(${wholeNumber})(?:\s\p{L}{2,15})?(?:\s?[/(–-]?\s?\d{1,4}(?:[.,]\d{1,4})?\s?[%‰]\)?)?$`,
  'u',
);

function countsUnder(head: readonly (CountKey | null)[], { cells }: Row): VoteCounts | null {
  if (cells.length !== head.length) return null;
  const counts = { ...noCounts };
  for (const [i, cell] of cells.entries()) {
    const [key, number] = [head[i], /^[-./]{1,3}$/u.test(cell) ? 0 : wholeNumberOf(countedCell.exec(cell)?.[1])];
    if (key && number === null) return null;
    if (key) counts[key] ??= number;
  }
  return counts.yes || counts.no ? counts : null;
}
