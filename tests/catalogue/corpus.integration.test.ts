import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { rowCounts } from '../../catalogue/counts.ts';
import { recordRows } from '../../catalogue/rows/record-rows.ts';
import { recordTables } from '../../catalogue/tables/tables.ts';
import { defaultConfiguration } from '../../pipeline/config/configuration.ts';
import { buildWith } from '../../pipeline/config/current-build.ts';
import { listSources } from '../../pipeline/intake/files/listing.ts';
import { eachNewContent } from '../../pipeline/intake/local/entries.ts';
import { runDocuments } from '../../pipeline/intake/local/run.ts';
import { openFolderStore } from '../../pipeline/store/objects/folder.ts';
import { storedRecord } from '../../pipeline/store/records/repository.ts';
import { shared, whereShared } from '../shared.ts';
import { dumpDigest, reading, testFolder, updated } from './archive.ts';

const corpus = path.join(shared, 'corpus', 'dev');

describe.skipIf(!whereShared(corpus))('the development documents (skipped without the real minutes)', () => {
  it('has as many rows in each table as its records have facts, and is updated to what a rebuild gives', async () => {
    const folder = testFolder();
    const address = path.join(folder, 'store');
    const configuration = { ...defaultConfiguration, ocr: 'never' as const };
    const { sources } = await listSources([corpus], null);
    await runDocuments({
      command: 'import',
      store: address,
      configuration,
      jobs: 1,
      signal: new AbortController().signal,
      total: sources.length,
      entries: (intake) => eachNewContent(sources, intake),
      onOutcome: () => undefined,
    });
    const store = await openFolderStore(address, { create: false });
    const { version } = buildWith(configuration);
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
    const failed = (await Array.fromAsync(store.list('failures/'))).length;
    const counts = reading(fresh, rowCounts);
    // Passages come from the canonical texts.
    const fromRecords = recordTables.filter(({ name }) => name !== 'passages');
    expect(counts.passages).toBeGreaterThan(30);
    expect(fromRecords.map(({ name }) => [name, counts[name]])).toEqual(
      fromRecords.map(({ name }) => [
        name,
        (sums[name] ?? 0) + (name === 'documents' || name === 'failures' ? failed : 0),
      ]),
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
