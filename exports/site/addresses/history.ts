// The addresses and names that the websites of a store have had. They are kept in the store, because a site that the app
// builds has no lasting folder.
import { gunzipSync, gzipSync } from 'node:zlib';
import * as z from 'zod';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { isReadOnly } from '#pipeline/system/system-errors.ts';

const address = z.object({
  /** What the page was about: the short id of a document, with `#` and a part of it for a member or a matter. */
  anchors: z.array(z.string()),
  /** Of a member or a matter: the folder of a body whose names went into the path. */
  body: z.string().optional(),
  /** The most pages that its list has had, if there were several. */
  pages: z.int().optional(),
  /** Of a meeting: the short id of the version after which its entries in feeds are named. */
  first: z.string().optional(),
  /** Of a document: when a site first had it. */
  since: z.string().optional(),
  /** Of a body: the id of its feed. */
  feed: z.string().optional(),
});
export type Address = z.infer<typeof address>;

const shownName = z.object({
  field: z.enum(['organization', 'name']),
  name: z.string(),
  /** By the short id of each of its documents, a digest of the names that it prints. Null if that is unknown. */
  headings: z.record(z.string(), z.string().nullable()),
  /** A digest of the edits of bodies, likewise. */
  edits: z.string().nullable(),
  /** The linking had already chosen another. */
  isKept: z.boolean(),
});
export type ShownName = z.infer<typeof shownName>;

const history = z.object({
  formatVersion: z.literal(1),
  addresses: z.record(z.string(), address),
  names: z.array(shownName),
  /** The ids of the other feeds, by a digest of the site's selection and their path. */
  feeds: z.record(z.string(), z.string()).default({}),
});
export type History = Omit<z.infer<typeof history>, 'formatVersion'>;

interface StoredHistory extends History {
  /** A read-only store keeps none. */
  save(next: History): Promise<void>;
}

export const documentOf = (anchor: string): string => anchor.split('#')[0] ?? '';
export const partOf = (anchor: string): string => anchor.split('#')[1] ?? '';

/** Sites with unapproved documents have their own, so that a preview cannot name anything on the real site. */
export async function readHistory(store: Store, unreviewed: boolean): Promise<StoredHistory> {
  const prefix = keys.siteHistory(unreviewed ? 'unreviewed' : 'approved');
  const stored = await Array.fromAsync(store.list(prefix), ({ key }) => key);
  const [latest] = stored.slice(-1);
  const found = parsed(latest === undefined ? null : await store.get(latest));
  return {
    ...found,
    async save(next) {
      if (JSON.stringify(next) === JSON.stringify(found)) return;
      const revision = String(Number(latest?.slice(prefix.length).split('.')[0] ?? 0) + 1).padStart(6, '0');
      const bytes = gzipSync(JSON.stringify({ formatVersion: 1, ...next }));
      try {
        await store.putIfAbsent(`${prefix}${revision}.json.gz`, bytes);
        for (const stale of stored) await store.delete(stale);
      } catch (error) {
        if (!isReadOnly(error)) throw error;
      }
    },
  };
}

/** A damaged one counts as none, and is made again from the folder of the site. */
function parsed(bytes: Uint8Array | null): History {
  try {
    const { addresses, names, feeds } = history.parse(bytes && JSON.parse(gunzipSync(bytes).toString()));
    return { addresses, names, feeds };
  } catch {
    return { addresses: {}, names: [], feeds: {} };
  }
}
