// Groups the documents of a store by template.
import * as z from 'zod';
import { groupByTemplate } from '../../../pipeline/profiles/templates.ts';
import { currentRecords } from '../../../pipeline/store/records/repository.ts';
import type { ProgressHooks } from '../progress.ts';
import { type Call, defineTask } from '../task.ts';

export const templates = defineTask({
  input: z.strictObject({}),
  async run({ store }, _, { signal, startProgress }: Call<ProgressHooks>) {
    const records = await Array.fromAsync(currentRecords(store));
    const progress = startProgress?.(records.length);
    return groupByTemplate(store, records, { signal, onDocument: () => progress?.add() }).finally(progress?.end);
  },
});
