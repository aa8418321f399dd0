// Selects the documents of an export, one at a time.

import type { Omission } from '#pipeline/public/left-out.ts';
import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import { type PublicView, readPublicView } from '#pipeline/public/view.ts';
import type { Withheld } from '#pipeline/public/withheld.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { currentRecords, readRecord, readVersion } from '#pipeline/store/records/repository.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { Change } from '../changes/entry.ts';
import { openChangeFeed } from '../changes/feed.ts';
import type { Gone, Shown } from '../format.ts';
import type { Placement, Placements } from '../search/placements.ts';
import { type Filter, matches } from './filter.ts';

export interface Selection {
  readonly filter: Filter;
  /** Only what anyone may read. */
  readonly onlyPublic: boolean;
  /** Only documents that are cleared for publication. */
  readonly onlyCleared?: boolean;
  /** Cursor of the change feed; null for all documents. */
  readonly since: string | null;
  /** Passages instead of items. */
  readonly passages?: boolean | undefined;
}

interface CheckedSelection extends Omit<Selection, 'onlyPublic'> {
  /** Takes the place of `onlyPublic`. */
  readonly publicStore: ProtectedStore | undefined;
  /** Whether each meeting of the catalogue matches the filter. */
  readonly catalogued: ReadonlyMap<string, boolean> | undefined;
  readonly placements?: Placements | undefined;
  /** True for a document that the format leaves out, because another counts instead. */
  isSuperseded?(placement: Placement): boolean;
  /** From `differencesSince`. */
  readonly differences?: ReadonlyMap<string, ReadonlySet<string>> | undefined;
}

/** A withheld document has no meeting in the public catalogue, but must be counted and listed as withheld. */
const isSelected = ({ filter, catalogued }: CheckedSelection, record: MinutesRecord): boolean =>
  catalogued?.get(record.id) ?? matches(filter, record);

export interface Step {
  readonly shown?: Shown | null;
  readonly gone?: Gone | null;
  /** Id of a document that the filter excludes. */
  readonly passed?: string;
  readonly withheld?: readonly Withheld[];
  /** The document has a public view, but is not cleared for publication. */
  readonly uncleared?: boolean;
  readonly omission?: Omission | undefined;
  readonly superseded?: boolean;
}

/** One step for each document: shown, gone, or passed over by the filter. In the order of ids. */
export async function* documentsOf(store: Store, selection: CheckedSelection): AsyncIterable<Step> {
  if (selection.since !== null) yield* changedDocuments(store, selection, selection.since);
  else
    for await (const ref of currentRecords(store)) {
      const { id, version } = ref;
      const found = await readRecord(store, ref);
      if (found === null || !isSelected(selection, found.record)) yield { passed: id };
      else {
        const { record, ...rest } = await visible(found.record, version, selection);
        const withheldItems = found.record.items.length - (record?.items.length ?? 0);
        yield { shown: record && { record, version, changed: null, withheldItems }, ...rest };
      }
    }
}

/** How many documents there are to look at, at most: for a progress bar. */
export async function countDocuments(store: Store, { since }: Selection): Promise<number> {
  if (since !== null) return (await changesByDocument(store, since)).size;
  let count = 0;
  for await (const _ of currentRecords(store)) count += 1;
  return count;
}

/** What happened to a document since a cursor, whatever the steps. */
interface Altered {
  /** Version of its record, null if it is gone. */
  readonly version: string | null;
  readonly changed: ReadonlySet<string>;
  readonly removed: ReadonlySet<string>;
}

async function* changedDocuments(store: Store, selection: CheckedSelection, since: string): AsyncIterable<Step> {
  const altered = await changesByDocument(store, since);
  const changedIds = new Set(altered.keys());
  const { placements, publicStore, differences = linkedTo(changedIds, placements) } = selection;
  for (const document of differences.keys()) {
    const version = (placements?.get(document) ?? publicStore?.checked[document])?.version;
    if (version && !changedIds.has(document))
      altered.set(document, { version, changed: new Set(), removed: new Set() });
  }
  for (const [document, { version: named, changed, removed }] of [...altered].sort(([one], [other]) =>
    one < other ? -1 : 1,
  )) {
    // The feed does not report a new version with the same content, but only that one has been checked.
    const version = named && (selection.publicStore?.checked[document]?.version ?? named);
    const found = version === null ? null : await readVersion(store, document, version);
    if (version === null || found === null || !isSelected(selection, found.record)) {
      yield { gone: { document, items: [...changed.union(removed)], whole: true } };
      continue;
    }
    const { record, ...rest } = await visible(found.record, version, selection);
    const left = new Set(record?.items.map(({ id }) => id));
    const items = [...found.record.items.map(({ id }) => id), ...removed].filter((id) => !left.has(id));
    const gone = record === null || items.length > 0 ? { document, items, whole: record === null } : null;
    const withheldItems = found.record.items.length - left.size;
    // A clearance changes no item, but makes all of them new to the reader. So does another place in the catalogue.
    const parts = differences.get(document) ?? new Set();
    const isWhole = selection.onlyCleared || !changedIds.has(document) || parts.has('place');
    yield {
      gone,
      shown: record && {
        record,
        version,
        changed: isWhole ? left : changed.union(left.intersection(parts)),
        withheldItems,
      },
      ...rest,
    };
  }
}

/** A cursor of the change feed names no digests. It can only tell which documents take their place from a changed one. */
function linkedTo(changed: ReadonlySet<string>, placements: Placements = new Map()): Map<string, ReadonlySet<string>> {
  const linked = [...placements].filter(([, { sources, successor = '' }]) =>
    [...sources, successor].some((id) => changed.has(id)),
  );
  return new Map(linked.map(([id]) => [id, new Set()]));
}

async function changesByDocument(store: Store, since: string): Promise<Map<string, Altered>> {
  const altered = new Map<string, Altered>();
  // `exportStore` reports a stale journal.
  for await (const change of openChangeFeed(store, () => undefined).eachSince(since))
    altered.set(change.document, later(altered.get(change.document), change));
  return altered;
}

/** An item that came back is changed, one that went after it changed is gone. */
function later(before: Altered | undefined, { version, changed, removed }: Change): Altered {
  const touched = new Set(changed.map(({ item }) => item));
  return {
    version,
    changed: new Set([...(before?.changed ?? []), ...touched].filter((item) => !removed.includes(item))),
    removed: new Set([...(before?.removed ?? []), ...removed].filter((item) => !touched.has(item))),
  };
}

async function visible(
  record: MinutesRecord,
  version: string,
  { publicStore, onlyCleared, placements, isSuperseded }: CheckedSelection,
): Promise<PublicView & Pick<Step, 'uncleared' | 'omission' | 'superseded'>> {
  const placement = placements?.get(record.id);
  if (placement && isSuperseded?.(placement)) return { record: null, withheld: [], superseded: true };
  if (!publicStore) return { record, withheld: [] };
  const view = await readPublicView(publicStore, record, version, { clearance: onlyCleared ? 'required' : undefined });
  const { record: shown, withheld, uncleared, omission } = view;
  return { record: shown, withheld, uncleared, omission };
}
