// Keeps the server's public catalogue in step with the documents that the boundary has checked.
import PQueue from 'p-queue';
import type { IndexerProgress } from '#catalogue/live/child.ts';
import { openRefresher } from '#catalogue/live/indexer.ts';
import { revisionOf } from '#catalogue/live/snapshot.ts';
import type { Checked, Protect } from '#pipeline/public/protected-store.ts';

interface PublicCatalogue {
  /** Resolves when the file may be served. */
  update(file: string): Promise<void>;
  status(): { progress: IndexerProgress; error: string | null };
  close(): Promise<unknown>;
}

/** Above this many documents, listing the store is cheaper than looking each one up. */
const maxLookups = 2_000;

export function openPublicCatalogue(address: string, protect: Protect): PublicCatalogue {
  const indexer = openRefresher(address);
  const updates = new PQueue({ concurrency: 1 });
  let indexed: { checked: Checked; revision: string | null } | undefined;
  let latest: Checked;
  let error: string | null = null;
  async function index(file: string, checked: Checked): Promise<void> {
    // Another process may have written or deleted the file.
    const before = indexed?.revision === revisionOf(file) ? indexed.checked : undefined;
    if (before === checked) return;
    const changed = Object.keys({ ...before, ...checked }).filter((id) =>
      (['fingerprint', 'hold', 'isTakenDown'] as const).some((key) => before?.[id]?.[key] !== checked[id]?.[key]),
    );
    await indexer.refresh({
      file,
      public: checked,
      only: before && changed.length <= maxLookups ? changed : undefined,
    });
    indexed = { checked, revision: revisionOf(file) };
  }
  return {
    async update(file) {
      latest = (await protect()).checked;
      await updates
        .add(() => index(file, latest))
        .catch((cause: Error) => {
          error = cause.message;
          throw cause;
        });
      error = null;
    },
    status: () => ({ progress: indexer.progress, error }),
    close: indexer.close,
  };
}
