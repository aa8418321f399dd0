// Supplies metadata for files that are in the store already, and rebuilds their records.

import PQueue from 'p-queue';
import { metadataIn, suppliedBy } from '#extractors/annotators/metadata/state.ts';
import type { FindingAid, MetadataReport } from '#pipeline/stages/edits/metadata/finding-aid.ts';
import type { NamedFile } from '#pipeline/stages/edits/metadata/matching.ts';
import { type Dropped, nextInput } from '#pipeline/stages/edits/metadata/supply.ts';
import { afterSaving } from '#pipeline/store/edits/after-saving.ts';
import { appendInput, readInputs } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState, listDocuments, readRecord } from '#pipeline/store/records/repository.ts';
import { runEvents } from '#pipeline/store/records/run-log.ts';
import { faultOf } from '#pipeline/system/faults.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { metadataState, type Supplied } from '#schemas/edits/supplied.ts';
import type { ErrorCode } from '#schemas/failure.ts';
import type { Rebuilder } from '../workers/rebuild.ts';
import { checkYear } from './typed-date.ts';

export type StoredFile = Required<Omit<NamedFile, 'pages' | 'folder' | 'isOptional'>>;

export interface UpdateOptions extends Dropped {
  readonly store: Store;
  readonly rebuilder: Pick<Rebuilder, 'rebuild'>;
  /** Files rebuilt at the same time. Default: 1. */
  readonly jobs?: number;
  readonly dryRun?: boolean | undefined;
}

export interface MetadataUpdate extends MetadataReport {
  readonly changed: { id: string; path: string; supplied: Supplied; liftsRestriction?: true }[];
  /** Files that keep their old record for now. Their metadata is stored. */
  readonly failed: { id: string; path: string; code: ErrorCode; message: string }[];
}

/** Stores all inputs before the first rebuild. Repeating the call finishes an interrupted one. */
export async function updateMetadata(
  aid: FindingAid,
  files: readonly StoredFile[],
  options: UpdateOptions,
): Promise<MetadataUpdate> {
  const { store, rebuilder, dryRun, jobs = 1 } = options;
  aid.match(files);
  const described = new Map(
    files.flatMap((file) => {
      const description = aid.describe(file, file.id);
      return description ? [[file.id, { path: file.relative, description }] as const] : [];
    }),
  );
  const update: MetadataUpdate = { ...aid.report(), changed: [], failed: [] };
  for (const [id, { path, description }] of described) {
    const earlier = await readInputs(store, id);
    const input = dryRun
      ? nextInput(earlier, description, options)
      : await appendInput(store, id, (inputs) => nextInput(inputs, description, options));
    if (!input) continue;
    const lifts = suppliedBy(metadataIn(earlier)).restricted && !suppliedBy(metadataState.parse(input.data)).restricted;
    update.changed.push({ id, path, supplied: suppliedBy(description), ...(lifts && { liftsRestriction: true }) });
  }
  if (dryRun) return update;
  const rebuild = async (id: string, path: string): Promise<void> => {
    try {
      await rebuildExtracted(store, rebuilder, id);
    } catch (error) {
      const { code, message } = faultOf(error, 'annotate');
      update.failed.push({ id, path, code, message });
    }
  };
  await new PQueue({ concurrency: jobs }).addAll(
    [...described].map(
      ([id, { path }]) =>
        () =>
          rebuild(id, path),
    ),
  );
  return update;
}

/** Sets values for one file. With `replace` and no values, it removes all. Returns the number of its input, if any. */
export async function setMetadata(
  fileId: string,
  values: Supplied,
  { store, rebuilder, ...dropped }: UpdateOptions,
): Promise<number | undefined> {
  checkYear(values.date);
  const input = await appendInput(store, fileId, (inputs) => nextInput(inputs, { fromPath: {}, values }, dropped));
  await afterSaving(rebuildExtracted(store, rebuilder, fileId));
  return input?.number;
}

/** A file that is queued or has failed gets its metadata when it is extracted. */
export async function rebuildExtracted(store: Store, rebuilder: UpdateOptions['rebuilder'], id: string): Promise<void> {
  if ((await documentState(store, id)).record !== null) await rebuilder.rebuild(id);
}

/** Every path that a stored file was imported from, oldest first. Without a run log, the one in its record. */
export async function storedFiles(store: Store): Promise<StoredFile[]> {
  const logged = new Map<string, StoredFile>();
  for await (const event of runEvents(store)) {
    if (event.event !== 'taken') continue;
    const file = { id: event.id, path: event.path, relative: event.relative ?? event.name };
    logged.set(JSON.stringify(file), file);
  }
  const byId = Map.groupBy(logged.values(), ({ id }) => id);
  const files: StoredFile[] = [];
  for await (const { id, fileId, record } of listDocuments(store)) {
    if (id !== fileId) continue;
    const loaded = byId.has(id) ? null : await orCorruption(readRecord(store, record));
    const path = loaded === null || loaded instanceof Error ? id : (loaded.record.file.path ?? loaded.record.file.name);
    files.push(...(byId.get(id) ?? [{ id, path, relative: path }]));
  }
  return files;
}
