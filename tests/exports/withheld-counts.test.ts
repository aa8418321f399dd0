import { afterAll, expect, it } from 'vitest';
import { everyWord, exported, removeFolders } from './exporting.ts';
import { inventedRecord, item, storeOf } from './invented.ts';

afterAll(removeFolders);

const items = [item('i1', 'Bench'), item('i2', 'Zebra', { public: false }), item('i3', 'Zebra', { public: false })];

it.each([
  ['csv', /,withheld_items,read_by,publication_answer\r\n.*,2,,\r\n/u],
  ['xlsx', /Items withheld from the meeting/u],
  ['ndjson', /"withheldItems":2/u],
  ['oparl', /"minutebook:withheldItems": 2/u],
  ['popolo', /2 items are not public/u],
  ['akoma-ntoso', /2 items are not public/u],
])('a public %s export says how many items a meeting withholds', async (format, count) => {
  const store = await storeOf([inventedRecord('one', { items })]);
  const open = await everyWord(format, await exported(store, format, { onlyPublic: true }));
  expect(open).toMatch(count);
  expect(open).not.toContain('Zebra');
  expect(await everyWord(format, await exported(store, format))).not.toMatch(count);
});
