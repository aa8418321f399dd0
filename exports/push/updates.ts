// Converts the change feed to upserts and deletions of search documents, in feed order.

import { Readable } from 'node:stream';
import type { Omission } from '#pipeline/public/left-out.ts';
import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import { readCurrentView } from '#pipeline/public/view.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState, readRecord, readVersion } from '#pipeline/store/records/repository.ts';
import { shownAs } from '#schemas/papers.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { Change } from '../changes/entry.ts';
import type { ChangeFeed } from '../changes/feed.ts';
import { readPassages } from '../passages/read.ts';
import { type Replacement, replacementOf } from '../passages/replacements.ts';
import type { FeedDocument } from '../search/feed.ts';
import { searchDocument, searchId } from '../search/item-document.ts';
import type { Placement, Placements } from '../search/placements.ts';
import { pushLimits } from './limits.ts';

/** Without item hashes, which would take most of the memory. */
export type PendingChange = Omit<Change, 'changed'>;

interface Audience {
  /** Set for the public view. */
  readonly publicStore: ProtectedStore | undefined;
  readonly onlyCleared: boolean;
  readonly placements: Placements;
}

export interface Update {
  readonly cursor: string;
  /** Set for the last change of a document. */
  readonly completes?: string;
  readonly upserts: readonly FeedDocument[];
  readonly deletions: readonly string[];
  /** Takes the place of `deletions` for passages. */
  readonly replaced?: Replacement;
  /** The document has a public view, but is not cleared for publication. */
  readonly uncleared?: boolean;
  /** It shows words that may be a masked name. */
  readonly undecided?: boolean;
  readonly outdated?: boolean;
  readonly damaged?: boolean;
  readonly omission?: Omission | undefined;
}

export function pendingChanges(feed: ChangeFeed, cursor: string): Promise<PendingChange[]> {
  return Array.fromAsync(feed.eachEntered(cursor), ({ changed: _, ...change }) => change);
}

/** Stands for a document whose record is the same, but whose placement has changed. It leaves the cursor where it is. */
export function resending(document: string, { version, items, successor }: Placement, cursor: string): PendingChange {
  return { op: 'upsert', document, version, sha256: null, items: successor ? items : 0, removed: [], cursor };
}

/**
 * Only the last change of a document sends items, so text that was since closed or removed never appears. Earlier
 * changes still send their deletions, because a push may resume after any of them.
 */
export function updatesOf(store: Store, changes: readonly PendingChange[], audience: Audience): AsyncIterable<Update> {
  const lastChanges = new Map(changes.map((change) => [change.document, change]));
  const updateOf = async (change: PendingChange): Promise<Update> => {
    const last = lastChanges.get(change.document) ?? change;
    // Items are numbered from 1, so deletions need no record.
    const items = new Set(Array.from({ length: last.items }, (_, index) => `i${index + 1}`));
    const { record, ...flags } = change === last ? await visible(store, change, audience) : { record: null };
    const { kind, meeting } = audience.placements.get(change.document) ?? {};
    const shown = record && shownAs(record, kind);
    const withheld = change === last ? items.difference(new Set(record?.items.map(({ id }) => id))) : [];
    const gone = [...change.removed.filter((id) => !items.has(id)), ...withheld];
    return {
      cursor: change.cursor,
      ...(change === last && { completes: change.document }),
      ...flags,
      upserts: shown?.items.map((item) => searchDocument(shown, item, meeting)) ?? [],
      deletions: gone.map((id) => searchId(change.document, id)),
    };
  };
  return Readable.from(changes).map(updateOf, { concurrency: pushLimits.concurrentReads });
}

/** The last change of a document replaces all of its passages, so the earlier ones need to send nothing. */
export function passageUpdatesOf(
  store: Store,
  changes: readonly PendingChange[],
  audience: Audience,
): AsyncIterable<Update> {
  const { publicStore, placements } = audience;
  const lastChanges = new Map(changes.map((change) => [change.document, change]));
  const updateOf = async (change: PendingChange): Promise<Update> => {
    const { cursor, document } = change;
    if (change !== lastChanges.get(document)) return { cursor, upserts: [], deletions: [] };
    const { record, version, ...flags } = await visible(store, change, audience);
    const { kind, meeting: linked } = placements.get(document) ?? {};
    const shown = record && shownAs(record, kind);
    const upserts = shown && version ? await readPassages(store, publicStore, { record: shown, version, linked }) : [];
    return {
      cursor,
      completes: document,
      ...flags,
      upserts,
      deletions: [],
      replaced: replacementOf(document, upserts),
    };
  };
  return Readable.from(changes).map(updateOf, { concurrency: pushLimits.concurrentReads });
}

interface Visible extends Pick<Update, 'uncleared' | 'undecided' | 'outdated' | 'damaged' | 'omission'> {
  readonly record: MinutesRecord | null;
  /** Of the stored record. */
  readonly version?: string | null | undefined;
}

async function visible(
  store: Store,
  change: PendingChange,
  { publicStore, onlyCleared, placements }: Audience,
): Promise<Visible> {
  if (placements.get(change.document)?.successor) return { record: null };
  if (!publicStore) return recordOf(store, change);
  const clearance = onlyCleared ? 'required' : undefined;
  const view = change.version === null ? null : await readCurrentView(publicStore, change.document, { clearance });
  if (view === null) return { record: null };
  const { record, outdated, uncleared, withheld, omission } = view;
  if (withheld[0]?.damaged) return { record, damaged: true };
  if (outdated) return { record, outdated };
  const undecided = record !== null && view.hasUndecidedMatches === true;
  return { record, uncleared, undecided, omission, version: publicStore.checked[change.document]?.version };
}

async function recordOf(store: Store, { document, version, sha256 }: PendingChange): Promise<Visible> {
  if (version === null) return { record: null };
  const named = await readVersion(store, document, version);
  if (named !== null) return { record: named.record, version };
  // The feed does not report a new version with the same content, and the old one may have been deleted since.
  const { record: current } = await documentState(store, document);
  const loaded = await readRecord(store, current);
  return { record: loaded?.contentHash() === sha256 ? loaded.record : null, version: current?.version };
}
