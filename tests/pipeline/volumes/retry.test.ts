import { describe, expect, it } from 'vitest';
import { verifyStore } from '#operations/verify.ts';
import { eachStored } from '#pipeline/jobs/intake/local/entries.ts';
import { processTask } from '#pipeline/jobs/workers/parts.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { selectForRetry } from '#pipeline/store/records/retry-selection.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import { emptyPageModel } from '#tests/empty-record.ts';
import { sampleContext } from '../samples.ts';
import { importFile, meetingsIn, runFile, single, volume } from './samples.ts';

const build = buildWith(defaultConfiguration);

/** The document with one more page, which failed. */
const withFailedPage = ({ info, pages }: ReadDocument, failed: string): ReadDocument => ({
  info: { ...info, pageCount: pages.length + 1 },
  pages: [...pages, { ...emptyPageModel(pages.length + 1), failed }],
});
const outOfTime = ({ info, pages }: ReadDocument): ReadDocument => ({
  info: { ...info, pageCount: pages.length + 1, cutBy: 'budgetSeconds' },
  pages,
});

/** Returns the number of files. */
async function retry(store: Store, file: typeof volume): Promise<number> {
  const documents = await selectForRetry(store, build.version);
  for await (const entry of eachStored(documents, { store, build, maxBytes: 1e6, log: null }))
    if ('task' in entry) expect((await runFile(store, file)).fault).toBeNull();
  return documents.length;
}

const pageFailures = async (store: Store) =>
  (await meetingsIn(store)).flatMap(({ issues }) => issues.filter(({ code }) => code === 'PAGE_FAILED'));

describe.each([
  ['one meeting', single],
  ['a volume', volume],
])('retry of %s', (_, file) => {
  it.each([
    ['ran out of time', outOfTime(file.document)],
    ['(reader_crash)', withFailedPage(file.document, 'reader_crash')],
  ])('replaces a record that says %j, until it is complete', async (message, document) => {
    const store = openMemoryStore();
    await importFile(store, { ...file, document });
    expect(await retry(store, { ...file, document })).toBe(1);
    expect(await pageFailures(store)).toMatchObject([{ message: expect.stringContaining(message) }]);
    expect(await retry(store, file)).toBe(1);
    expect(await pageFailures(store)).toEqual([]);
    expect(await meetingsIn(store)).toHaveLength(file.document.pages.length);
    expect(await retry(store, file)).toBe(0);
    expect(await importFile(store, file)).toBeNull();
    expect((await Array.fromAsync(verifyStore(store))).filter(({ fault }) => fault)).toEqual([]);
  });

  it('leaves a record with a damaged page alone', async () => {
    const store = openMemoryStore();
    await importFile(store, { ...file, document: withFailedPage(file.document, 'malformed') });
    expect(await retry(store, file)).toBe(0);
  });
});

it("reports progress for each meeting, which restarts the worker's time limit", async () => {
  const beats = async (file: typeof volume) => {
    let count = 0;
    const store = openMemoryStore();
    await importFile(store, file);
    const context = sampleContext(store, { build, onProgress: () => void count++ });
    await processTask({ original: file.original, attemptsBefore: 0, deliver: false }, context);
    return count;
  };
  expect(await beats(volume)).toBeGreaterThanOrEqual((await beats(single)) + 2);
});
