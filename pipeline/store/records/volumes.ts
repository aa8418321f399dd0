// Resolves the later meetings of a file from the state and the manifests of that file.
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { Store } from '../objects/store.ts';
import { type DocumentState, resolveVariants } from './current.ts';
import { readMeetings } from './manifest.ts';
import { baseVersion } from './versions.ts';

export interface Volume {
  readonly file: DocumentState;
  /** By base version, then by meeting id. Null for a damaged manifest. */
  readonly digests: ReadonlyMap<string, ReadonlyMap<string, string | null> | null>;
}

export async function readVolume(store: Store, file: DocumentState): Promise<Volume> {
  const digests = new Map<string, ReadonlyMap<string, string | null> | null>();
  for (const [base, { key, count }] of file.history.manifests) {
    const meetings = count > 1 ? await orCorruption(readMeetings(store, key)) : [];
    digests.set(base, meetings instanceof Error ? null : new Map(meetings.map(({ id, digest }) => [id, digest])));
  }
  return { file, digests };
}

/** A meeting exists while the current manifest of its file lists it. Requests and failures belong to the file. */
export function inVolume(meeting: DocumentState, { file, digests }: Volume): DocumentState {
  const { id, allRecords, history } = meeting;
  const base = file.record ? baseVersion(file.record.version) : (file.pending ?? '');
  const { served, records } = resolveVariants(allRecords, history, (version) => digests.get(version)?.get(id));
  const listed = digests.get(base);
  const exists = listed === null || listed?.has(id) === true;
  return {
    ...meeting,
    originalSize: exists ? file.originalSize : null,
    record: served.get(base) ?? null,
    pending: exists ? (file.pending ?? (records.has(base) ? null : base)) : null,
    records,
    history: { ...history, pin: file.history.pin },
    damage: file.damage,
    unapplied: file.unapplied,
  };
}
