// Lists the documents that an import of web addresses would take, without downloading them.
import * as z from 'zod';
import { checkFilters, webOptions } from '#operations/runs/options.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { FoundDocuments } from '#schemas/web.ts';
import { WebDelivery } from '#sources/delivery.ts';
import { type Call, defineTask } from '../task.ts';

interface Hooks {
  readonly onPage?: (pages: number, documents: number) => void;
}

/** A user looks at an address before there is a store. */
async function orEmpty(store: Store): Promise<Store> {
  try {
    await store.stat('runs/none');
    return store;
  } catch (error) {
    if (error instanceof MinutebookError && error.code === 'bad_args') return openStore(null, { create: false });
    throw error;
  }
}

export const findDocuments = defineTask({
  input: webOptions.extend({ addresses: z.array(z.string()).min(1) }),
  async run({ store }, { addresses, ...options }, { signal, onPage }: Call<Hooks>): Promise<FoundDocuments> {
    checkFilters(options, true, addresses.length);
    await using delivery = new WebDelivery(await orEmpty(store), { ...options, signal, onPage });
    return await delivery.find(addresses);
  },
});
