// Remembers the placement with which an index has each document, so that `push` can tell which of them an edit has moved.
// The list is too long for the state in the engine. That names it by its digest, and the store keeps it:
//
//   changes/indexes/<index>/<digest>.json
import { hash } from 'node:crypto';
import * as z from 'zod';
import { parseStored } from '#pipeline/store/objects/json.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isReadOnly, orCorruption } from '#pipeline/system/system-errors.ts';
import type { Placements } from '../search/placements.ts';

/** By the id of a document, a digest of its placement. */
export type Digests = ReadonlyMap<string, string>;

const stored = z.array(z.tuple([z.string(), z.string()]));

/** 64 bits, enough to tell a change. */
const digestOf = (value: unknown): string => hash('sha256', JSON.stringify(value)).slice(0, 16);

export const digestsOf = (placements: Placements): Digests =>
  new Map(
    Array.from(placements, ([id, { kind, meeting, successor }]) => [
      id,
      digestOf([kind, meeting, ...(successor ? ['earlier'] : [])]),
    ]),
  );

export const nameOf = (digests: Digests): string => digestOf([...digests]);

export interface SentPlacements {
  /** Empty if the list is lost or damaged, so that every document is sent again. */
  read(name: string | undefined): Promise<Digests>;
  /** Returns its name. */
  write(digests: Digests): Promise<string>;
  deleteAllBut(name: string): Promise<void>;
}

/** See `IndexInfo.identity`. */
export function sentPlacements(store: Store, identity: string): SentPlacements {
  const prefix = `changes/indexes/${digestOf(identity)}/`;
  const keyOf = (name: string): string => `${prefix}${name}.json`;
  const load = async (key: string): Promise<Digests> => {
    const bytes = await store.get(key);
    return new Map(bytes && parseStored(stored, bytes, key));
  };
  return {
    async read(name) {
      const found = name === undefined ? new Map() : await orCorruption(load(keyOf(name)));
      return found instanceof Error ? new Map() : found;
    },
    async write(digests) {
      const name = nameOf(digests);
      await store.putIfAbsent(keyOf(name), Buffer.from(JSON.stringify([...digests]))).catch((error: unknown) => {
        if (!isReadOnly(error)) throw error;
      });
      return name;
    },
    async deleteAllBut(name) {
      try {
        for (const { key } of await Array.fromAsync(store.list(prefix)))
          if (key !== keyOf(name)) await store.delete(key);
      } catch (error) {
        // An old list does no harm, and the user may not be allowed to delete.
        if (!(error instanceof MinutebookError)) throw error;
      }
    },
  };
}
