// Reads a roll call from a table of marks, with the members as its rows or as its columns.
//
//   Member     Party   Yes   No                   Ek    Holm   Total
//   Ann Ek     S       X                 For      X              1
//   Bo Holm    M             X           Against         X       1
//   Total              1     1

import type { Voter } from '#extractors/annotations/annotation.ts';
import { spansIn } from '#extractors/annotations/spans.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import type { BallotOption } from '#extractors/languages/word-lists/vote-words.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { type Extent, headerFinder } from '#extractors/layout/tables/column-headers.ts';
import { boundsOf, cellsOf, rowsOf } from '#extractors/layout/tables/table-view.ts';
import type { Span } from '#extractors/text/span.ts';
import { noCounts, type VoteCounts } from './counts.ts';
import type { Tally } from './labelled-lists.ts';
import { countedAs, optionsOf } from './options.ts';
import { votersIn } from './voters.ts';

/** Minimum members of such a table: a cross below two sides may be an answer on a form. */
const fewestMembers = 3;

/** The last two are the ticks of Wingdings. */
const mark = /^[x×✓✗✘✔√☒☑•●\uF0FC\uF0FE]$/u;

interface Cell extends Span, Extent {
  /** Folded, on one line, without a final colon or full stop. */
  readonly words: string;
}

type CellRow = readonly Cell[];

interface Reader {
  optionOf(cell: Cell | undefined): BallotOption | null;
  voterOf(cell: Cell | undefined): Voter | undefined;
}

/** Given a span of the text, returns such tables in it as tallies. */
export function markedRollsIn(layout: Layout, folded: string, span: Span, lexicon: Lexicon): Tally[] {
  if (!layout.text.slice(span.start, span.end).includes('\t')) return [];
  const rows = cellRowsIn(layout, folded, span);
  const { meaning } = optionsOf(lexicon);
  const reader: Reader = {
    optionOf: (cell) => (cell ? meaning(cell.words) : null),
    voterOf(cell) {
      const voters = cell && !isMark(cell) ? votersIn(layout.text, cell, lexicon) : null;
      return voters?.length === 1 ? voters[0] : undefined;
    },
  };
  const tallies: Tally[] = [];
  for (const [i, header] of rows.entries()) {
    if (header.length < 2 || (header[0]?.start ?? 0) < (tallies.at(-1)?.span.end ?? 0)) continue;
    const below = rows.slice(i + 1);
    const tally = namesOptions(header, reader) ? byRows(header, below, reader) : byColumns(header, below, reader);
    if (tally && tally.ballots.length >= fewestMembers) tallies.push(tally);
  }
  return tallies;
}

/** Each line outside a table is a row with one cell, because layout ends a table before a last row that has no marks. */
function cellRowsIn({ blocks }: Layout, folded: string, span: Span): CellRow[] {
  const wordsOf = ({ start, end }: Span): string => folded.slice(start, end).replaceAll('\n', ' ');
  return rowsOf(spansIn(blocks, span))
    .flatMap((row) => (row[0]?.cell ? [cellsOf(row)] : (row[0]?.lines ?? []).map((line) => [boundsOf([line])])))
    .filter((row) => row.every(({ start, end }) => start >= span.start && end <= span.end))
    .map((row) => row.map((cell) => ({ ...cell, words: wordsOf(cell).replace(/[\s:.]{1,4}$/u, '') })));
}

function isMark({ words }: Cell): boolean {
  return mark.test(words);
}

function isNumber({ words }: Cell): boolean {
  return /^\d{1,4}$/u.test(words);
}

function namesOptions(row: CellRow, { optionOf }: Reader): boolean {
  const options = row.flatMap((cell) => optionOf(cell) ?? []);
  return options.length > 1 && options.includes('yes') && new Set(options).size === options.length;
}

function spanOf(header: CellRow, last: CellRow | undefined): Span {
  return { start: header[0]?.start ?? 0, end: (last ?? header).at(-1)?.end ?? 0 };
}

