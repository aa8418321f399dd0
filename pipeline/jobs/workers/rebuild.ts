// Brings stored documents up to date with their inputs and profiles, in workers that stay warm between calls.

import { optionsOfVersion } from '#pipeline/stages/edits/stored-options.ts';
import { hasCurrentProfile } from '#pipeline/stages/profiles/assignment.ts';
import { currentProfiles } from '#pipeline/stages/profiles/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import { documentDescriber, nameInResult } from '#pipeline/store/records/backlog.ts';
import { type DocumentState, documentState } from '#pipeline/store/records/repository.ts';
import { requestRetry } from '#pipeline/store/records/requests.ts';
import { openRunLog } from '#pipeline/store/records/run-log.ts';
import { describeBuild } from '#pipeline/system/config/build.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import { stageLabels } from '#pipeline/system/config/stage-versions.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { SuggestionList } from '#schemas/edits/correction.ts';
import { doneEvent } from './batch.ts';
import { openWorkerPool, type WorkerPool } from './pool.ts';

export interface Rebuilder {
  /**
   * Extracts the document's file again from the caches, with the options of its import, unless the document is up to
   * date. Resolves when the new records are current. Rejects with a MinutebookError; the old ones then stay.
   * `override` replaces those options.
   */
  rebuild(id: string, override?: Configuration): Promise<void>;
  /** Prepares a worker in the background for a `rebuild` that is likely to follow. Changes no record. */
  warmUp?(id: string): void;
  /** The tagger's near misses in a meeting. Shares the work of a running `warmUp`. */
  suggest(id: string): Promise<SuggestionList>;
  close(): Promise<void>;
}

export interface RebuilderOptions {
  readonly store: Store;
  /** The store's address, for the worker processes. */
  readonly address: string;
  /** Files processed at the same time. Default: 1. */
  readonly jobs?: number;
}

export function openRebuilder({ store, address, jobs = 1 }: RebuilderOptions): Rebuilder {
  const closing = new AbortController();
  const pools = new Map<string, WorkerPool>();
  const log = openRunLog(store);
  const poolFor = (version: string, configuration: Configuration): WorkerPool => {
    const settings = { store: address, configuration, ocrProcesses: 1 };
    return pools.getOrInsertComputed(version, () => openWorkerPool({ size: jobs, settings, signal: closing.signal }));
  };
  let hasStarted = false;
  const warming = new Map<string, Promise<SuggestionList>>();
  const warmUp = async (id: string): Promise<SuggestionList> => {
    const none = { textSha256: null, suggestions: [] };
    const file = await storedFile(store, id);
    const configuration = await optionsOfVersion(store, file.record?.version);
    const { version } = describeBuild(stageLabels, configuration);
    // An older record may have no usable caches.
    if (!file.records.has(version)) return none;
    const task = { original: originalOf(file, ''), attemptsBefore: 0, deliver: false, changedOnly: true, warmUp: true };
    const { suggestions = none, fault } = await poolFor(version, configuration).run({ ...task, only: id });
    if (fault !== null) throw new MinutebookError(fault.code, fault.message, { advice: fault.advice });
    return suggestions;
  };
  const suggest = (id: string): Promise<SuggestionList> => {
    return warming.getOrInsertComputed(id, () => warmUp(id).finally(() => warming.delete(id)));
  };
  return {
    suggest,
    warmUp(id) {
      if (warming.size === 0) suggest(id).catch(() => undefined);
    },
    async rebuild(id, override) {
      const file = await storedFile(store, id);
      const configuration =
        override ?? (await optionsOfVersion(store, file.pending ?? (file.record ?? file.failure)?.version));
      const { version } = describeBuild(stageLabels, configuration);
      const requested = await requestRetry(store, file.id, version);
      if (requested.status === 'known' && (await hasProfile(store, id))) return;
      const name = (await nameInResult(store, file)) ?? (await documentDescriber(store)(file)).name;
      if (!hasStarted) log.write({ event: 'started', command: 'update', version, jobs, documents: 0 });
      hasStarted = true;
      // Waiting for that worker is quicker than starting another.
      await warming.get(id)?.catch(() => undefined);
      const result = await poolFor(version, configuration).run({
        original: originalOf(file, name),
        attemptsBefore: requested.status === 'needed' ? requested.attemptsBefore : 0,
        deliver: false,
        changedOnly: true,
      });
      // The summary would cover only the meetings that changed.
      log.write(doneEvent({ sha256: file.id, name }, version, { ...result, summary: null }));
      await log.flush();
      const { status, fault } = result;
      if (fault !== null) throw new MinutebookError(fault.code, fault.message, { advice: fault.advice });
      if (status === 'stopped')
        throw new MinutebookError('store_unavailable', 'The update was interrupted. `minutebook retry` finishes it.');
    },
    async close() {
      closing.abort();
      await Promise.all([...pools.values()].map((pool) => pool.close()));
    },
  };
}

function originalOf({ id, originalSize }: DocumentState, name: string): Original {
  return { path: '', name, sha256: id, size: originalSize ?? 0, stored: true };
}

async function storedFile(store: Store, id: string): Promise<DocumentState> {
  const document = await documentState(store, id);
  const file = document.fileId === id ? document : await documentState(store, document.fileId);
  if (file.originalSize === null) throw new MinutebookError('bad_args', `${store.place} has no document ${id}.`);
  return file;
}

async function hasProfile(store: Store, id: string): Promise<boolean> {
  return hasCurrentProfile(store, await documentState(store, id), await currentProfiles(store));
}
