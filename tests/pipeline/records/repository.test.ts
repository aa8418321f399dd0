import fs from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { inventoryOf } from '#catalogue/inventory.ts';
import { verifyStore } from '#operations/verify.ts';
import { migrations } from '#pipeline/store/earlier/migrations.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { requestRefresh, takeBacklog } from '#pipeline/store/records/backlog.ts';
import { recordFailure } from '#pipeline/store/records/failures.ts';
import { documentState, findDocument, findResult, listDocuments } from '#pipeline/store/records/repository.ts';
import { requestImport, requestRetry } from '#pipeline/store/records/requests.ts';
import { selectForRetry } from '#pipeline/store/records/retry-selection.ts';
import { currentFailures, statusOf } from '#pipeline/store/records/status.ts';
import { writeRecord } from '#pipeline/store/records/write.ts';
import { failure } from '#schemas/failure.ts';
import { minutesRecord } from '#schemas/record.ts';
import { testFolder } from '#tests/catalogue/archive.ts';
import { sampleBuild, sampleRecord, sha256 } from '../samples.ts';

const [auto, force, oldAuto, oldForce] = ['0.10.0-b-auto', '0.10.0-b-force', '0.9.0-a-auto', '0.9.0-a-force'];

function documentIn(store: Store = openMemoryStore(), content = 'minutes') {
  const id = sha256(content);
  const original = { sha256: id, name: 'a.pdf', size: content.length, path: '' };
  const request = async (version: string) => {
    await store.putIfAbsent(keys.original(id), Buffer.from(content));
    return requestImport(store, id, version);
  };
  const finish = (version: string, name = 'a.pdf') =>
    writeRecord(store, version, sampleRecord({ ...original, name }, content), content);
  return {
    store,
    id,
    request,
    finish,
    async add(version: string) {
      if ((await request(version)).status === 'needed') await finish(version);
    },
    async fail(version: string, attemptsBefore = 0) {
      await request(version);
      const task = { original, attemptsBefore, deliver: false };
      await recordFailure(store, { ...sampleBuild, version }, task, {
        code: 'limit',
        message: 'Too long.',
        stage: 'read',
      });
    },
    current: async () => (await documentState(store, id)).record?.version,
  };
}

const faultsIn = async (store: Store, repair = false) =>
  (await Array.fromAsync(verifyStore(store, { repair }))).filter(({ fault }) => fault !== null);

describe('the current record', () => {
  it('is the last requested one that exists, per document, however late or often jobs finish', async () => {
    const step = fc.tuple(fc.constantFrom('a', 'b'), fc.constantFrom(auto, force, oldAuto), fc.boolean());
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 30, size: 'max' }), async (steps) => {
        const store = openMemoryStore();
        const requested = { a: [] as string[], b: [] as string[] };
        const finished = new Set<string>();
        for (const [name, version, isJob] of steps) {
          const document = documentIn(store, name);
          if (isJob && requested[name].includes(version)) {
            await document.finish(version);
            finished.add(name + version);
          } else {
            await document.request(version);
            requested[name].push(version);
          }
          expect(await document.current()).toBe(requested[name].findLast((one) => finished.has(name + one)));
        }
        for await (const listed of listDocuments(store)) expect(listed).toEqual(await documentState(store, listed.id));
      }),
    );
  });

  it('survives concurrent imports with different options and file names', async () => {
    const { store, request, finish, current } = documentIn();
    await Promise.all([request(auto), request(force), finish(auto), finish(auto, 'copy.pdf'), finish(force)]);
    expect(await faultsIn(store)).toEqual([]);
    for (const version of [auto, force, auto]) {
      expect(await request(version)).toEqual({ status: 'known' });
      expect(await current()).toBe(version);
    }
  });

  it.each([1, 2, 3, 4])(
    'stays readable when an import dies after %i writes, and the import resumes',
    async (writes) => {
      const { store, add, current } = documentIn();
      await add(auto);
      let left = writes;
      const dying: Store = {
        ...store,
        putIfAbsent: (key, body) => (left-- > 0 ? store.putIfAbsent(key, body) : Promise.reject(new Error('killed'))),
      };
      await expect(documentIn(dying).add(force)).rejects.toThrow('killed');
      expect([await current(), await faultsIn(store)]).toEqual([auto, []]);
      await add(force);
      expect([await current(), await faultsIn(store)]).toEqual([force, []]);
    },
  );

  it('is listed without reading any object', async () => {
    const store = openMemoryStore();
    for (const name of 'abcdef') {
      for (const version of [oldAuto, auto]) await documentIn(store, name).add(version);
      await documentIn(store, name).fail(force);
    }
    const spies = (['get', 'open', 'stat', 'list'] as const).map((method) => vi.spyOn(store, method));
    expect((await inventoryOf(store)).size).toBe(6);
    expect(spies.map(({ mock }) => mock.calls.length)).toEqual([0, 0, 0, 6]);
  });

  it('is not found by an ambiguous or malformed prefix', async () => {
    const store = openMemoryStore();
    for (const digit of '01') await store.putIfAbsent(keys.original('ab'.padEnd(64, digit)), new Uint8Array());
    for (const prefix of ['ab', '', 'a/b'])
      await expect(findDocument(store, prefix)).rejects.toMatchObject({ code: 'bad_args' });
    expect((await findDocument(store, 'ab1'))?.id).toBe('ab'.padEnd(64, '1'));
    expect(await findDocument(store, 'f'.repeat(64))).toBeNull();
  });
});

