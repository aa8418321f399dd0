// Formats the scores of several systems as a Markdown table.
import { f1, type Group, overall, overallGroups, type Tallies } from '#evaluation/tally.ts';

const columns: readonly Group[] = [...overallGroups, 'decisions.found', 'decisions.found.outcome', 'attendance.role'];

export const points = (share: number | null): string => (share === null ? '–' : (100 * share).toFixed(1));

export function markdownTable(head: readonly string[], rows: readonly (readonly (string | number)[])[]): string {
  return [head, head.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |`).join('\n');
}

export function scoreTable(rows: ReadonlyMap<string, Tallies>): string {
  return markdownTable(
    ['F1', 'overall', ...columns],
    Array.from(rows, ([name, tallies]) => [
      name,
      points(overall(tallies)),
      ...columns.map((group) => points(f1(tallies[group]))),
    ]),
  );
}
