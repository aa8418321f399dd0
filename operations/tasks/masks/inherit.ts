// Passes masks and closures on to other versions now, so that the user learns of it from the command that caused it.
// No output depends on this, because the privacy check runs before each.

import { Readable } from 'node:stream';
import * as z from 'zod';
import type { Store } from '#pipeline/store/objects/store.ts';
import { inputNumber } from '#pipeline/store/records/history.ts';
import { allHistoryObjects } from '#pipeline/store/records/history-listing.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { defineTask } from '../task.ts';

export const inheritEarly = defineTask({
  input: z.strictObject({
    always: z.boolean().default(false).describe('without first searching the store for something to pass on'),
  }),
  /** `problem` says why they have not reached the other versions. */
  async run({ store, protect }, { always }): Promise<{ problem: string | null }> {
    const hides = async ({ key }: { key: string }): Promise<boolean> =>
      inputNumber(key) > 0 && /"op":"(?:mask|close)"/.test(Buffer.from((await store.get(key)) ?? []).toString());
    try {
      if (
        always ||
        (await Readable.from(allHistoryObjects(store)).some(hides, { concurrency: 16 })) ||
        (await mayProtectFiles(store))
      )
        await protect(null);
      return { problem: null };
    } catch (error) {
      if (!(error instanceof MinutebookError)) throw error;
      return { problem: error.message };
    }
  },
});

/** Closed attachments and redactions are no corrections. Only a catalogue that exists already is asked about them. */
async function mayProtectFiles(store: Store): Promise<boolean> {
  const { hasRelatedFiles } = await import('#catalogue/protection/related-files.ts');
  return hasRelatedFiles(store);
}
