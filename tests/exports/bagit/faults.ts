// Exports a bag while a hook runs before every file operation in the output's parent folder.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import path from 'node:path';
import { bagit } from '#exports/bagit/bagit.ts';
import { exportStore } from '#exports/export.ts';
import { everything } from '#exports/selection/filter.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { withBoundary } from '#tests/protected.ts';

/** Gets a step such as `renameSync /tmp/out`. */
type Hook = (step: string) => void;

export async function exportWithHook(store: Store, out: string, hook: Hook = () => undefined): Promise<void> {
  const { mkdir, open, writeFile, rename, rm } = fs.promises;
  const { renameSync } = fs;
  const hooked = (name: string, operation: (...args: never[]) => unknown) =>
    new Proxy(operation, {
      apply(target, self, args) {
        if (String(args[0]).startsWith(path.dirname(out))) hook(`${name} ${args[0]}`);
        return Reflect.apply(target, self, args);
      },
    });
  const operations = { mkdir, open, writeFile, rename, rm };
  for (const [name, operation] of Object.entries(operations))
    Object.assign(fs.promises, { [name]: hooked(name, operation) });
  Object.assign(fs, { renameSync: hooked('renameSync', renameSync) });
  syncBuiltinESMExports();
  try {
    await exportStore({
      ...withBoundary(store),
      out,
      format: bagit,
      selection: { filter: everything, onlyPublic: false, since: null },
      settings: { baseUrl: 'https://example.org/' },
      signal: new AbortController().signal,
    });
  } finally {
    Object.assign(fs.promises, operations);
    Object.assign(fs, { renameSync });
    syncBuiltinESMExports();
  }
}
