// Writes a list of decisions as CSV.
import type { ListedDecision } from '#catalogue/decisions/schema.ts';
import { byteOrderMark, type Cell, csvLineFor } from '../csv/csv.ts';
import { columnsWith, type DecisionColumn } from './columns.ts';

const cellsOf = (decision: ListedDecision, columns: readonly DecisionColumn[]): Cell[] =>
  columns.map(({ value }) => value(decision)).map((value) => (typeof value === 'boolean' ? Number(value) : value));

/** With a locale, even an unknown one, the file is meant for a spreadsheet. */
export async function* decisionsCsv(
  portions: AsyncIterable<readonly ListedDecision[]>,
  locale?: string,
  warning?: string,
): AsyncIterable<string> {
  const columns = columnsWith(warning);
  const csvLine = csvLineFor(locale ?? '');
  yield (locale === undefined ? '' : byteOrderMark) + csvLine(columns.map(({ name }) => name));
  for await (const decisions of portions)
    yield decisions.map((decision) => csvLine(cellsOf(decision, columns))).join('');
}
