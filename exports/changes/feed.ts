// The change feed: lists the changes after a cursor, so that an external index can follow the store.

import { MinutebookError } from '../../pipeline/errors.ts';
import type { ProtectedStore } from '../../pipeline/public/protected-store.ts';
import type { Store } from '../../pipeline/store/objects/store.ts';
import { isReadOnly } from '../../pipeline/system-errors.ts';
import { exportLimits } from '../limits.ts';
import type { Change } from './entry.ts';
import { entriesAfter, feedName } from './journal.ts';
import { nothingKnown, updateJournal } from './update.ts';

export interface ChangePage {
  readonly changes: readonly Change[];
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
  /** All changes since a cursor, page after page. */
  eachSince(cursor: string | null): AsyncIterable<Change>;
  /**
   * The cursor behind all that the store holds now. Public output passes `publicStore` here or to `since`, so that a
   * document also counts as changed when it is held or released.
   */
  head(publicStore?: ProtectedStore): Promise<string>;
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
  const update = (publicStore?: ProtectedStore): Promise<void> => {
    const again = (): Promise<void> => updateJournal(store, known, publicStore).catch(tolerateReadOnly);
    updating = updating.then(again, again);
    return updating;
  };
  const since = async (cursor: string | null, limit?: number, publicStore?: ProtectedStore): Promise<ChangePage> => {
    const name = await feedName(store);
    const most = Math.min(Math.max(1, limit ?? exportLimits.changesPerPage), exportLimits.mostChangesPerPage);
    const after = numberOf(cursor, name);
    const page = await pageAfter(store, name, after, most);
    if (page.more && !publicStore) return page;
    // Only who has read the journal to its end needs to know what happened since it was written.
    await update(publicStore);
    if (after > known.last) throw foreign(cursor);
    return pageAfter(store, name, after, most);
  };
  return {
    since,
    async *eachSince(cursor) {
      for (let page = await since(cursor); ; page = await since(page.cursor)) {
        yield* page.changes;
        if (!page.more) return;
      }
    },
    async head(publicStore) {
      await update(publicStore);
      const name = await feedName(store).catch(tolerateReadOnly);
      return name === undefined ? '0' : cursorOf(name, known.last);
    },
  };
}

async function pageAfter(store: Store, name: string, after: number, most: number): Promise<ChangePage> {
  const changes: Change[] = [];
  let last = after;
  for await (const { number, entry } of entriesAfter(store, after)) {
    const { op, held: _held, answer: _answer, ...rest } = entry;
    // One more than was asked for tells that there is more.
    if (op !== 'kept' && changes.length === most) return { changes, cursor: cursorOf(name, last), more: true };
    if (op !== 'kept') changes.push({ cursor: cursorOf(name, number), op, ...rest });
    last = number;
  }
  return { changes, cursor: cursorOf(name, last), more: false };
}

const cursorOf = (name: string, number: number): string => `${name}-${number}`;
const cursorForm = /^([0-9a-f]{8})-(\d{1,12})$/;

function numberOf(cursor: string | null, name: string): number {
  if (cursor === null || cursor === '0') return 0;
  const [, feed, digits] = cursorForm.exec(cursor) ?? [];
  if (feed !== name) throw foreign(cursor);
  return Number(digits);
}

function foreign(cursor: string | null): MinutebookError {
  return new MinutebookError(
    'bad_args',
    `${JSON.stringify(cursor)} is not a cursor of this store. Start again without a cursor and with an empty index.`,
  );
}
