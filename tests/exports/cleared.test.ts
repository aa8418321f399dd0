// Exports that take cleared documents only.
import { afterAll, expect, it } from 'vitest';
import type { Review } from '#schemas/record.ts';
import { everyWord, exported, publicFormats, removeFolders } from './exporting.ts';
import { idOf, inventedRecord, item, keep, storeOf } from './invented.ts';

afterAll(removeFolders);

const reviewed: Review = { status: 'reviewed', unanchored: [], openedItems: [], closedText: [], closedNames: [] };
const recordOf = (title: string, review: Review) =>
  inventedRecord(title, { items: [item('i1', title, { public: true })], issues: [], attendanceChanges: [], review });
const cleared = { onlyPublic: true, onlyCleared: true };
const open = () => storeOf([recordOf('Jetty', reviewed), recordOf('Regatta', { ...reviewed, uncleared: true })]);

it.each(publicFormats)('%s leaves out and counts what is not cleared', async (format) => {
  const result = await exported(await open(), format, cleared);
  expect(result.summary).toMatchObject({ documents: 1, uncleared: 1, onlyCleared: true });
  expect(await everyWord(format, result)).not.toContain('Regatta');
});

it('counts the uncleared documents that a public feed contains', async () => {
  const { summary } = await exported(await open(), 'meilisearch', { onlyPublic: true });
  expect(summary).toMatchObject({ documents: 2, uncleared: 1, onlyCleared: false });
});

it('adds a document to a feed when it is cleared, and deletes it when the clearance lapses', async () => {
  const store = await open();
  const { cursor } = (await exported(store, 'meilisearch', cleared)).summary;
  await keep(store, recordOf('Regatta', { ...reviewed, clearance: 'cleared' }), '0.0.1-later');
  await keep(store, recordOf('Jetty', { ...reviewed, clearance: 'lapsed' }), '0.0.1-later');
  const update = await exported(store, 'meilisearch', { ...cleared, since: cursor });
  expect(await everyWord('meilisearch', update)).toContain('Regatta');
  expect(JSON.parse(update.text('deleted.json'))).toEqual([`${idOf('Jetty')}_i1`]);
});
