// Writes a list of decisions as CSV.
import type { ListedDecision } from '../../catalogue/decisions/schema.ts';
import { byteOrderMark, type Cell, csvLineFor } from '../csv/csv.ts';
import { decisionColumns } from './columns.ts';

const cellsOf = (decision: ListedDecision): Cell[] =>
  decisionColumns
    .map(({ value }) => value(decision))
    .map((value) => (typeof value === 'boolean' ? Number(value) : value));

/** With a locale, even an unknown one, the file is meant for a spreadsheet. */
export async function* decisionsCsv(
  portions: AsyncIterable<readonly ListedDecision[]>,
  locale?: string,
): AsyncIterable<string> {
  const csvLine = csvLineFor(locale ?? '');
  yield (locale === undefined ? '' : byteOrderMark) + csvLine(decisionColumns.map(({ name }) => name));
  for await (const decisions of portions) yield decisions.map((decision) => csvLine(cellsOf(decision))).join('');
}
