// Checks a store for damage, and repairs what it can if asked to.
import * as z from 'zod';
import { journalHashes } from '../../../exports/changes/journal.ts';
import type { Checked } from '../../../pipeline/store/records/verification.ts';
import { verifyStore } from '../../verify.ts';
import { defineTask } from '../task.ts';

interface Verification {
  /** The number of objects. */
  readonly checked: number;
  /** Also those that `repair` has just repaired. */
  readonly faults: readonly Checked[];
  /** The keys of older records without a checksum. */
  readonly unverified: readonly string[];
}

export const verify = defineTask({
  input: z.strictObject({ repair: z.boolean().default(false) }),
  async run(context, { repair }): Promise<Verification> {
    const { store } = context;
    const repaired = repair ? await Array.fromAsync((await import('../../repair.ts')).repairHistories(context)) : [];
    const checked = await Array.fromAsync(verifyStore(store, { journalHash: journalHashes(store), repair }));
    return {
      checked: checked.length,
      faults: [...repaired, ...checked].filter(({ fault }) => fault !== null),
      unverified: checked.filter((one) => one.unverified).map(({ key }) => key),
    };
  },
});
