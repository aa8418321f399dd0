// Lists the files of a store, and extracts those again whose records cannot be trusted to hide what they must.

import PQueue from 'p-queue';
import { protectCopy } from '../../../catalogue/protection/boundary.ts';
import { defaultConfiguration } from '../../../pipeline/config/configuration.ts';
import { buildWith } from '../../../pipeline/config/current-build.ts';
import { optionsOfVersion } from '../../../pipeline/edits/stored-options.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import type { ProtectedStore } from '../../../pipeline/public/protected-store.ts';
import { reextract } from '../../../pipeline/reextract/reextract.ts';
import { damageError } from '../../../pipeline/store/edits/repository.ts';
import {
  documentState,
  listDocuments,
  meetingsOf,
  type RecordRef,
} from '../../../pipeline/store/records/repository.ts';
import { baseVersion, isOutdated, optionsOf } from '../../../pipeline/store/records/versions.ts';

export type UncountedStep = 'links' | 'downloads' | 'commit';

export interface Run {
  readonly store: ProtectedStore;
  /** What the store was opened with. */
  readonly address: string;
  readonly jobs: number;
  /** The cache of the site lies beside this file. Default: the store's catalogue. */
  readonly catalogue?: string | undefined;
  readonly signal: AbortSignal;
  /** Announces a step, and returns a function to call after each of its `total` units. */
  startStep(step: 'read' | 'pdf' | 'pages' | 'search', total: number): () => void;
  /** Announces a step that has no units to count. `total` is the number of documents that it works on. */
  announce?(step: UncountedStep, total: number): void;
}

export interface StoredFile {
  readonly id: string;
  /** Null if the store lacks the PDF. */
  size: number | null;
  /** The current records of its meetings. */
  readonly records: RecordRef[];
  /** A record comes from an earlier release, or lacks the latest correction or metadata. */
  isOutdated: boolean;
  /** The number of its stored inputs. */
  revision: number;
  /** How many of them are newer than its records. */
  unapplied?: number;
  /** What is wrong with its history. */
  damage?: string;
}

export const currentVersion: string = buildWith(defaultConfiguration).version;

export async function listFiles({ store, signal }: Run): Promise<Map<string, StoredFile>> {
  const files = new Map<string, StoredFile>();
  for await (const { id, fileId, record, records, originalSize, history, damage, unapplied } of listDocuments(store)) {
    signal.throwIfAborted();
    const file: StoredFile = files.get(fileId) ?? {
      id: fileId,
      size: null,
      records: [],
      isOutdated: false,
      revision: 0,
    };
    files.set(fileId, file);
    if (id === fileId) Object.assign(file, { size: originalSize, revision: history.revision, unapplied });
    if (damage[0]) file.damage = damageError(fileId, damage[0]).message;
    if (record === null) continue;
    file.records.push(record);
    file.isOutdated ||= isOutdated(record.version, currentVersion) || !records.has(baseVersion(record.version));
  }
  return files;
}

/** The new records of a file in a temporary store, or why there are none. */
export type Reextraction =
  | { readonly store: ProtectedStore; readonly records: readonly RecordRef[] }
  | { readonly error: string };

/** Extracts each file with the options of its import, and calls `visit` for one at a time. No stored record changes. */
export async function visitReextracted(
  run: Run,
  files: readonly StoredFile[],
  visit: (file: StoredFile, result: Reextraction) => Promise<void>,
): Promise<void> {
  const visits = new PQueue({ concurrency: 1 });
  const failed = new AbortController();
  const signal = AbortSignal.any([run.signal, failed.signal]);
  const versionOf = ({ records }: StoredFile): string => records[0]?.version ?? currentVersion;
  for (const file of files) if (file.size === null) await visit(file, { error: 'The store lacks its PDF.' });
  const complete = files.filter(({ size }) => size !== null);
  for (const group of Map.groupBy(complete, (file) => optionsOf(versionOf(file))).values()) {
    const byId = new Map(group.map((file) => [file.id, file]));
    const { stop } = await reextract({
      store: run.address,
      documents: group.map(({ id, size }) => ({ id, name: `${id}.pdf`, size: size ?? 0, version: null, records: [] })),
      configuration: await optionsOfVersion(run.store, group.map(versionOf)[0]),
      jobs: run.jobs,
      signal,
      apply: false,
      onDocument: () => undefined,
      async onPreview(store, { id, fault }) {
        const file = byId.get(id ?? '');
        if (file === undefined || signal.aborted) return;
        const visitFile = async (): Promise<void> => {
          const state = await documentState(store, file.id);
          if (state.record === null) return visit(file, { error: fault?.message ?? 'It could not be read.' });
          const meetings = await meetingsOf(store, state, baseVersion(state.record.version));
          const records = meetings.flatMap(({ record }) => record ?? []);
          return visit(file, { store: protectCopy(run.store, file.records, store, records), records });
        };
        await visits.add(visitFile).catch((error: unknown) => failed.abort(error));
      },
    });
    signal.throwIfAborted();
    if (stop !== null) throw new MinutebookError(stop.code, stop.message);
  }
}