/** Members as rows. One without a mark did not vote. A header that is repeated with other widths continues the table. */
function byRows(header: CellRow, rows: readonly CellRow[], reader: Reader): Tally {
  const sides = header.filter((cell) => reader.optionOf(cell) !== null);
  const marksIn = (row: CellRow): Cell[] => row.slice(1).filter(isMark);
  const nameIn = (row: CellRow): Cell | undefined => row.find((cell) => !isNumber(cell));
  const stop = rows.findIndex(
    (row) =>
      namesOptions(row, reader) ||
      row.slice(1).filter(isNumber).length > 1 ||
      !reader.voterOf(nameIn(row)) ||
      marksIn(row).length > 1,
  );
  const members = stop < 0 ? rows : rows.slice(0, stop);
  // A mark below an unknown header is not one for the nearest side.
  const columns = header.slice(header.findIndex((cell) => sides.includes(cell)));
  const sideOf = headerFinder(columns, members.flatMap(marksIn));
  const ballots = members.flatMap((row) => {
    const [voter, [marked]] = [reader.voterOf(nameIn(row)), marksIn(row)];
    const option = reader.optionOf(marked && sideOf(marked));
    return voter && option ? [{ ...voter, option }] : [];
  });
  const [next = [], ...rest] = rows.slice(members.length);
  const isRepeated = next.map(({ words }) => words).join() === header.map(({ words }) => words).join();
  const isListed = (row: CellRow | undefined) => members.some((own) => nameIn(own)?.words === nameIn(row ?? [])?.words);
  if (isRepeated && members.length > 0 && !isListed(rest[0])) {
    const more = byRows(next, rest, reader);
    return {
      ...more,
      span: { start: header[0]?.start ?? 0, end: more.span.end },
      ballots: [...ballots, ...more.ballots],
    };
  }
  const [label, ...totals] = next;
  const hasTotals = label && /^\p{L}/u.test(label.words) && totals.length > 1 && totals.every(isNumber);
  const last = hasTotals ? next : members.findLast((row) => marksIn(row).length > 0);
  const counted = totals.map(
    (cell, i) => [reader.optionOf(totals.length === sides.length ? sides[i] : sideOf(cell)), cell] as const,
  );
  return { span: spanOf(header, last), ballots, counts: hasTotals ? countsOf(counted) : noCounts };
}

/** Members as columns, above one row of marks for each option or one row that spells out each vote. */
function byColumns(header: CellRow, rows: readonly CellRow[], reader: Reader): Tally | null {
  if (header.length < fewestMembers) return null;
  const [first = [], second = []] = rows;
  const spelledIn = (row: CellRow): Cell[] => row.filter((cell) => reader.optionOf(cell) !== null);
  const isSpelled = spelledIn(first).length >= fewestMembers;
  // With several such rows, each is a vote on another motion.
  if (isSpelled && spelledIn(second).length >= fewestMembers) return null;
  const stop = rows.findIndex(
    ([label, ...cells]) =>
      reader.optionOf(label) === null ||
      !cells.every((cell) => isMark(cell) || isNumber(cell) || /^[-–☐]$/u.test(cell.words)),
  );
  const table = isSpelled ? [first] : rows.slice(0, stop < 0 ? rows.length : stop);
  const marked = isSpelled
    ? spelledIn(first).map((cell) => ({ cell, option: reader.optionOf(cell) }))
    : table.flatMap(([label, ...cells]) =>
        cells.filter(isMark).map((cell) => ({ cell, option: reader.optionOf(label) })),
      );
  const isCorner = (cell: Cell): boolean => !isSpelled && table.some(([label]) => label && cell.from < label.to);
  const memberOf = headerFinder(
    header.filter((cell) => !isCorner(cell)),
    marked.map(({ cell }) => cell),
  );
  const byMember = Map.groupBy(marked, ({ cell }) => memberOf(cell));
  const ballots = header.flatMap((cell) => {
    const [own, other] = byMember.get(cell) ?? [];
    const voter = own && !other && reader.optionOf(cell) === null ? reader.voterOf(cell) : undefined;
    return voter && own?.option ? [{ ...voter, option: own.option }] : [];
  });
  const totals = table.flatMap((row) => {
    const [total, other] = isSpelled ? [] : row.filter(isNumber);
    return total && !other ? [[reader.optionOf(row[0]), total] as const] : [];
  });
  return { span: spanOf(header, table.at(-1)), ballots, counts: countsOf(totals) };
}

function countsOf(totals: readonly (readonly [BallotOption | null, Cell])[]): VoteCounts {
  const counts = { ...noCounts };
  for (const [option, { words }] of totals) {
    const key = option && countedAs(option);
    if (key) counts[key] ??= Number(words);
  }
  return counts;
}
