// Tables and workbooks count each meeting once.
import { parse } from 'csv-parse/sync';
import readExcelFile from 'read-excel-file/node';
import { afterAll, expect, it } from 'vitest';
import type { MinutesRecord } from '#schemas/record.ts';
import { decision, inventedRecord, item, keep, person, storeOf } from '../catalogue/invented.ts';
import { withBoundary } from '../protected.ts';
import { parquetRows } from './duck.ts';
import { exported, newCatalogue, removeFolders } from './exporting.ts';

afterAll(removeFolders);

const minutes = (approvalStatus: MinutesRecord['approvalStatus']) =>
  inventedRecord({
    ...{ name: approvalStatus, language: 'en', organization: 'Wrenfield', body: 'Town Council', date: '2024-03-12' },
    attendance: [person(1, 'Ada Thorne', { role: 'member', status: 'present' })],
    items: ['Reading room', 'Dog policy'].map((title, at) =>
      item(at + 1, title, { decisions: [decision(at + 1, `The ${title} was approved.`, { outcome: 'adopted' })] }),
    ),
    more: { approvalStatus },
  });
const [draft, approved] = [minutes('draft'), minutes('approved')];
const idsIn = (csv: string): string[] => parse<{ id: string }>(csv, { columns: true }).map(({ id }) => id);

it('leaves a draft out of CSV, Parquet and Excel, and says so', async () => {
  const store = await storeOf(draft, approved);
  const csv = await exported(store, 'csv');
  expect(idsIn(csv.text('decisions.csv'))).toEqual([`${approved.id}.i1.d1`, `${approved.id}.i2.d1`]);
  expect(idsIn(csv.text('meetings.csv'))).toEqual([approved.id]);
  expect(idsIn(csv.text('people.csv'))).toHaveLength(1);
  const parquet = await exported(store, 'parquet');
  expect(await parquetRows(`${parquet.folder}/decisions.parquet`)).toHaveLength(2);
  const workbook = await exported(store, 'xlsx');
  const sheets = await readExcelFile(`${workbook.folder}/minutebook.xlsx`);
  expect(sheets.find(({ sheet }) => sheet === 'Decisions')?.data).toHaveLength(3);
  for (const { summary } of [csv, parquet, workbook])
    expect(summary).toMatchObject({ documents: 1, items: 2, superseded: 1 });
});

it('has the draft on request', async () => {
  const store = await storeOf(draft, approved);
  const { text } = await exported(store, 'csv', {}, newCatalogue(), withBoundary(store).protect, { allVersions: true });
  expect(idsIn(text('decisions.csv'))).toHaveLength(4);
});

it('tells the reader of an earlier export to remove the draft', async () => {
  const store = await storeOf(draft);
  const { cursor } = (await exported(store, 'csv')).summary;
  await keep(store, approved);
  const { text } = await exported(store, 'csv', { since: cursor });
  expect(idsIn(text('meetings.csv'))).toEqual([approved.id]);
  expect(JSON.parse(text('removed.ndjson'))).toEqual({ document: draft.id, items: ['i1', 'i2'], whole: true });
});
