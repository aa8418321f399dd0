// Checks a store for damage, and repairs what it can if asked to.
import * as z from 'zod';
import { journalHashes } from '#exports/changes/journal.ts';
import { verifyStore } from '#operations/verify.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { updateAllCurrentKeys, wrongCurrentKeys } from '#pipeline/store/records/current-keys.ts';
import type { Checked } from '#pipeline/store/records/verification.ts';
import { defineTask } from '../task.ts';

interface Verification {
  /** The number of objects. */
  readonly checked: number;
  /** Also those that `repair` has just repaired. */
  readonly faults: readonly Checked[];
  /** The keys of older records without a checksum. */
  readonly unverified: readonly string[];
  /** The number of documents without a key in `current/`, if there are any. An earlier release wrote none. */
  readonly missingKeys?: number;
}

export const verify = defineTask({
  input: z.strictObject({ repair: z.boolean().default(false) }),
  async run(context, { repair }): Promise<Verification> {
    const { store } = context;
    const wrong = await wrongCurrentKeys(store);
    const repaired = repair
      ? await Array.fromAsync((await import('#operations/repair.ts')).repairHistories(context))
      : [];
    const checked = await Array.fromAsync(verifyStore(store, { journalHash: journalHashes(store), repair }));
    const faults = [...repaired, ...checked].filter(({ fault }) => fault !== null);
    // Other damage to a file explains its stale keys.
    const stale = wrong.filter(
      ({ fileId, isMissing }) => !isMissing && !faults.some(({ key }) => key.includes(fileId)),
    );
    const advice = repair ? 'It has been corrected.' : 'Run `minutebook verify --repair`.';
    for (const { id } of stale)
      faults.push({ key: keys.current(id), fault: 'It does not name the current result.', advice });
    if (repair) await updateAllCurrentKeys(store);
    const missingKeys = repair ? 0 : wrong.filter(({ isMissing }) => isMissing).length;
    return {
      checked: checked.length,
      faults,
      ...(missingKeys > 0 && { missingKeys }),
      unverified: checked.filter((one) => one.unverified).map(({ key }) => key),
    };
  },
});
