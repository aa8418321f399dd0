// Stores the ordered list of versions of each meeting that has several.
//
//   versions/<revision>.json
//   successions/<later>.<earlier>   empty; what earlier releases stored instead
import * as z from 'zod';
import { readRevision, revise } from '#pipeline/store/objects/revisions.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState } from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';

const id = z.string().regex(/^[0-9a-f]{64}$/);

const versionList = z.strictObject({
  /** The last one counts. A removed document stays listed, so that its address forwards and it cannot displace another. */
  versions: z.array(
    z.strictObject({
      id,
      /** The version that took its place. Without one, it is listed only as long as its body, date and text prove it. */
      replacedBy: id.optional(),
      /** A person has put it before that one. */
      isOrdered: z.literal(true).optional(),
    }),
  ),
});
export type VersionList = z.infer<typeof versionList>;

const storedVersions = z.strictObject({
  formatVersion: z.literal(1),
  lists: z.array(versionList),
  /** Pairs of documents that a person has said to be two meetings. */
  apart: z.array(z.tuple([id, id])),
  /** The keys of lost corrections that a person has dismissed. */
  dismissed: z.array(z.string()),
});
export type StoredVersions = z.infer<typeof storedVersions>;

export const noVersions: StoredVersions = { formatVersion: 1, lists: [], apart: [], dismissed: [] };

const prefix = 'versions/';

export const idsIn = ({ versions }: VersionList): string[] => versions.map((version) => version.id);

/** The earlier versions that a person has put in their place, in that order. */
export const orderedIn = ({ lists }: StoredVersions): string[] =>
  lists.flatMap(({ versions }) => versions.flatMap((each) => (each.isOrdered ? each.id : [])));

/** The versions whose place another has taken. */
export const replacedIn = ({ lists }: StoredVersions): string[] =>
  lists.flatMap(({ versions }) => versions.flatMap((each) => (each.replacedBy ? each.id : [])));

/** What the links depend on. Each is its kind and the ids, with commas between them. */
export const choicesIn = (stored: StoredVersions): string[] => [
  ...orderedIn(stored).map((each) => `order,${each}`),
  ...replacedIn(stored).map((each) => `replaced,${each}`),
  ...stored.apart.map((pair) => `apart,${pair}`),
];

export async function readVersions(store: Store): Promise<StoredVersions> {
  const { keys, value } = await readRevision(store, prefix, storedVersions);
  if (!(value instanceof Error)) return value ?? { ...noVersions, lists: await listsOfSuccessions(store) };
  throw new MinutebookError('store_corrupt', `The list of versions, ${keys.at(-1)}, is damaged.`, {
    advice: 'Restore it from a backup. If you delete it, minutebook orders the versions anew, without your choices.',
  });
}

/** A test of whether each of the documents is still in the store. */
export async function existingIn(store: Store, ids: readonly string[]): Promise<(id: string) => boolean> {
  const states = await Array.fromAsync(ids, (each) => documentState(store, each));
  const existing = new Set(states.flatMap((state) => (state.record === null ? [] : state.id)));
  return (each) => existing.has(each);
}

/** `change` is called again if another process was faster. */
export async function changeVersions(store: Store, change: (current: StoredVersions) => StoredVersions): Promise<void> {
  const first = await readVersions(store);
  const [isSame, successions] = [JSON.stringify(change(first)) === JSON.stringify(first), await successionKeys(store)];
  if (isSame && successions.length === 0) return;
  await revise(store, prefix, storedVersions, (current = first) => change(current));
  for (const key of successions) await store.delete(key);
}

const successionKeys = async (store: Store): Promise<string[]> =>
  (await Array.fromAsync(store.list('successions/'), ({ key }) => key)).filter((key) => /\/\w{64}\.\w{64}$/.test(key));

/** One for each document that has replaced others. Those that overlap are joined when they are stored. */
async function listsOfSuccessions(store: Store): Promise<VersionList[]> {
  const pairs = (await successionKeys(store)).map((key) => key.split(/[/.]/));
  return Array.from(
    Map.groupBy(pairs, ([, later = '']) => later),
    ([later, own]) => ({
      versions: [...own.map(([, , earlier = '']) => ({ id: earlier, replacedBy: later })), { id: later }],
    }),
  );
}
