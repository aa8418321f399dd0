// Reads the corrections of all meetings, and groups those that were made from look-alikes into their batches.

import { Readable } from 'node:stream';
import { correctionLog, type LoggedCorrection } from '#extractors/annotators/corrections/log.ts';
import { inputsIn } from '#pipeline/stages/edits/plan.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState, listedMeetings } from '#pipeline/store/records/repository.ts';
import { inputsOfVersion } from '#pipeline/store/records/versions.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { Batch } from '#schemas/edits/look-alikes.ts';
import { rowsOf } from '../check-up/rows.ts';
import type { ReadCatalogue } from '../database.ts';
import { asFactChange, quoteOf, readingOf } from './examples.ts';

/** By the id of the meeting. */
export type Logs = ReadonlyMap<string, readonly LoggedCorrection[]>;

/** The logs of each file, by the versions of its records, so that a server reads only the files that have changed. */
const caches = new WeakMap<Store, ReadonlyMap<string, Logs>>();

/** Leaves out the files whose history is damaged. */
export async function readLogs(store: Store, read: ReadCatalogue): Promise<Logs> {
  const query = 'SELECT file_id, group_concat(version) AS versions FROM documents WHERE version NOT NULL GROUP BY 1';
  const files = await read((db) => rowsOf<{ file_id: string; versions: string }>(db, query));
  const cache = new Map<string, Logs>();
  const readFile = async ({ file_id: id, versions }: (typeof files)[number]): Promise<void> => {
    if (versions.split(',').every((version) => inputsOfVersion(version) === null)) return;
    const logs = caches.get(store)?.get(id + versions) ?? (await orCorruption(logsOfFile(store, id)));
    if (!(logs instanceof Error)) cache.set(id + versions, logs);
  };
  await Readable.from(files).forEach(readFile, { concurrency: 16 });
  caches.set(store, cache);
  return new Map([...cache.values()].flatMap((logs) => [...logs]).sort(([a], [b]) => a.localeCompare(b)));
}

async function logsOfFile(store: Store, id: string): Promise<Logs> {
  const inputs = await readInputs(store, id);
  if (!inputs.some(({ kind }) => kind === 'correction')) return new Map();
  const meetings = await listedMeetings(store, await documentState(store, id));
  return new Map(meetings.map((meeting) => [meeting.id, correctionLog(inputsIn(meeting.range, inputs))]));
}

/** Those that are still in force anywhere, newest first. */
export function batchesIn(logs: Logs): Batch[] {
  const batches = new Map<string, Batch>();
  for (const [document, log] of logs)
    for (const { batch: mark, undone, author, time, changes, number } of log) {
      if (!mark || undone) continue;
      const first = changes[0]?.op === 'sum' ? asFactChange(changes[0], number) : changes[0];
      if (first?.op !== 'add' && first?.op !== 'set' && first?.op !== 'delete') continue;
      const example = {
        op: first.op,
        role: first.role,
        values: readingOf(first.values),
        text: first.before?.name ?? quoteOf(first),
      };
      const batch = batches.get(mark.id) ?? { ...mark, author, time, ...example, places: 0, documents: [] };
      batch.places += changes.length;
      if (batch.documents.at(-1) !== document) batch.documents.push(document);
      batches.set(mark.id, batch);
    }
  return [...batches.values()].sort((a, b) => b.time.localeCompare(a.time));
}
