import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { rowCounts } from '#catalogue/counts.ts';
import { recordRows } from '#catalogue/rows/record-rows.ts';
import { recordTables } from '#catalogue/tables/tables.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { storedRecord } from '#pipeline/store/records/repository.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { dumpDigest, reading, testFolder, updated } from '../catalogue/archive.ts';
import { keep } from '../catalogue/invented.ts';
import { shared, whereShared } from '../shared.ts';
import { useRealMinutes } from './real-minutes.ts';

const corpus = path.join(shared, 'corpus', 'dev');

describe.skipIf(!whereShared(corpus))('the development documents (skipped without the real minutes)', () => {
  const { minutesOf } = useRealMinutes();

  it('has as many rows in each table as its records have facts, and is updated to what a rebuild gives', async () => {
    const folder = testFolder();
    const store = await openFolderStore(path.join(folder, 'store'), { create: true });
    const { version } = buildWith({ ...defaultConfiguration, ocr: 'never' });
    for (const file of fs.globSync(path.join(corpus, '**', '*.pdf'))) {
      const { record, text } = await minutesOf(file);
      await keep(store, record, version);
      await store.putIfAbsent(keys.text(record.id, version), Buffer.from(text));
    }
    const [grown, fresh] = [path.join(folder, 'grown.sqlite'), path.join(folder, 'fresh.sqlite')];
    await updated(await halfOf(store), grown, { version });
    await updated(store, grown, { version });
    await updated(store, fresh, { version });
    expect(dumpDigest(grown)).toBe(dumpDigest(fresh));
    const sums = Object.fromEntries(recordTables.map(({ name }) => [name, 0]));
    for await (const { key } of store.list('records/')) {
      const record = await storedRecord(store, key.split('/')[1] ?? '', version);
      if (record === null) continue;
      const rows = recordRows(record, version, '');
      for (const { name } of recordTables) sums[name] = (sums[name] ?? 0) + rows[name].length;
    }
    const counts = reading(fresh, rowCounts);
    // Passages come from the canonical texts.
    const fromRecords = recordTables.filter(({ name }) => name !== 'passages');
    expect(counts.passages).toBeGreaterThan(30);
    expect(fromRecords.map(({ name }) => [name, counts[name]])).toEqual(
      fromRecords.map(({ name }) => [name, sums[name]]),
    );
    expect(counts.items).toBeGreaterThan(400);
  });
});

/** The same store with every second document only. */
async function halfOf(store: Awaited<ReturnType<typeof openFolderStore>>) {
  return {
    ...store,
    async *list(prefix: string) {
      for await (const object of store.list(prefix)) if (/^[^/]+\/[0-7]/.test(object.key)) yield object;
    },
  };
}
