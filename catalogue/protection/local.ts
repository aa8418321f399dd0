// Opens the boundary for a process that has no live catalogue, such as a command, a worker or the library.
import PQueue from 'p-queue';
import { openRebuilder, type Rebuilder } from '#pipeline/jobs/workers/rebuild.ts';
import type { Protect } from '#pipeline/public/protected-store.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { requireSnapshot } from '../live/snapshot.ts';
import { catalogueFileOrTemporary } from '../location.ts';
import { updateCatalogue } from '../update.ts';
import { type BoundaryHooks, type Links, openBoundary } from './boundary.ts';

interface LocalOptions extends BoundaryHooks {
  /** The full catalogue, if it is not the default one. */
  readonly catalogue?: string | undefined;
  /** Replaces the update of that catalogue, for a process that shows its progress or must not wait for SQLite. */
  readonly update?: (file: string, ids: readonly string[] | null) => Promise<unknown>;
  /** Files that are read again at the same time. Default: 1. */
  readonly jobs?: number | undefined;
}

export function localBoundary(store: Store, options: LocalOptions = {}): Protect {
  const { catalogue = null, update = (file) => updateCatalogue({ store, file }), jobs = 1 } = options;
  const links: Links = {
    update: (ids) => update(catalogueFileOrTemporary(store, catalogue), ids),
    async read(use) {
      return requireSnapshot(catalogueFileOrTemporary(store, catalogue), false, use);
    },
  };
  // Each call ends the workers that it started, so the boundary need not be closed.
  const calls = new PQueue({ concurrency: 1 });
  let rebuilder: Rebuilder;
  const protect = openBoundary({ store, rebuilder: { rebuild: (id) => rebuilder.rebuild(id) } }, links, options);
  return (id) =>
    calls.add(() => {
      rebuilder = openRebuilder({ store, address: store.place, jobs });
      return protect(id).finally(rebuilder.close);
    });
}
