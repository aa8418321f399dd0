// The append-only history of a document: which versions were requested, and the checksums of its records.
//
//   history/<id>/000001.request.<version>      an import, upload, retry or re-extraction asked for this version
//   history/<id>/000002.refresh.<version>      a server or worker asked for it after an upgrade
//   history/<id>/sha256.<version>.<digest>     the checksum of that version's record
//
// Entries are empty objects. All their data is in the key, so a listing reads the history without one GET.
import { keys } from '../store/keys.ts';
import type { Store } from '../store/store.ts';

/** Concurrent writers may pick the same number. Key order then decides, so a `request` beats a `refresh`. */
export type RequestKind = 'refresh' | 'request';

export interface History {
  /** Requested versions, most recent first, each once. */
  readonly requested: readonly string[];
  readonly lastNumber: number;
  /** By version. There are several when copies of a PDF with different file names were processed at the same time. */
  readonly checksums: ReadonlyMap<string, readonly string[]>;
}

/** Fixed width, so that key order is numeric order. Only a change of version uses up a number. */
const numberDigits = 6;
const requestName = /^(\d{6})\.(?:refresh|request)\.(.{1,120})$/;
const checksumName = /^sha256\.(.{1,120})\.([0-9a-f]{64})$/;

/** Parses one document's history keys, given in key order. */
export function parseHistory(objects: readonly { readonly key: string }[]): History {
  const requested: string[] = [];
  const checksums = new Map<string, string[]>();
  let lastNumber = 0;
  for (const { key } of objects) {
    const name = key.slice(key.lastIndexOf('/') + 1);
    const [, number, version] = requestName.exec(name) ?? [];
    if (version !== undefined) {
      requested.push(version);
      lastNumber = Number(number);
    }
    const [, recorded, digest] = checksumName.exec(name) ?? [];
    if (recorded !== undefined && digest !== undefined)
      checksums.set(recorded, [...(checksums.get(recorded) ?? []), digest]);
  }
  return { requested: [...new Set(requested.reverse())], lastNumber, checksums };
}

export async function readHistory(store: Store, id: string): Promise<History> {
  return parseHistory(await Array.fromAsync(store.list(keys.history(id, ''))));
}

/** Appends a request to the history that the caller has read, unless `version` is already the most recent one. */
export async function appendRequest(
  store: Store,
  { id, history }: { readonly id: string; readonly history: History },
  version: string,
  kind: RequestKind = 'request',
): Promise<void> {
  if (history.requested[0] === version) return;
  const number = String(history.lastNumber + 1).padStart(numberDigits, '0');
  await store.putIfAbsent(keys.history(id, `${number}.${kind}.${version}`), new Uint8Array());
}

export async function appendChecksum(store: Store, id: string, version: string, sha256: string): Promise<void> {
  await store.putIfAbsent(keys.history(id, `sha256.${version}.${sha256}`), new Uint8Array());
}
