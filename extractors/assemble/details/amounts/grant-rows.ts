// Reads a table of grants: one sum for each row, from the column that is decided.
//
//   Applicant     Applied for   Recommended
//   Rowing Club   £900          £750
//   └─ payee ─┘                 ^^^^
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { figuresIn, type Money, moneyIn } from '#extractors/parse/amounts/amounts.ts';
import { listMatcher } from '#extractors/text/phrases/matcher.ts';
import { placedIn, type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import { payeeWords } from '../payees/words.ts';
import { type ItemScope, paragraphsOf } from '../place.ts';
import { detailWords, hasCue } from '../words.ts';

export interface GrantRow {
  readonly line: Span;
  /** Where its table starts. */
  readonly list: number;
  /** Undefined if the row grants nothing, or is the total. */
  readonly sum: Money | undefined;
  readonly payee: Span | undefined;
}

/** Lines without the table's cells, such as the rest of a wrapped one, that may stand between two rows. */
const maxSkipped = 2;

export const grantWords = perLexicon(({ language: { sums } }) => ({
  asked: listMatcher(sums.grantTables?.asked ?? []),
  recommended: listMatcher(sums.grantTables?.recommended ?? []),
  granted: listMatcher(sums.grantTables?.granted ?? []),
  earlier: listMatcher(sums.grantTables?.earlier ?? []),
  sharing: listMatcher(sums.grantTables?.sharing ?? []),
}));

function cellsOf(line: Span, text: string): Span[] {
  return Array.from(text.slice(line.start, line.end).matchAll(/[^\t]{1,400}/gu), ({ 0: cell, index }) =>
    trimmed(text, { start: line.start + index, end: line.start + index + cell.length }),
  );
}

interface Columns {
  readonly count: number;
  readonly payee: number;
  readonly decided: number;
}

/** A column of what was granted may be last year's, so it must follow the application and name no other year. */
function columnsIn(cells: readonly Span[], { segmented: { folded, lexicon } }: ItemScope): Columns | undefined {
  if (cells.length < 2 || cells.some((cell) => /^\P{L}/u.test(sliceOf(folded, cell)))) return undefined;
  const words = grantWords(lexicon);
  const has = (list: keyof typeof words) => (cell: Span) => hasCue(words[list], folded, cell);
  const yearOf = (cell?: Span): string | undefined => cell && /\d{4}/u.exec(sliceOf(folded, cell))?.[0];
  const asked = cells.findLastIndex(has('asked'));
  const isGranted = (cell: Span): boolean =>
    has('granted')(cell) && asked >= 0 && [undefined, yearOf(cells[asked])].includes(yearOf(cell));
  const decided = cells.findLastIndex((cell) => (has('recommended')(cell) || isGranted(cell)) && !has('earlier')(cell));
  const payee = cells.findIndex((cell) => hasCue(payeeWords(lexicon).columns, folded, cell));
  const hasUnit = cells.some((cell) => /1[ .,]?000|%/u.test(sliceOf(folded, cell)));
  const isTable = decided > Math.max(asked, payee) && (asked >= 0 || payee >= 0) && !hasUnit;
  return isTable ? { count: cells.length, payee, decided } : undefined;
}

/** A row that lacks a cell grants nothing, since nothing shows which of its sums is missing. */
export function grantRowsIn(span: Span, scope: ItemScope): GrantRow[] {
  const { layout, folded, lexicon } = scope.segmented;
  const rows: GrantRow[] = [];
  let table: (Columns & { list: number }) | undefined;
  let skipped = 0;
  for (const line of layout.text.slice(span.start, span.end).includes('\t') ? paragraphsOf(scope, span) : []) {
    const cells = cellsOf(line, layout.text);
    const head = columnsIn(cells, scope);
    const isRow = !head && cells.length > 1 && /\d/u.test(sliceOf(folded, line));
    skipped = head || isRow ? 0 : skipped + 1;
    if (head) table = { ...head, list: table?.count === head.count ? table.list : line.start };
    else if (skipped > maxSkipped || (!isRow && cells.length > 2)) table = undefined;
    if (!table || !isRow) continue;
    const [payee, cell] = [cells[table.payee], cells[table.decided]];
    const isTotal = hasCue(detailWords(lexicon).totals, folded, cells[0] ?? line);
    const sum = cell && cells.length === table.count && !isTotal ? sumFilling(cell, scope) : undefined;
    rows.push({ line, list: table.list, sum, payee });
  }
  return rows;
}

function sumFilling(cell: Span, { segmented: { layout, lexicon } }: ItemScope): Money | undefined {
  const text = layout.text.slice(cell.start, cell.end);
  const [sum, other] = /\p{L}|\p{Sc}/u.test(text) ? moneyIn(text, lexicon) : figuresIn(text, lexicon);
  return sum && !other && sum.value > 0 && !text.includes('%') ? { ...sum, ...placedIn(sum, cell) } : undefined;
}
