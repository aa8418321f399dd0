// Reads a table of grants: one sum for each row, from the column that is decided.
//
//   Applicant     Applied for   Recommended
//   Rowing Club   £900          £750
//   └─ payee ─┘                 ^^^^
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { figuresIn, type Money, moneyIn } from '#extractors/parse/amounts/amounts.ts';
import { listMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { placedIn, type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import { payeeWords } from '../payees/words.ts';
import { type ItemScope, paragraphsOf } from '../place.ts';
import { detailWords, hasCue } from '../words.ts';
import { partsOf } from './arithmetic.ts';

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
/** A table of figures without a currency that are all smaller may give hours, or thousands. */
const minBare = 1000;

export const grantWords = perLexicon(({ language: { sums } }) => ({
  asked: listMatcher(sums.grantTables?.asked ?? []),
  recommended: listMatcher(sums.grantTables?.recommended ?? []),
  granted: listMatcher(sums.grantTables?.granted ?? []),
  earlier: listMatcher(sums.grantTables?.earlier ?? []),
  others: listMatcher(sums.grantTables?.others ?? []),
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
  const { columns } = payeeWords(lexicon);
  const named = cells.filter((cell) => hasCue(columns, folded, cell));
  const head = named.length > 1 ? named.find((cell) => wholeIn(columns, sliceOf(folded, cell))) : named[0];
  const payee = head ? cells.indexOf(head) : -1;
  const isOther = cells.some((cell) => has('others')(cell) || sliceOf(folded, cell).includes('%'));
  const isTable = decided > Math.max(asked, payee) && (asked >= 0 || payee >= 0) && !isOther;
  return isTable ? { count: cells.length, payee, decided } : undefined;
}

/** "Sums in 1,000 kr.", "Requested (£ million)" */
function namesUnit(span: Span, { segmented: { layout, lexicon } }: ItemScope): boolean {
  const text = sliceOf(layout.text, span);
  const asSums = text.replaceAll(/\d/gu, '').replaceAll(/(?<!\.) (?=\p{L})|\(/gu, ' 1 ');
  const hasMagnitude =
    !/\d/u.test(text.replaceAll(/20\d\d/gu, '')) && moneyIn(asSums, lexicon).some(({ value }) => value > 1);
  return hasMagnitude || /(?<![\d.,])1[ .,]?000(?![\d.,]\d)/u.test(text);
}

/** A row that lacks a cell grants nothing, since nothing shows which of its sums is missing. */
export function grantRowsIn(span: Span, scope: ItemScope): GrantRow[] {
  const { layout, folded, lexicon } = scope.segmented;
  const lines = layout.text.slice(span.start, span.end).includes('\t') ? paragraphsOf(scope, span) : [];
  const isRowAt = (at: number): boolean =>
    /\t.{0,400}\d/u.test(layout.text.slice(lines[at]?.start ?? 0, lines[at]?.end ?? 0));
  const rows: GrantRow[] = [];
  let table: (Columns & { list: number }) | undefined;
  let skipped = 0;
  for (const [i, line] of lines.entries()) {
    const cells = cellsOf(line, layout.text);
    const head = columnsIn(cells, scope);
    const isRow = !head && isRowAt(i);
    skipped = head || isRow ? 0 : skipped + 1;
    if (head) {
      const above = lines[i - 1] ?? line;
      const isEarlier = above !== line && hasCue(grantWords(lexicon).earlier, folded, above);
      const list = table?.count === head.count && isRowAt(i - 1) ? table.list : line.start;
      const isUnclear = namesUnit(line, scope) || (!isRowAt(i - 1) && namesUnit(above, scope));
      table = isEarlier || isUnclear ? undefined : { ...head, list };
    } else if (skipped > maxSkipped || (!isRow && cells.length > 2)) table = undefined;
    if (!table || !isRow) continue;
    const [name, cell] = [cells[table.payee], cells[table.decided]];
    const isTotal = hasCue(detailWords(lexicon).totals, folded, cells[0] ?? line);
    const sum = cell && cells.length === table.count && !isTotal ? sumFilling(cell, scope) : undefined;
    // The name may go on in the next line.
    const last = name ? (sliceOf(folded, name).split(' ').at(-1) ?? '') : '';
    const isCut =
      last.endsWith('-') || payeeWords(lexicon).functionWords.has(last) || (!isRowAt(i + 1) && isRowAt(i + 2));
    rows.push({ line, list: table.list, sum, payee: isCut ? undefined : name });
  }
  return [...Map.groupBy(rows, ({ list }) => list).values()].flatMap((own) => asGrants(own, folded));
}

/** A last row of one word that adds up the others is their total. */
function asGrants(rows: readonly GrantRow[], folded: string): GrantRow[] {
  const sums = rows.flatMap(({ sum }) => sum ?? []);
  if (sums.every(({ value, verbatim }) => value < minBare && !/[\p{L}\p{Sc}]/u.test(verbatim))) return [];
  const isTotal = ({ sum, line }: GrantRow): boolean =>
    sums.length > 2 &&
    sum === sums.at(-1) &&
    partsOf(sum?.value ?? 0, sums.slice(0, -1)) === sums.length - 1 &&
    /^\p{L}{1,20}:? \d/u.test(sliceOf(folded, line));
  return rows.map((row) => (isTotal(row) ? { ...row, sum: undefined } : row));
}

function sumFilling(cell: Span, { segmented: { layout, lexicon } }: ItemScope): Money | undefined {
  const text = layout.text.slice(cell.start, cell.end);
  const [sum, other] = /\p{L}|\p{Sc}/u.test(text) ? moneyIn(text, lexicon) : figuresIn(text, lexicon);
  return sum && !other && sum.value > 0 && !text.includes('%') ? { ...sum, ...placedIn(sum, cell) } : undefined;
}
