// The warnings that a paper keeps in the catalogue.
import { expect, it } from 'vitest';
import type { Issue, IssueCode } from '#schemas/codes.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { catalogueOf, rowsOf } from './archive.ts';
import { inventedRecord } from './invented.ts';

const warning = (code: IssueCode, path: string): Issue => ({
  code,
  severity: 'warning',
  path,
  message: 'A warning.',
  evidence: [],
});
const notMinutes = warning('NOT_MINUTES', '/documentKind');

async function listed(characters: number, ...issues: Issue[]): Promise<unknown[]> {
  const plain = inventedRecord({ name: 'paper' });
  const extraction = { ...plain.extraction, coverage: { ...plain.extraction.coverage, characters } };
  const record: MinutesRecord = { ...plain, documentKind: 'other', extraction, issues };
  const rows = rowsOf(await catalogueOf(record), 'SELECT position, code FROM issues ORDER BY position');
  return rows.map(({ position, code }) => `${position} ${code}`);
}

it('keeps the position that a warning has in the record', async () => {
  expect(await listed(3_000, notMinutes, warning('PERSONAL_NUMBER', '/items/0'))).toEqual(['2 PERSONAL_NUMBER']);
});

it.each([
  ['TEXT_LAYER_SUSPECT', '/extraction/pages/0/garbled'],
  ['LANGUAGE_UNSUPPORTED', '/language'],
] as const)('keeps all warnings of a document with %s, which may be minutes', async (code, path) => {
  expect(await listed(3_000, warning(code, path), notMinutes)).toEqual([`1 ${code}`, '2 NOT_MINUTES']);
});

it('does not warn of the language of a few labels', async () => {
  expect(await listed(80, warning('LANGUAGE_UNSUPPORTED', '/language'), notMinutes)).toEqual([]);
});
