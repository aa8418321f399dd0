// Finds voters who are printed in columns. It goes by their places on the page, since the text runs along the rows.
//
//   Ayes (3)      Noes (1)
//   Holm          Lund
//   Ek, Berg
import type { Voter } from '#extractors/annotations/annotation.ts';
import { hull } from '#extractors/annotations/spans.ts';
import type { BallotOption } from '#extractors/languages/word-lists/vote-words.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import type { Line } from '#extractors/layout/model.ts';
import type { PreparedText } from '#extractors/outline/prepared-text.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { noCounts } from './counts.ts';
import { type Tally, tellsResult } from './labelled-lists.ts';
import { partsOf } from './list-entries.ts';
import { countedAs, optionsOf } from './options.ts';
import { votersIn } from './voters.ts';

/** In font sizes: by how much the baselines of one row may differ, and how far apart two rows may be. */
const rowTolerance = 0.5;
const maxRowPitch = 3.5;

interface Column {
  readonly head: Line;
  readonly option: BallotOption;
  readonly count: number | null;
  readonly voters: Voter[];
}

export function voterColumnsIn(span: Span, source: PreparedText): Tally[] {
  const lines = linesIn(source.layout, span);
  if (!lines.some((line) => columnUnder(line, source)?.option === 'no')) return [];
  const rows = rowsOf(lines);
  return rows.flatMap((row, i) => {
    const columns = row.flatMap((head) => columnUnder(head, source) ?? []);
    const options = new Set(columns.map(({ option }) => option));
    if (!options.has('yes') || !options.has('no') || options.size < columns.length) return [];
    const filled = fill(columns, row, rows.slice(i + 1), source);
    const counts = { ...noCounts };
    const ballots = columns.flatMap(({ option, count, voters }) => {
      const key = countedAs(option);
      if (key) counts[key] ??= count;
      return key === 'absent' ? [] : voters.map((voter) => ({ ...voter, option, isDoubtful: count !== voters.length }));
    });
    const table = hull([...row, ...filled].flatMap(({ words }) => words));
    return filled.length > 0 && ballots.length > 0
      ? { span: table, ballots: ballots.sort((a, b) => a.name.start - b.name.start), counts }
      : [];
  });
}

/** Groups lines by their baseline, from the top of each page. */
export function rowsOf(lines: readonly Line[]): Line[][] {
  const rows: Line[][] = [];
  for (const line of lines.toSorted((a, b) => a.page - b.page || a.baseline - b.baseline)) {
    const [first] = rows.at(-1) ?? [];
    if (first?.page === line.page && line.baseline - first.baseline <= rowTolerance * line.size)
      rows.at(-1)?.push(line);
    else rows.push([line]);
  }
  return rows;
}

/** "Ayes", "Noes (2):", "3 against", "Ayes: Holm, Ek," */
function columnUnder(head: Line, source: PreparedText): Column | null {
  const { folded, lexicon } = source;
  const { start, end } = hull(head.words);
  const [printed = '', label] =
    /^[\d ]{0,4}(\p{L}[\p{L} -]{0,30}?)(?:[\s\d():=–-]{0,10}$|[\s\d()]{0,6}:)/u.exec(folded.slice(start, end)) ?? [];
  const option = label ? optionsOf(lexicon).meaning(label) : null;
  const voters = option && namesOnly({ start: start + printed.length, end }, source);
  const count = /\d{1,4}/u.exec(printed);
  return option && voters ? { head, option, count: count && Number(count[0]), voters } : null;
}

/** Adds the names to their columns, down to the first row that holds anything else. Returns the lines that it has read. */
function fill(
  columns: readonly Column[],
  heads: readonly Line[],
  rows: readonly Line[][],
  source: PreparedText,
): Line[] {
  const read: Line[] = [];
  let pitch = Infinity;
  for (const row of rows) {
    const [above, [first]] = [read.at(-1) ?? heads[0], row];
    if (!above || !first || (above.page === first.page && first.baseline - above.baseline > maxRowPitch * first.size))
      break;
    const cells = row.map((line) => ({ column: columnOf(line, columns), names: namesOnly(hull(line.words), source) }));
    if (cells.some(({ column, names }) => !names || (!column && names.length > 0))) break;
    // A lone name that is set apart from the table is more likely a heading or a signature.
    const gap = above.page === first.page ? first.baseline - above.baseline : 0;
    if (
      (row.length === 1 && gap > pitch + rowTolerance * first.size) ||
      columns.every(({ count, voters }) => count === voters.length)
    )
      break;
    if (read.length === 0) pitch = gap || pitch;
    for (const { column, names } of cells) column?.voters.push(...(names ?? []));
    read.push(...row);
  }
  return read;
}

/** The only head that is above the line, or starts within a letter of its end. */
function columnOf({ box: [x, , width], size }: Line, columns: readonly Column[]): Column | undefined {
  const [column, another] = columns.filter(
    ({ head: { box } }) => box[0] < x + width + size && x < box[0] + box[2] + size,
  );
  return another ? undefined : column;
}

/** None for a count or "nil", and null if the line holds other words or a mark. */
function namesOnly(cell: Span, { layout: { text }, lexicon }: PreparedText): Voter[] | null {
  if (/^[\s\d.()–-]*$/u.test(sliceOf(text, cell))) return [];
  if (tellsResult(sliceOf(text, cell), lexicon) || text[cell.end - 1] === ':') return null;
  const voters = partsOf(text, cell, lexicon).flatMap((part) => votersIn(text, part, lexicon));
  return voters.every((voter): voter is Voter => voter !== null && voter.heads !== 'unknown') ? voters : null;
}
