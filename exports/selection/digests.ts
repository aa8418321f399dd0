// Tells `--since` which documents the catalogue shows differently, after a merge, a rename or a new version.
// The cursor of an export ends with the name of a list in the store:
//
//   changes/digests/<number in the feed>-<name>.json
import { hash } from 'node:crypto';
import * as z from 'zod';
import { requireSnapshot } from '#catalogue/live/snapshot.ts';
import { parseStored } from '#pipeline/store/objects/json.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { isReadOnly, orCorruption } from '#pipeline/system/system-errors.ts';
import { factDigests } from '../dataset/facts.ts';
import type { Placements } from '../search/placements.ts';

const stored = z.record(z.string(), z.record(z.string(), z.string()));

/** By the id of a document: a digest of its `place`, of its `rows`, and one by the id of each item with decisions. */
export type Digests = z.infer<typeof stored>;

const prefix = 'changes/digests/';
/** The export after a cursor whose list is gone has every document. */
const keptLists = 50;

const digestOf = (value: unknown): string => hash('sha256', JSON.stringify(value)).slice(0, 16);

function keyOf(cursor: string): string | null {
  const [, number, name] = /-(\d+)-([0-9a-f]{16})$/.exec(cursor) ?? [];
  return number === undefined ? null : `${prefix}${number.padStart(12, '0')}-${name}.json`;
}

/** `tables` names the catalogue for a format that holds its rows. They count as in a file of the dataset. */
export async function digestsOf(
  placements: Placements,
  tables: { readonly file: string; readonly isPublic: boolean } | undefined,
): Promise<Digests> {
  const digests: Digests = {};
  for (const [id, { kind, successor, meeting }] of placements) {
    const { items = {}, ...place } = meeting;
    const own = Object.entries(items).map(([item, fields]) => [item, digestOf(fields)]);
    digests[id] = { place: digestOf([kind, !successor, place]), ...Object.fromEntries(own) };
  }
  if (tables)
    await requireSnapshot(tables.file, tables.isPublic, (db) => {
      const facts = factDigests(db);
      for (const [id, own] of Object.entries(digests)) own.rows = digestOf(facts.get(id) ?? null);
    });
  return digests;
}

/** Returns the cursor of the export. `head` is that of the change feed. */
export async function saveDigests(store: Store, head: string, digests: Digests): Promise<string> {
  const cursor = `${head}-${digestOf(digests)}`;
  const key = keyOf(cursor);
  if (key === null) return head;
  try {
    if ((await store.putIfAbsent(key, Buffer.from(JSON.stringify(digests)))) === 'written')
      for (const old of (await Array.fromAsync(store.list(prefix))).slice(0, -keptLists)) await store.delete(old.key);
  } catch (error) {
    if (!isReadOnly(error)) throw error;
  }
  return cursor;
}

/** By the id of each document that differs since the cursor, what does. Undefined for a cursor of the change feed. */
export async function differencesSince(
  store: Store,
  cursor: string,
  now: Digests,
): Promise<Map<string, Set<string>> | undefined> {
  const key = keyOf(cursor);
  if (key === null) return undefined;
  if (cursor.endsWith(digestOf(now))) return new Map();
  const found = await orCorruption(store.get(key).then((bytes) => bytes && parseStored(stored, bytes, key)));
  const before = found === null || found instanceof Error ? {} : found;
  const differences = Object.keys({ ...before, ...now }).map((id) => {
    const parts = Object.keys({ ...before[id], ...now[id] }).filter((part) => before[id]?.[part] !== now[id]?.[part]);
    return [id, new Set(parts)] as const;
  });
  return new Map(differences.filter(([, parts]) => parts.size > 0));
}
