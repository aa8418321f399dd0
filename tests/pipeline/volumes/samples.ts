// A synthetic volume of three meetings, imported in this process.

import { processTask } from '#pipeline/jobs/workers/parts.ts';
import type { Task } from '#pipeline/jobs/workers/result.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { currentRecords, readRecord } from '#pipeline/store/records/repository.ts';
import { requestImport } from '#pipeline/store/records/requests.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import { emptyInfo } from '#tests/empty-record.ts';
import { club, pagesOf, trust } from '../profiles/samples.ts';
import { sampleContext, sha256 } from '../samples.ts';

export function fileOf(name: string, meetings: string[][]) {
  const pages = meetings.flatMap((lines) => pagesOf(lines).pages).map((page, at) => ({ ...page, number: at + 1 }));
  const document: ReadDocument = { info: emptyInfo(pages.length), pages };
  const bytes = Buffer.from(meetings.flat().join('\n'));
  const id = sha256(bytes);
  return { id, bytes, document, original: { path: '', name, sha256: id, size: bytes.length, stored: true } };
}

export const volume = fileOf('boathouse.pdf', [club(2020, 'jetty'), club(2021, 'slipway'), club(2022, 'flagpole')]);
export const single = fileOf('trust.pdf', [trust(2021)]);

export function runFile(store: Store, file = volume, task: Partial<Task> = {}, configuration = defaultConfiguration) {
  const context = sampleContext(store, {
    build: buildWith(configuration),
    configuration,
    read: async () => file.document,
  });
  return processTask({ original: file.original, attemptsBefore: 0, deliver: false, ...task }, context);
}

/** Null if there was nothing to do. */
export async function importFile(store: Store, file = volume, configuration = defaultConfiguration) {
  await store.putIfAbsent(keys.original(file.id), file.bytes);
  const { status } = await requestImport(store, file.id, buildWith(configuration).version);
  return status === 'needed' ? runFile(store, file, {}, configuration) : null;
}

/** In page order. */
export async function meetingsIn(store: Store) {
  const found = await Array.fromAsync(currentRecords(store), async (ref) => {
    const loaded = await readRecord(store, ref);
    return loaded === null ? [] : [{ ...loaded.record, ref }];
  });
  return found.flat().sort((one, other) => (one.file.part?.firstPage ?? 0) - (other.file.part?.firstPage ?? 0));
}

export const keysIn = (store: Store) => Array.fromAsync(store.list(''), ({ key }) => key);

/** Like a process that is killed after some writes: every later one fails. */
export function killedAfter(store: Store, writes: number): Store {
  let left = writes;
  const write = <Result>(action: () => Promise<Result>) =>
    left-- > 0 ? action() : Promise.reject(new Error('killed'));
  return {
    ...store,
    putIfAbsent: (key, body) => write(() => store.putIfAbsent(key, body)),
    replace: (key, bytes) => write(() => store.replace(key, bytes)),
    delete: (key) => write(() => store.delete(key)),
  };
}
