// Tells whether a store waits for `minutebook upgrade`. Every command asks, so it reads only the start of the oldest log.

import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { isOutdated } from '#pipeline/store/records/versions.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';

export const dueText = 'An earlier version wrote this store. Run `minutebook upgrade` before you correct or publish.';

/** False if the store cannot be read, which the command itself then reports. */
export async function isUpgradeDue(store: Store): Promise<boolean> {
  const { version, pipelineVersion } = buildWith(defaultConfiguration);
  try {
    const first = await firstVersion(store);
    return first !== null && isOutdated(first, version) && !(await store.stat(keys.upgrade(pipelineVersion, 'after')));
  } catch (error) {
    if (error instanceof MinutebookError) return false;
    throw error;
  }
}

async function firstVersion(store: Store): Promise<string | null> {
  for await (const { key } of store.list('runs/'))
    for await (const piece of (await store.open(key)) ?? []) {
      const [, version] = /"version":"([\w.-]{1,99})"/.exec(Buffer.from(piece).toString()) ?? [];
      if (version !== undefined) return version;
    }
  return null;
}
