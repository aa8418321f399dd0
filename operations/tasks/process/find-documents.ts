// Lists the documents that an import of a web address would take, without downloading them.
import * as z from 'zod';
import type { FoundDocuments } from '../../../schemas/web.ts';
import { WebDelivery } from '../../../sources/delivery.ts';
import { webOptions } from '../../runs/options.ts';
import { defineTask } from '../task.ts';

export const findDocuments = defineTask({
  input: webOptions.extend({ address: z.string() }),
  async run({ store }, { address, ...options }, { signal }): Promise<FoundDocuments> {
    await using delivery = new WebDelivery(store, { ...options, signal });
    return await delivery.find([address]);
  },
});
