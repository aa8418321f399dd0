// Keeps the whole text of the latest report that was too long to show.
import * as z from 'zod';
import { keys } from '../../../pipeline/store/objects/keys.ts';
import { defineTask } from '../task.ts';

export const saveReport = defineTask({
  input: z.strictObject({ text: z.string() }),
  async run({ store }, { text }): Promise<void> {
    await store.delete(keys.lastReport);
    await store.putIfAbsent(keys.lastReport, Buffer.from(text));
  },
});

export const lastReport = defineTask({
  input: z.strictObject({}),
  async run({ store }): Promise<string | null> {
    const bytes = await store.get(keys.lastReport);
    return bytes && Buffer.from(bytes).toString();
  },
});
