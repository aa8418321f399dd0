// Reads vote counts from columns beside the text, with the vertical position of each row.
//
//   No.  present  for  against   Decision
//   14                           New roof for the school
//           10      8     2      Resolved:
//                                The roof is renewed.

import type { Lexicon } from '#extractors/languages/lexicon.ts';
import type { BallotOption } from '#extractors/languages/word-lists/vote-words.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import { type Layout, type Line, right } from '#extractors/layout/model.ts';
import { fold } from '#extractors/text/folding.ts';
import type { Span } from '#extractors/text/span.ts';
import { noCounts, type VoteCounts } from './counts.ts';
import { countedAs, optionsOf } from './options.ts';
import { rowsOf } from './voter-columns.ts';

const t = {
  /** Words of the longest line that may be a head or a number: cells of narrow columns. */
  cellWords: 4,
  /** Minimum rows counted in such columns. */
  fewestRows: 2,
  /** Points between the baselines of cells of one row. */
  sameRowPt: 4,
  /** Points between the middles of a head and a number below it: half a narrow column. */
  belowHeadPt: 16,
  /** Points above the column headers that may hold more headers of the same table: two lines. */
  headPt: 30,
  /** Points above a decision that may hold its label and the counts beside it: two lines. */
  labelPt: 32,
} as const;

export interface ColumnVote {
  readonly page: number;
  readonly baseline: number;
  readonly counts: VoteCounts;
  readonly spans: readonly Span[];
}

export interface VoteColumns {
  readonly votes: readonly ColumnVote[];
  /** Heads and numbers of the columns: no text of a decision. */
  readonly spans: readonly Span[];
}

/** The heads of the columns on one page. */
interface Heads {
  readonly page: number;
  readonly baseline: number;
  readonly sides: readonly { readonly option: BallotOption; readonly middle: number }[];
}

/** Given a document, returns the votes counted beside its text; none if each row has its own heads: tables below decisions. */
export function voteColumnsIn(layout: Layout, lexicon: Lexicon): VoteColumns {
  const short = layout.lines.filter(({ words }) => words.length <= t.cellWords);
  const heads = headsIn(short, lexicon);
  if (heads.length === 0) return { votes: [], spans: [] };
  const numbers = short.filter(({ words }) => words.every(({ word }) => /^\d{1,4}$/u.test(word.text)));
  const votes = rowsOf(numbers).flatMap((row) => voteIn(row, heads) ?? []);
  if (votes.length < t.fewestRows || votes.length <= heads.length) return { votes: [], spans: [] };
  const printed = layout.lines.filter((line) => isHead(line, heads)).flatMap(spanOf);
  return { votes, spans: [...printed, ...votes.flatMap(({ spans }) => spans)] };
}

/** Given the text of a decision, returns the vote counted beside it or beside its label: the nearest to its first line. */
export function voteBeside({ votes }: VoteColumns, layout: Layout, texts: readonly Span[]): ColumnVote | null {
  const lines = texts.flatMap((text) => linesIn(layout, text));
  const [first] = lines;
  if (!first) return null;
  const last = lines.findLast(({ page }) => page === first.page) ?? first;
  const near = votes.filter(
    ({ page, baseline }) =>
      page === first.page && baseline > first.baseline - t.labelPt && baseline < last.baseline + t.sameRowPt,
  );
  const distance = ({ baseline }: ColumnVote) => Math.abs(baseline - first.baseline);
  return near.toSorted((a, b) => distance(a) - distance(b))[0] ?? null;
}

/** Rows that name a side for and one against, in printed order. */
function headsIn(lines: readonly Line[], lexicon: Lexicon): Heads[] {
  const { meaning } = optionsOf(lexicon);
  const optionOf = (printed: string) => meaning(fold(printed).replace(/[.:]$/u, ''));
  const cells = lines.flatMap((line) => {
    const whole = optionOf(line.text);
    if (whole !== null) return [{ line, option: whole, middle: middleOf(line.box) }];
    return line.words.flatMap(({ word }) => {
      const option = line.words.length > 1 ? optionOf(word.text) : null;
      return option === null ? [] : [{ line, option, middle: middleOf(word.box) }];
    });
  });
  return cells.flatMap(({ line: { page, baseline }, option }) => {
    if (option !== 'yes') return [];
    const sides = cells.filter(({ line }) => line.page === page && Math.abs(line.baseline - baseline) < t.sameRowPt);
    return sides.some((side) => side.option === 'no') ? [{ page, baseline, sides }] : [];
  });
}

/** Assigns numbers to the nearest headers above them. Requires counts for and against. */
function voteIn(row: readonly Line[], heads: readonly Heads[]): ColumnVote | null {
  const [first] = row;
  const above = heads.findLast((head) => first && isAbove(head, first));
  if (!first || !above) return null;
  const counts = { ...noCounts };
  const words = row.flatMap((line) => line.words);
  for (const { option, middle } of above.sides) {
    const key = countedAs(option);
    const number = words.find(({ word }) => Math.abs(middleOf(word.box) - middle) < t.belowHeadPt);
    if (key !== null && number) counts[key] ??= Number(number.word.text);
  }
  if (counts.yes === null || counts.no === null) return null;
  return { page: first.page, baseline: first.baseline, counts, spans: row.flatMap(spanOf) };
}

function isAbove(head: Heads, line: Line): boolean {
  return head.page < line.page || (head.page === line.page && head.baseline < line.baseline);
}

/** The header row and the lines just above it: "No. | Vote | Talk and decision". */
function isHead({ page, baseline }: Line, heads: readonly Heads[]): boolean {
  return heads.some((head) => {
    const above = head.baseline - baseline;
    return head.page === page && above > -t.sameRowPt && above < t.headPt;
  });
}

function spanOf({ words }: Line): Span[] {
  const [first, last] = [words[0], words.at(-1)];
  return first && last ? [{ start: first.start, end: last.end }] : [];
}

function middleOf(box: Line['box']): number {
  return (box[0] + right(box)) / 2;
}
