// The resources of a server's Archive. Its catalogue is kept up to date by an indexer process.

import type { Rebuilder } from '#pipeline/jobs/workers/rebuild.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Resources } from './context.ts';
import { type LiveCatalogue, openLiveCatalogue } from './live-catalogue.ts';
import { openWorkers } from './workers.ts';

interface LiveOptions {
  readonly store: Store;
  readonly address: string;
  /** The catalogue file, if not the default. */
  readonly catalogue?: string | undefined;
  readonly jobs: number;
}

export interface LiveResources extends Resources {
  readonly catalogue: LiveCatalogue;
}

export function openLiveResources({ store, address, catalogue: named, jobs }: LiveOptions): LiveResources {
  // The privacy check reports its own changes.
  const workers = openWorkers({ store, address, jobs }, { changed() {}, warmUp: (id) => catalogue.warmUp(id) });
  const catalogue: LiveCatalogue = openLiveCatalogue({ store, rebuilder: workers }, address, named ?? null);
  const rebuild: Rebuilder['rebuild'] = (id, override) =>
    workers.rebuild(id, override).finally(() => catalogue.changed(id));
  return {
    store,
    address,
    catalogue,
    rebuilder: { ...workers, rebuild },
    protect: catalogue.protect,
    protectAll: catalogue.protectAll,
    jobs,
    warn: (warnings) => warnings,
    close: () => workers.close().finally(catalogue.close),
  };
}
