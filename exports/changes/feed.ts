// The change feed: lists the changes after a cursor, so that an external index can follow the store.

import type { Listing } from '#catalogue/inventory.ts';
import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { storedFailure } from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isReadOnly } from '#pipeline/system/system-errors.ts';
import { exportLimits } from '../limits.ts';
import type { Change, FailureChange, JournalEntry } from './entry.ts';
import { entriesAfter, feedName } from './journal.ts';
import { nothingKnown, type Reader, updateJournal } from './update.ts';

export interface ChangePage<Shown = Change> {
  readonly changes: readonly Shown[];
  /** Where to go on: hand it in the next time. */
  readonly cursor: string;
  /** True if there are more changes at once. */
  readonly more: boolean;
}

/** The change feed of a store. A server keeps one open: it remembers how far the journal was read. */
export interface ChangeFeed {
  /**
   * At most `limit` changes since a cursor (null or `0`: from the beginning), oldest first. Whoever takes them in, in their
   * order, and keeps the cursor with what was taken in, has exactly the documents of the store; taking some in twice does
   * no harm. Rejects with `bad_args` for a cursor that is none of this store.
   */
  since(cursor: string | null, limit?: number, publicStore?: ProtectedStore): Promise<ChangePage>;
  /** The same with the failures, which are never public. */
  withFailures(cursor: string | null, limit?: number): Promise<ChangePage<Change | FailureChange>>;
  /** All changes since a cursor, page after page. */
  eachSince(cursor: string | null): AsyncIterable<Change>;
  /**
   * The cursor behind all that the store holds now. Public output passes `publicStore` here or to `since`, so that a
   * document also counts as changed when it is held or released. Other output may pass `listing`, which spares listing the store.
   */
  head(publicStore?: ProtectedStore, listing?: Listing): Promise<string>;
}

/**
 * Reading the feed first brings the journal up to date. On a read-only store that can fail: then `onStale` is called and
 * the journal is served as it is. Without `onStale`, the call rejects with `store_unavailable`.
 */
export function openChangeFeed(store: Store, onStale?: () => void): ChangeFeed {
  const tolerateReadOnly = (error: unknown): void => {
    if (onStale === undefined || !isReadOnly(error)) throw error;
    onStale();
  };
  const known = nothingKnown();
  let updating: Promise<void> = Promise.resolve();
  /** One update after the other; a failed one is told to whoever asked for it, and tried again by the next. */
  const update = (reader: Reader): Promise<void> => {
    const again = (): Promise<void> => updateJournal(store, known, reader).catch(tolerateReadOnly);
    updating = updating.then(again, again);
    return updating;
  };
  const read = async <Shown>(
    cursor: string | null,
    limit: number | undefined,
    reader: Reader,
    view: View<Shown>,
  ): Promise<ChangePage<Shown>> => {
    const name = await feedName(store);
    const most = Math.min(Math.max(1, limit ?? exportLimits.changesPerPage), exportLimits.mostChangesPerPage);
    const after = numberOf(cursor, cursorOf(name, Number.MAX_SAFE_INTEGER));
    const page = await pageAfter(store, name, after, most, view);
    if (page.more && !reader.publicStore) return page;
    // Only who has read the journal to its end needs to know what happened since it was written.
    await update(reader);
    if (after > known.last) throw foreign(cursor);
    return pageAfter(store, name, after, most, view);
  };
  const since: ChangeFeed['since'] = (cursor, limit, publicStore) => read(cursor, limit, { publicStore }, changeOf);
  return {
    since,
    withFailures: (cursor, limit) =>
      read(cursor, limit, { failures: true }, (at, entry) => changeOrFailureOf(store, at, entry)),
    eachSince: (cursor) => eachChange(since, cursor),
    async head(publicStore, listing) {
      await update({ publicStore, trustsCheck: true, listing });
      const name = await feedName(store).catch(tolerateReadOnly);
      return name === undefined ? '0' : cursorOf(name, known.last);
    },
  };
}

/** What a reader gets of an entry, or null. */
type View<Shown> = (cursor: string, entry: JournalEntry) => Shown | null | Promise<Shown | null>;

function changeOf(cursor: string, { op, held: _held, answer: _answer, ...rest }: JournalEntry): Change | null {
  return op === 'upsert' || op === 'delete' ? { cursor, op, ...rest } : null;
}

/** The journal has no file name or message, so that `remove` leaves none. A failure that is gone since is skipped. */
async function changeOrFailureOf(
  store: Store,
  cursor: string,
  entry: JournalEntry,
): Promise<Change | FailureChange | null> {
  const { op, document, version } = entry;
  if (op === 'resolved') return { cursor, op, document };
  if (op !== 'failure' || version === null) return changeOf(cursor, entry);
  const failure = await storedFailure(store, document, version);
  return failure && { cursor, op, document, failure };
}

async function pageAfter<Shown>(
  store: Store,
  name: string,
  after: number,
  most: number,
  view: View<Shown>,
): Promise<ChangePage<Shown>> {
  const changes: Shown[] = [];
  let last = after;
  for await (const { number, entry } of entriesAfter(store, after)) {
    const change = await view(cursorOf(name, number), entry);
    // One more than was asked for tells that there is more.
    if (change && changes.length === most) return { changes, cursor: cursorOf(name, last), more: true };
    if (change) changes.push(change);
    last = number;
  }
  return { changes, cursor: cursorOf(name, last), more: false };
}

/** Page after page. */
export async function* eachChange<Shown>(
  pageSince: (cursor: string | null) => Promise<ChangePage<Shown>>,
  cursor: string | null,
): AsyncIterable<Shown> {
  for (let page = await pageSince(cursor); ; page = await pageSince(page.cursor)) {
    yield* page.changes;
    if (!page.more) return;
  }
}

const cursorOf = (name: string, number: number): string => `${name}-${number}`;
/** That of an export has a third part. */
const cursorForm = /^([0-9a-f]{8})-(\d{1,12})(?:-[0-9a-f]{16})?(?:-public)?$/;

/** Throws `bad_args` unless it is a cursor of the same feed as `head`, and not ahead of that. */
export function numberOf(cursor: string | null, head: string): number {
  if (cursor === null || cursor === '0') return 0;
  const [[, feed, digits], [name, last]] = [cursorForm.exec(cursor) ?? [], head.split('-')];
  if (feed !== name || Number(digits) > Number(last)) throw foreign(cursor);
  return Number(digits);
}

function foreign(cursor: string | null): MinutebookError {
  return new MinutebookError(
    'bad_args',
    `${JSON.stringify(cursor)} is not a cursor of this store. Start again without a cursor and with an empty index.`,
  );
}

const feeds = new WeakMap<Store, ChangeFeed>();

/** For a process that pushes again and again, and should read each entry of the journal once. */
export const lastingFeed = (store: Store): ChangeFeed => feeds.getOrInsertComputed(store, () => openChangeFeed(store));
