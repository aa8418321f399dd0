// Reads a server's catalogue. SQLite is synchronous, so slow queries run in other processes, and their results are cached.
import { hash } from 'node:crypto';
import { statSync } from 'node:fs';
import type { DatabaseSync } from 'node:sqlite';
import { setTimeout } from 'node:timers/promises';
import { serialize } from 'node:v8';
import PQueue from 'p-queue';
import { programPath } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type Child, forkChild } from '#pipeline/system/processes/parent.ts';
import { generationOf } from '../database.ts';
import { isPortable } from '../portable.ts';
import type { ReaderMethods } from './reader-child.ts';
import { nameOfSlowQuery } from './slow-queries.ts';
import { readSnapshot, revisionOf } from './snapshot.ts';

type Found<Result> = Promise<{ readonly result: Result } | null>;
type Question = Parameters<ReaderMethods['read']>[0];

export interface Readers {
  /** As `readSnapshot`. The result may be shared with other callers, so it must not be changed. */
  read<Result>(file: string, isPublic: boolean, use: (db: DatabaseSync) => Result): Found<Result>;
  /** Starts a process ahead of the first slow query, if the file needs one. */
  warmUp(file: string): void;
  close(): Promise<unknown>;
}

/** In a smaller catalogue, of about 200 meetings, every query takes less time than starting a process. */
const minBytes = 16_000_000;
const maxProcesses = 2;
/** Milliseconds that a query waits for a busy process before another is started, which takes about as long. */
const maxWait = 1_000;
/** Results that are kept of each catalogue. */
const maxCached = 32;

export function openReaders(): Readers {
  const queue = new PQueue({ concurrency: maxProcesses });
  const children = new Set<Child<ReaderMethods>>();
  /** Each with a promise that resolves when it is free. */
  const busy = new Map<Child<ReaderMethods>, Promise<unknown>>();
  const caches = new Map<string, { readonly revision: string; readonly results: Map<string, Found<unknown>> }>();
  let isClosed = false;
  const freeChild = (): Child<ReaderMethods> | undefined => {
    for (const child of children) if (!child.isAlive()) children.delete(child);
    return children.values().find((child) => !busy.has(child));
  };
  async function ask(question: Question): Found<unknown> {
    const deadline = performance.now() + maxWait;
    while (!freeChild() && busy.size > 0 && performance.now() < deadline)
      await Promise.race([...busy.values(), setTimeout(deadline - performance.now(), null, { ref: false })]);
    if (isClosed) throw new MinutebookError('store_unavailable', 'The program is shutting down.');
    const child = freeChild() ?? forkReader();
    children.add(child);
    const answer = child.call('read', question).finally(() => busy.delete(child));
    busy.set(child, Promise.allSettled([answer]));
    return answer;
  }
  async function cached(question: Question): Found<unknown> {
    const generation = await readSnapshot(question.file, question.isPublic, generationOf);
    if (generation === null) return null;
    // Another program may write to the file too, and leave the generation as it is.
    const [revision, known] = [`${generation.result} ${revisionOf(question.file)}`, caches.get(question.file)];
    const results = known?.revision === revision ? known.results : new Map<string, Found<unknown>>();
    caches.set(question.file, { revision, results });
    const key = hash('sha256', serialize(question));
    const found = results.get(key) ?? queue.add(() => ask(question));
    // A map keeps the order of insertion, so its first entry is the one that was used least recently.
    results.delete(key);
    results.set(key, found);
    for (const oldest of results.keys()) if (results.size > maxCached) results.delete(oldest);
    found.catch(() => results.delete(key));
    return found;
  }
  return {
    read<Result>(file: string, isPublic: boolean, use: (db: DatabaseSync) => Result): Found<Result> {
      const name = isPortable(use) && nameOfSlowQuery(use.query);
      if (!isPortable(use) || !name || !isLarge(file)) return readSnapshot(file, isPublic, use);
      return cached({ file, isPublic, name, input: use.input }) as Found<Result>;
    },
    warmUp(file) {
      if (!isClosed && children.size === 0 && isLarge(file)) children.add(forkReader());
    },
    close() {
      isClosed = true;
      return Promise.all(Array.from(children, (child) => child.kill()));
    },
  };
}

const isLarge = (file: string): boolean => (statSync(file, { throwIfNoEntry: false })?.size ?? 0) >= minBytes;

function forkReader(): Child<ReaderMethods> {
  return forkChild<ReaderMethods>(programPath('catalogue-reader'), {
    stderr: 'ignore',
    serialization: 'advanced',
    exitError: () => new MinutebookError('store_unavailable', 'The process that reads the catalogue ended.'),
  });
}
