// Finds the table rows that carry business: a title beside a file reference, or a verdict in the last cell.
//
//   4.   ORD. 2031-14   To close the lane behind the dairy
//
//   Harbour Scouts   A new roof   £900   Approved.
import type { Region } from '#extractors/annotations/regions.ts';
import { hull, overlapIndex, spansIn } from '#extractors/annotations/spans.ts';
import type { Cell } from '#extractors/layout/tables/table-view.ts';
import { isWorded } from '#extractors/outline/headings/heading.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { labelRole } from '#extractors/outline/sections/labels.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { accepted, type Tagging } from '#extractors/tagger/decode/choice.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { isReference, type Row, rowRegions, rowsIn } from './rows.ts';

export interface TitleRow extends Row {
  readonly title: Cell;
}

interface VerdictRow extends Row {
  readonly verdict: Cell;
}

/** The span includes its header. */
interface VerdictTable extends Span {
  readonly header: Row | undefined;
  readonly rows: readonly VerdictRow[];
  /** The rows whose last cell states an outcome. */
  readonly stated: readonly VerdictRow[];
}

/** Characters of a verdict with its reasons, and in front of the words of its outcome. */
const maxVerdictLength = 200;
const maxLeadLength = 20;
/** The network must give this probability to a decision in the column: tables also report what others have decided. */
const minTouched = { labelled: 0.2, unlabelled: 0.5 } as const;

export function tableRegions(tagging: Tagging): Region[] {
  return rowRegions(
    'table',
    verdictTables(tagging).flatMap(({ rows }) => rows.filter(({ entry }) => !entry)),
    tagging,
  );
}

/** The rows of a list count if half of them have a heading or a decision, which a list of invoices has not. */
export function titleRows(tagging: Tagging): TitleRow[] {
  const { segmented } = tagging.rules;
  const textOf = (span: Span): string => sliceOf(segmented.layout.text, span);
  const [headings, decisions] = [accepted(tagging, 'heading'), accepted(tagging, 'decision')];
  const rows = rowsIn(segmented).flatMap((row) => {
    const [reference, title] = row.cells;
    const opens = row.entry || (row.cells.length === 2 && spansIn(headings, row).length > 0);
    const isFiled = opens && reference && title && isReference(textOf(reference));
    return isFiled && isWorded(textOf(title)) ? { ...row, title } : [];
  });
  const isBusiness = (row: Row, i: number): boolean => {
    const end = Math.min(
      rows[i + 1]?.start ?? Infinity,
      headings.find(({ start }) => start >= row.end)?.start ?? Infinity,
    );
    return spansIn(headings, row).length > 0 || spansIn(decisions, { start: row.start, end }).length > 0;
  };
  const business = new Set(rows.filter(isBusiness));
  return [...Map.groupBy(rows, ({ entry }) => entry?.list).values()]
    .filter((list) => 2 * list.filter((row) => business.has(row)).length >= list.length)
    .flat();
}

/** The tables in which this meeting gives its verdicts. */
export function verdictTables(tagging: Tagging): VerdictTable[] {
  const candidatesAt = overlapIndex(tagging.candidates.filter(({ role }) => role === 'decision'));
  return outcomeTables(tagging.rules.segmented).filter(({ header, stated }) => {
    const least = header ? minTouched.labelled : minTouched.unlabelled;
    return stated.some(({ verdict }) => candidatesAt(verdict).some(({ touched }) => touched >= least));
  });
}

/** The tables with a column of outcomes, whoever decided them. */
export const outcomeTables = memoised((segmented: Segmented): VerdictTable[] => {
  const roleOf = ({ verdict }: VerdictRow) => labelRole(sliceOf(segmented.folded, verdict), segmented.lexicon);
  const statesOutcome = ({ verdict }: VerdictRow): boolean =>
    (outcomeIn(segmented, [verdict])?.span.start ?? Infinity) - verdict.start <= maxLeadLength;
  // A file number is a cell, although it looks like the number of a list entry.
  const opensWithReference = ({ entry, start }: Row): boolean =>
    entry !== undefined && isReference(sliceOf(segmented.layout.text, { start, end: start + entry.mark.end }).trim());
  return alignedRuns(rowsIn(segmented)).flatMap((table) => {
    const header = table.slice(0, 2).find((row) => roleOf(row) && !statesOutcome(row));
    const body = table.filter((row) => row.start > (header?.start ?? -1) && (!roleOf(row) || statesOutcome(row)));
    const short = body.filter(({ verdict }) => verdict.end - verdict.start <= maxVerdictLength);
    const stated = short.filter(statesOutcome);
    const isColumn = header
      ? roleOf(header) === 'decision' && short.length === body.length
      : stated.filter((row) => row.cells.length + Number(opensWithReference(row)) > 2).length >
        Math.max(1, body.length / 2);
    return isColumn && stated.length > 0 ? { ...hull(table), header, stated, rows: header ? body : stated } : [];
  });
});

/** Consecutive rows whose last cells are in one column. Layout may have divided the table, as at a page break. */
function alignedRuns(rows: readonly Row[]): VerdictRow[][] {
  const tables: VerdictRow[][] = [[]];
  for (const row of rows) {
    const [verdict, above] = [row.cells.at(-1), tables.at(-1)?.at(-1)?.verdict];
    if (above && !verdict?.blocks[0]?.cell) tables.push([]);
    if (!verdict || row.cells.length < 2) continue;
    const other = above ?? verdict;
    if (verdict.from < other.to && other.from < verdict.to) tables.at(-1)?.push({ ...row, verdict });
    else if (verdict.from > other.from || verdict.blocks[0]?.cell?.table !== above?.blocks[0]?.cell?.table)
      tables.push([{ ...row, verdict }]);
  }
  return tables.filter(({ length }) => length > 1);
}