describe('a failure', () => {
  it('does not hide an earlier record, but is reported', async () => {
    const { store, id, add, fail } = documentIn();
    await add(auto);
    await fail(force);
    expect((await findResult(store, id)).type).toBe('minutes');
    expect(await statusOf(store, auto)).toMatchObject({ read: 1, failed: 0, failedWithRecord: 1 });
    expect(await Array.fromAsync(currentFailures(store))).toMatchObject([{ hasRecord: true }]);
  });

  it('ends when other options succeed, even if the first import is repeated', async () => {
    const { store, add, fail, request } = documentIn();
    await fail(auto);
    expect(await selectForRetry(store, force, { code: 'limit' })).toMatchObject([{ name: 'a.pdf' }]);
    await add(force);
    expect(await request(auto)).toEqual({ status: 'known' });
    expect(await Array.fromAsync(currentFailures(store))).toEqual([]);
    expect(await selectForRetry(store, auto)).toEqual([]);
  });

  it('keeps its count of attempts when an earlier job runs again', async () => {
    const { store, id, fail } = documentIn();
    for (const before of [0, 9, 10, 9]) await fail(auto, before);
    expect(await requestRetry(store, id, auto)).toEqual({ status: 'needed', attemptsBefore: 11 });
  });

  it('that is damaged is attempted again', async () => {
    const { store, id, request } = documentIn();
    await store.putIfAbsent(keys.failure(id, auto), Buffer.from('{'));
    expect(await findResult(store, id)).toMatchObject({ code: 'store_corrupt' });
    expect(await request(auto)).toEqual({ status: 'needed', attemptsBefore: 1 });
  });
});

describe('a server or worker', () => {
  it.each([
    [oldAuto, 1],
    [oldForce, 0],
    [force, 0],
    ['0.11.0-c-auto', 0],
  ])('that finds a record of %s takes %i documents', async (version, count) => {
    const { store, add } = documentIn();
    await add(version);
    expect(await Array.fromAsync(takeBacklog(store, auto))).toHaveLength(count);
  });

  it('does not override an import that races with its sweep', async () => {
    const { store, id, add, finish, current } = documentIn();
    await add(oldForce);
    const listed = await documentState(store, id);
    await add(auto);
    await requestRefresh(store, listed, force);
    await finish(force);
    expect(await current()).toBe(auto);
  });

  it('gives an unfinished document a record that yields to the requested one', async () => {
    const { store, request, finish, current } = documentIn();
    await request(auto);
    expect(await Array.fromAsync(takeBacklog(store, force))).toHaveLength(1);
    for (const version of [force, auto]) {
      await finish(version);
      expect(await current()).toBe(version);
    }
  });
});

describe('damage in a folder store', () => {
  const inFolder = async () => documentIn(await openFolderStore(testFolder(), { create: true }));

  it.each(['record', 'text', 'original'] as const)('to the %s is found and repaired', async (kind) => {
    const { store, id, add } = await inFolder();
    await add(auto);
    const file = store.filePath(keys[kind](id, auto)) ?? '';
    const before = fs.readFileSync(file);
    fs.appendFileSync(file, ' ');
    // An import repairs a record without `verify --repair`.
    expect(await faultsIn(store, kind !== 'record')).toHaveLength(1);
    await add(auto);
    expect([fs.readFileSync(file), await faultsIn(store)]).toEqual([before, []]);
    expect((await Array.fromAsync(store.list(`quarantine/${keys[kind](id, auto)}`)))[0]?.size).toBe(before.length + 1);
  });

  it.each(['.json.bak', ' (copy).json'])('includes a stray file named *%s, which is never served', async (suffix) => {
    const { store, id, add } = await inFolder();
    await add(auto);
    const file = store.filePath(keys.record(id, auto)) ?? '';
    fs.copyFileSync(file, file.replace('.json', suffix));
    expect((await documentState(store, id)).records.size).toBe(1);
    expect(await faultsIn(store)).toMatchObject([{ advice: 'Move it out of the store.' }]);
  });
});

it.each([
  ['minutes', minutesRecord],
  ['failure', failure],
] as const)('migrations lead from the first released %s schema to the current one', (type, schema) => {
  const reached = migrations[type].reduce((version, { from, to }) => (version === from ? to : version), '1.0.0');
  expect(reached).toBe(schema.shape.schemaVersion.value);
});
