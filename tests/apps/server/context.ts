// A server context with a store in memory. Whatever needs the queue reports that it is unavailable.
import { type AccessKey, configuredKeys, newKey, type Scope } from '#apps/server/access-keys.ts';
import type { ServerResources } from '#apps/server/app.ts';
import { type ServerLimits, serverLimits } from '#apps/server/limits.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { withBoundary } from '#tests/protected.ts';

const away = async (): Promise<never> => {
  throw new MinutebookError('queue_unavailable', 'There is no queue in this test.');
};

export function testContext(keys: readonly AccessKey[] = [], limits: Partial<ServerLimits> = {}): ServerResources {
  const build = buildWith(defaultConfiguration);
  const store = openMemoryStore();
  const queue = { depth: away, workers: away };
  const batches = { openBatch: away, closeBatch: away };
  return {
    intake: { build, queue, ...batches, accept: away, status: away, subscribe: () => () => {}, close: async () => {} },
    ...withBoundary(store),
    address: store.place,
    protectAll: away,
    jobs: 1,
    warn: (warnings) => warnings,
    close: async () => undefined,
    configuration: defaultConfiguration,
    keys,
    rebuilder: { rebuild: away, suggest: away, close: async () => undefined },
    catalogue: {
      read: away,
      forModel: away,
      readAsShown: away,
      customFile: () => undefined,
      currentFile: away,
      linksEdited: async () => undefined,
      allChanged: () => undefined,
      caughtUp: away,
      status: away,
      changed: () => undefined,
      file: () => '',
    },
    bucket: null,
    limits: { ...serverLimits, ...limits },
    closing: new AbortController().signal,
  };
}

/** A key, and what a server knows of it. */
export async function granted(...scopes: readonly Scope[]): Promise<{ key: string; known: readonly AccessKey[] }> {
  const { key, line } = newKey(scopes, '');
  return { key, known: await configuredKeys(undefined, { MINUTEBOOK_API_KEYS: line }) };
}
