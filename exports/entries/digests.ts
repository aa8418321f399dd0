// The one comparison of what an output holds with what it should hold. A list of digests is too long for a cursor, or for
// the state in a search engine, so those name it by its own digest, and the store keeps it:
//
//   changes/digests/<number in the feed>-<name>.json    after an export
//   changes/indexes/<index>/<name>.json                 after a push
import { hash } from 'node:crypto';
import * as z from 'zod';
import { parseStored } from '#pipeline/store/objects/json.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { ignoreReadOnly, orCorruption } from '#pipeline/system/system-errors.ts';
import { entriesAfter } from '../changes/journal.ts';
import type { Entry } from './entries.ts';

/** `digest` is empty if it is unknown what the output has. `items` is the highest number of an item that it may have. */
export interface Held {
  readonly digest: string;
  readonly items: number;
}

/** By the id of each document that an output holds. */
export type Digests = ReadonlyMap<string, Held>;

/** 64 bits, enough to tell a change. */
export const digestOf = (...values: readonly unknown[]): string => hash('sha256', JSON.stringify(values)).slice(0, 16);

/** `linked` gives the values that the format takes from the catalogue. */
export const digestsOf = (shown: readonly Entry[], linked: (entry: Entry) => unknown): Digests =>
  new Map(
    shown.map((entry) => [
      entry.id,
      { digest: digestOf(entry.digest, entry.kind, entry.date, linked(entry)), items: entry.items ?? 0 },
    ]),
  );

/** The ids of those that are new, changed or gone, in order. */
export function differences(
  before: ReadonlyMap<string, Pick<Held, 'digest'>>,
  now: ReadonlyMap<string, Pick<Held, 'digest'>>,
): string[] {
  const differs = (id: string): boolean => !before.get(id)?.digest || before.get(id)?.digest !== now.get(id)?.digest;
  return [...new Set([...before.keys(), ...now.keys()])].filter(differs).sort();
}

/** The ids of the items to delete from an output that may have so many, and is to have the `shown` ones. */
export function goneItems(counts: readonly (number | undefined)[], shown: readonly { id: string }[] = []): string[] {
  const kept = new Set(shown.map(({ id }) => id));
  const length = Math.max(...counts.map((count) => count ?? 0));
  return Array.from({ length }, (_, at) => `i${at + 1}`).filter((id) => !kept.has(id));
}

/**
 * Adds every item that the change feed names after this number, because the output may have it too. Without `known`
 * and from the start, it stands in for a list that is lost.
 */
export async function withFeedAfter(store: Store, after = 0, known?: Digests): Promise<Digests> {
  const digests = new Map(known);
  for await (const { entry } of entriesAfter(store, after)) {
    const { digest = '', items = 0 } = digests.get(entry.document) ?? {};
    if (entry.op === 'upsert' || entry.op === 'delete')
      digests.set(entry.document, { digest, items: Math.max(items, entry.items, entry.removed.length) });
  }
  return digests;
}

const stored = z.array(z.tuple([z.string(), z.string(), z.int()]));

const rowsOf = (digests: Digests): z.infer<typeof stored> =>
  Array.from(digests, ([id, { digest, items }]) => [id, digest, items]);

export const nameOf = (digests: Digests): string => digestOf(rowsOf(digests));

/** Undefined if the list is lost or damaged, or that of an earlier release. */
export async function readDigests(store: Store, prefix: string, name: string): Promise<Digests | undefined> {
  const key = `${prefix}${name}.json`;
  const rows = await orCorruption(store.get(key).then((bytes) => bytes && parseStored(stored, bytes, key)));
  return Array.isArray(rows) ? new Map(rows.map(([id, digest, items]) => [id, { digest, items }])) : undefined;
}

/** Returns its name. A read-only store keeps none. */
export async function saveDigests(store: Store, prefix: string, digests: Digests): Promise<string> {
  const name = nameOf(digests);
  await store.putIfAbsent(`${prefix}${name}.json`, Buffer.from(JSON.stringify(rowsOf(digests)))).catch(ignoreReadOnly);
  return name;
}
