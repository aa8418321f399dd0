// A comparison of organizations as the rows of a spreadsheet.
import { type Comparison, outcomesIn } from '#catalogue/browse/comparison-schema.ts';
import type { Cell } from './csv.ts';

const ends = ['first', 'latest'] as const;
const hitColumns = ['date', 'title', 'body', 'file', 'page', 'item'] as const;

/** The first row has the names of the columns. */
export function comparisonRows(comparison: Comparison): Cell[][] {
  const outcomes = outcomesIn(comparison);
  const head = ['organization', 'meetings', 'from', 'to', 'missing_meetings', 'hits', ...outcomes, 'uncertain'];
  return [
    [...head, ...ends.flatMap((end) => hitColumns.map((column) => `${end}_${column}`))],
    ...comparison.organizations.map((row) => [
      ...[row.organization, row.meetings, row.from, row.to],
      // The empty cell does not claim that none is missing.
      comparison.missingMeetings?.filter(({ organization = null }) => organization === row.organization).length || null,
      ...[row.hits, ...outcomes.map((outcome) => row.outcomes[outcome] ?? 0), row.uncertain],
      ...ends.flatMap((end) => hitColumns.map((column) => row[end]?.[column] ?? null)),
    ]),
  ];
}
