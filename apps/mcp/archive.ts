// Gives the MCP tools one catalogue, public or full, and brings it up to date before every read.

import type { DatabaseSync } from 'node:sqlite';
import { openRefresher } from '../../catalogue/live/indexer.ts';
import { readSnapshot } from '../../catalogue/live/snapshot.ts';
import { catalogueFileOf, publicCatalogueFile } from '../../catalogue/location.ts';
import { localBoundary } from '../../catalogue/protection/local.ts';
import type { Answer } from '../../catalogue/query/child.ts';
import { ask } from '../../catalogue/query/query.ts';
import { MinutebookError } from '../../pipeline/errors.ts';
import type { Checked } from '../../pipeline/public/protected-store.ts';
import { openStore } from '../../pipeline/store/objects/address.ts';
import { isS3Address } from '../../pipeline/store/objects/s3/address.ts';

export interface ArchiveOptions {
  readonly store: string;
  readonly catalogue?: string;
  readonly all?: boolean;
  /** Seconds. */
  readonly timeout: number;
}

export interface Archive {
  readonly isPublic: boolean;
  read(use: (db: DatabaseSync) => void): Promise<void>;
  query(sql: string, signal: AbortSignal): AsyncIterable<Answer>;
  close(): void;
}

/** Milliseconds that a call waits for a large update. Clients commonly give up after a minute. */
const updateWait = 20_000;

const advice = 'An assistant starts minutebook in a folder of its own, so give --store the absolute path of the store.';

export async function openArchive({ store: address, catalogue, all, timeout }: ArchiveOptions): Promise<Archive> {
  const store = await openStore(address, { create: false }).catch((error: unknown) => {
    const isMissing = error instanceof MinutebookError && error.code === 'bad_args' && !isS3Address(address);
    throw isMissing ? new MinutebookError('bad_args', error.message, { advice }) : error;
  });
  const isPublic = !all;
  const fullFile = catalogueFileOf(store, catalogue ?? null);
  const file = isPublic ? publicCatalogueFile(fullFile) : fullFile;
  const indexer = openRefresher(address);
  const protect = localBoundary(store, { catalogue: fullFile, update });

  async function update(file: string, checked?: Checked): Promise<void> {
    const { promise: tooLong, reject } = Promise.withResolvers<never>();
    using _timer = setInterval(() => {
      const { progress } = indexer;
      const count = progress && `${progress.done} of ${progress.total} documents`;
      if (count) reject(new MinutebookError('conflict', `The catalogue is being updated (${count}). Try again soon.`));
    }, updateWait);
    await Promise.race([indexer.refresh({ file, public: checked }), tooLong]);
  }

  async function read(use: (db: DatabaseSync) => void): Promise<void> {
    await update(file, isPublic ? (await protect()).checked : undefined);
    const found = await readSnapshot(file, isPublic, (db) => {
      if (db.prepare('SELECT 1 FROM documents LIMIT 1').get()) return use(db);
      throw new MinutebookError('bad_args', `The store ${store.place} has no documents. ${advice}`);
    });
    if (found === null) throw new MinutebookError('conflict', 'Another program replaced the catalogue. Try again.');
  }

  return {
    isPublic,
    read,
    async *query(sql, signal) {
      await read(() => undefined);
      yield* ask({ file, sql, signal, seconds: timeout, documentedOnly: isPublic });
    },
    close: () => void indexer.close(),
  };
}
