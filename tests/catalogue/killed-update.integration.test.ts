// A catalogue update is atomic.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { dumped, testFolder, updated } from './archive.ts';
import { inventedRecord, item, keep, section } from './invented.ts';
import { klithedeArchive } from './klithede.ts';

const program = path.join(import.meta.dirname, 'children', 'updating.ts');

async function storeFolder(folder: string): Promise<string> {
  const store = path.join(folder, 'store');
  const opened = await openFolderStore(store, { create: true });
  for (const record of klithedeArchive()) await keep(opened, record);
  return store;
}

describe('a catalogue whose update is killed', () => {
  it('is as it was before, and the next update completes it', async () => {
    const folder = testFolder();
    const store = await openFolderStore(await storeFolder(folder), { create: false });
    const [grown, fresh] = [path.join(folder, 'grown.sqlite'), path.join(folder, 'fresh.sqlite')];
    await updated(store, grown);
    const before = dumped(grown);
    for (let more = 0; more < 300; more++)
      await keep(
        store,
        inventedRecord({
          name: `more ${more}`,
          items: [item(1, `Sag ${more}`, { sections: [section('ord '.repeat(500))] })],
        }),
      );
    for (const documents of [1, 150, 300]) {
      const args = [program, path.join(folder, 'store'), grown, String(documents)];
      expect(spawnSync(process.execPath, args).signal).toBe('SIGKILL');
      expect(dumped(grown), `killed after ${documents} documents`).toEqual(before);
    }
    await updated(store, grown);
    await updated(store, fresh);
    expect(dumped(grown)).toEqual(dumped(fresh));
    expect(fs.readdirSync(folder).filter((name) => name.includes('.part') || name.includes('-journal'))).toEqual([]);
  });
});
