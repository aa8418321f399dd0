// Lists the ids of the documents that an upload has so far.

import * as z from 'zod';
import { eventsOfRun } from '../../../pipeline/store/records/run-log.ts';
import { defineTask } from '../task.ts';

export const batchDocuments = defineTask({
  input: z.strictObject({ batch: z.string() }),
  async run({ store }, { batch }): Promise<ReadonlySet<string>> {
    const ids = new Set<string>();
    for await (const event of eventsOfRun(store, batch)) if (event.event === 'taken') ids.add(event.id);
    return ids;
  },
});
