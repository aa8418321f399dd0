// The resources of an Archive in a process that has no live catalogue. Each is loaded at its first use.
import os from 'node:os';
import { openStore } from '#pipeline/store/objects/address.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isUpgradeDue } from '../upgrade/due.ts';
import type { Resources } from './context.ts';
import { deferredStore } from './deferred-store.ts';
import { openLocalCatalogue } from './local-catalogue.ts';
import type { ArchiveOptions } from './options.ts';
import { openWorkers } from './workers.ts';

export async function openLocalResources(options: ArchiveOptions, given?: Store): Promise<Resources> {
  const { store: address, jobs = os.availableParallelism(), update = 'each-task' } = options;
  const store = given ?? (await storeOf(options));
  const catalogue = openLocalCatalogue(store, { ...options, jobs: Math.min(jobs, os.availableParallelism()) });
  const rebuilder = openWorkers({ store, address, jobs: Math.min(jobs, os.availableParallelism()) }, catalogue);
  return {
    store,
    address,
    catalogue,
    rebuilder,
    protect: catalogue.protect,
    protectAll: catalogue.protect,
    jobs,
    warn(warnings) {
      options.onWarnings?.(warnings);
      return warnings;
    },
    async createStore() {
      const created = await openStore(address, { create: true });
      // The catalogue and the workers hold the deferred store already.
      if (options.create === 'later') Object.assign(store, await tellIfDue(created, options));
    },
    ...(update === 'each-task' && { beforeTask: catalogue.allChanged }),
    close: () => rebuilder.close().finally(catalogue.close),
  };
}

async function tellIfDue(store: Store, { onUpgradeDue }: ArchiveOptions): Promise<Store> {
  if (onUpgradeDue && (await isUpgradeDue(store))) onUpgradeDue();
  return store;
}

async function storeOf(options: ArchiveOptions): Promise<Store> {
  const { store: address, create, catalogue, update } = options;
  if (create === 'later' || (update === 'never' && catalogue !== undefined)) return deferredStore(address);
  try {
    return await tellIfDue(await openStore(address, { create: false }), options);
  } catch (error) {
    if (!(create && error instanceof MinutebookError && error.code === 'bad_args')) throw error;
    return openStore(address, { create: true });
  }
}
