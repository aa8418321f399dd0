// Stores what learning from a model's answers gave, so that no run repeats it. A trial holds no text of any document.
import { hash } from 'node:crypto';
import * as z from 'zod';
import { parseStored } from '#pipeline/store/objects/json.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';

const trial = z.object({
  /** Document ids, each with the digest of the stored inputs that it had. */
  examples: z.record(z.string(), z.string().nullable()),
  agreementBefore: z.number().nullable(),
  agreement: z.number().nullable(),
  isRising: z.boolean(),
  /** The hash of its profile, set before that is added. A profile that no trial names is a person's. */
  profile: z.string().nullable(),
});
export type Trial = z.infer<typeof trial>;

const prefix = 'profiles/trials/';
const loaded = new WeakMap<Store, Map<string, Trial>>();

/** Damaged ones are skipped, since a trial can be repeated. */
export async function readTrials(store: Store): Promise<Trial[]> {
  const trials = new Map<string, Trial>();
  for await (const { key } of store.list(prefix)) {
    const found =
      loaded.get(store)?.get(key) ??
      (await orCorruption(store.get(key).then((bytes) => bytes && parseStored(trial, bytes, key))));
    if (found && !(found instanceof Error)) trials.set(key, found);
  }
  loaded.set(store, trials);
  return [...trials.values()];
}

export async function storeTrial(store: Store, content: Trial): Promise<void> {
  const json = `${JSON.stringify(trial.parse(content))}\n`;
  await store.putIfAbsent(`${prefix}${hash('sha256', json)}.json`, Buffer.from(json));
}
