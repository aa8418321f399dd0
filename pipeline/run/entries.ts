// Turns files or stored documents into the entries of a run: a task, or an outcome that is already known.

import type { Failure } from '../../schemas/failure.ts';
import type { Build } from '../config/build.ts';
import { offerToDocument } from '../profiles/assignment.ts';
import type { ProfileOffer } from '../profiles/offer.ts';
import type { StoredDocument } from '../records/backlog.ts';
import { type Requested, requestImport, requestRetry } from '../records/requests.ts';
import type { Summary } from '../records/summary.ts';
import { identify } from '../stages/intake.ts';
import type { Original } from '../stages/stage.ts';
import { keys } from '../store/keys.ts';
import type { Store } from '../store/store.ts';
import { type Fault, faultOf, type Task } from './result.ts';
import type { RunLog } from './run-log.ts';
import type { Source } from './sources.ts';

/** The outcome for one file. */
export interface Outcome {
  readonly source: Source;
  /** SHA-256 of its bytes, null if they could not be read. */
  readonly id: string | null;
  /**
   * `known`: its record was in the store before. `duplicate`: an earlier file of this run has the same bytes.
   * `stopped`: not finished, because the run was interrupted or the store was unavailable.
   */
  readonly status: 'read' | 'partly-read' | 'failed' | 'known' | 'duplicate' | 'stopped';
  readonly fault: Fault | null;
  /** True if the failure comes from an earlier run and was not retried. */
  readonly failedBefore: boolean;
  readonly duplicateOf: Source | null;
  readonly summary: Summary | null;
  /** For a `known` document that was offered profiles: the name of its profile, or null for none. */
  readonly knownProfile?: string | null | undefined;
}

export type Entry = { readonly source: Source; readonly task: Task } | { readonly outcome: Outcome };

export interface Intake {
  readonly store: Store;
  readonly build: Build;
  /** Largest file in bytes. */
  readonly maxBytes: number;
  readonly log: RunLog | null;
  readonly offer?: ProfileOffer | undefined;
}

/** For callers without a store: one task per file, duplicates included. */
export async function* eachFile(sources: readonly Source[], intake: Intake): AsyncIterable<Entry> {
  for (const source of sources) {
    const original = await taken(source, intake, () => null);
    yield 'outcome' in original ? original : { source, task: { original, attemptsBefore: 0, deliver: true } };
  }
}

/** For `import`: requests this version of each distinct PDF, and yields a task if it has no result yet. */
export async function* eachNewContent(sources: readonly Source[], intake: Intake): AsyncIterable<Entry> {
  const first = new Map<string, Source>();
  for (const source of sources) {
    const original = await taken(source, intake, (id) => first.get(id) ?? null);
    if ('outcome' in original) {
      yield original;
      continue;
    }
    const earlier = first.get(original.sha256);
    first.set(original.sha256, earlier ?? source);
    if (earlier)
      yield { outcome: { ...blank, source, id: original.sha256, status: 'duplicate', duplicateOf: earlier } };
    else yield importEntry(source, original, intake);
  }
}

async function importEntry(source: Source, original: Original, { store, build, offer }: Intake): Promise<Entry> {
  const knownProfile = offer && (await offerToDocument(store, original.sha256, build.version, offer));
  const entry = entryFor(source, original, await requestImport(store, original.sha256, build.version));
  return 'outcome' in entry && entry.outcome.status === 'known'
    ? { outcome: { ...entry.outcome, knownProfile } }
    : entry;
}

/** For `retry`: processes documents from their stored PDFs. */
export async function* eachStored(
  documents: readonly StoredDocument[],
  { store, build }: Intake,
): AsyncIterable<Entry> {
  for (const document of documents) {
    const { source, original } = storedSource(store, document);
    yield entryFor(source, original, await requestRetry(store, document.id, build.version));
  }
}

export function storedSource(store: Store, { id, name, size }: StoredDocument): { source: Source; original: Original } {
  const key = keys.original(id);
  const path = store.filePath(key) ?? `${store.place}/${key}`;
  return { source: { path, name, relative: name, size }, original: { path, name, sha256: id, size, stored: true } };
}

function entryFor(source: Source, original: Original, requested: Requested): Entry {
  if (requested.status === 'needed')
    return { source, task: { original, attemptsBefore: requested.attemptsBefore, deliver: false } };
  const outcome: Outcome = { ...blank, source, id: original.sha256, status: requested.status };
  if (requested.status === 'known') return { outcome };
  return { outcome: { ...outcome, fault: faultIn(requested.failure), failedBefore: true } };
}

const blank = { fault: null, failedBefore: false, duplicateOf: null, summary: null } as const;

async function taken(source: Source, intake: Intake, earlier: (id: string) => Source | null) {
  try {
    const original = await identify(source.path, source.name, intake.maxBytes);
    const duplicateOf = earlier(original.sha256)?.path ?? null;
    const { sha256: id, name, path, size } = original;
    intake.log?.write({ event: 'taken', id, name, path, size, duplicateOf });
    return original;
  } catch (error) {
    const fault = faultOf(error, 'intake');
    intake.log?.write({ event: 'refused', path: source.path, code: fault.code, message: fault.message });
    return { outcome: { ...blank, source, id: null, status: 'failed', fault } } as const;
  }
}

function faultIn({ code, message, stage }: Failure): Fault {
  return { code, message, stage };
}
