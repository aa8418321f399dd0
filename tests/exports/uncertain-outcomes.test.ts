// Exports mark an outcome that may be misread.
import path from 'node:path';
import readExcelFile from 'read-excel-file/node';
import { afterAll, expect, it } from 'vitest';
import { amountTable } from '#catalogue/browse/spending.ts';
import { openForReading } from '#catalogue/database.ts';
import { indexDefinition } from '#exports/opensearch/index-template.ts';
import { searchDocument } from '#exports/search/item-document.ts';
import { catalogueOf } from '../catalogue/archive.ts';
import { decision, inventedRecord, item, on, storeOf } from '../catalogue/invented.ts';
import { exported, removeFolders } from './exporting.ts';

afterAll(removeFolders);

const items = [0.3, 0.9].map((confidence, at) => {
  const amounts = [{ value: 500 + at, currency: 'GBP', verbatim: `£${500 + at}`, evidence: on(3) }];
  return item(at + 1, `Lot ${at + 1}`, {
    decisions: [decision(at + 1, 'Agreed.', { outcome: 'adopted', confidence, amounts })],
  });
});
const record = inventedRecord({
  ...{ name: 'March', language: 'en', organization: 'Wrenfield', body: 'Town Council', date: '2019-03-12' },
  items,
});
const documents = items.map((each) => searchDocument(record, each));

it('lists it in a search feed, whose mapping has the field', () => {
  expect(documents[0]).toMatchObject({ outcomes: ['adopted'], uncertainOutcomes: ['adopted'] });
  expect(documents[1]).not.toHaveProperty('uncertainOutcomes');
  for (const passages of [false, true])
    expect(indexDefinition(passages).mappings.properties).toHaveProperty('uncertainOutcomes');
});

it.each(['Decisions', 'Amounts'])('marks it in the sheet %s', async (name) => {
  const { folder } = await exported(await storeOf(record), 'xlsx');
  const sheets = await readExcelFile(path.join(folder, 'minutebook.xlsx'));
  const data = sheets.find(({ sheet }) => sheet === name)?.data ?? [];
  const at = data[0]?.indexOf('Uncertain outcome') ?? -1;
  expect(data.map((row) => row[at])).toEqual(['Uncertain outcome', 'Yes', 'No']);
});

it('marks it in the download of amounts', async () => {
  using db = openForReading(await catalogueOf(record));
  const table = amountTable(db, 'all');
  expect(table[0]?.slice(-7).join()).toBe('uncertain,payee,period,covered_by,same_money,topic,reason');
  expect(table.map((row) => row.at(-7))).toEqual(['uncertain', 1, 0]);
});

it('marks it in OParl', async () => {
  const { files } = await exported(await storeOf(record), 'oparl');
  const meeting = [...files.values()].map(String).find((text) => text.includes('"agendaItem": [')) ?? '';
  expect(meeting.match(/"result": "adopted"|"minutebook:uncertainResult": true/g)).toEqual([
    '"result": "adopted"',
    '"minutebook:uncertainResult": true',
    '"result": "adopted"',
  ]);
});

it.each([
  ['popolo', /"uncertain_result": ?true/g],
  ['akoma-ntoso', /<p class="uncertain">/g],
])('marks it in %s', async (format, mark) => {
  const { files } = await exported(await storeOf(record), format);
  expect([...files.values()].join().match(mark)).toHaveLength(1);
});
