import { expect, it } from 'vitest';
import { columnRoles } from '../../../extractors/segment/tables/column-roles.ts';
import { englishText, segmentedText } from '../segmented-text.ts';

const row = (...cells: readonly string[]) =>
  cells
    .map((cell) => cell.padEnd(40))
    .join('')
    .trimEnd();

/** Roles of the cells in the last column of two pages, each with the head of the table. */
function lastColumn(head: string, ...pages: readonly (readonly string[])[]) {
  const { layout, folded, lexicon } = segmentedText(
    ...pages.map((cells, page) => [
      ...englishText.slice(page),
      '',
      `!${row('Subject', 'Minute', head)}`,
      '',
      ...cells.flatMap((cell, i) => [row(`The harbour ${i}`, 'The wall was built in May.', cell), '']),
    ]),
  );
  return Array.from(columnRoles(layout, folded, lexicon))
    .filter(([{ cell }, role]) => cell?.column === 2 && role !== null)
    .map(([{ start, end }, role]) => `${layout.text.slice(start, end)}: ${role}`);
}

it('Names below "Action" say who is to act', () => {
  expect(lastColumn('Action', ['Clerk', 'All members'])).toEqual(['Clerk: next-steps', 'All members: next-steps']);
});

it('Initials on the first page tell it for the same head on the next', () => {
  expect(lastColumn('Action', ['JL', 'Clerk', 'NS'], ['Clerk'])).toContain('Clerk: next-steps');
  expect(lastColumn('Action', ['JL', 'Clerk', 'NS'], ['Clerk'])).not.toContain('Clerk: decision');
});

it('Verdicts below it are decisions', () => {
  expect(lastColumn('Action', ['Approved', 'No objection'])).toEqual(['Approved: decision', 'No objection: decision']);
});
