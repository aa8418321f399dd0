// The folder store on a real file system that runs out of space.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';

const id = 'a'.repeat(64);

/** Mount point of a 1 MB file system; mounting needs root. */
const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-full-'));
const tiny = mountTiny();
afterAll(() => {
  if (tiny !== null) execFileSync('/usr/bin/umount', [tiny]);
  fs.rmdirSync(folder);
});

describe.skipIf(tiny === null)('the folder store on a full disk (skipped where tmpfs cannot be mounted)', () => {
  it('says disk_full, leaves nothing behind, and works again once there is room', async () => {
    const root = tiny ?? '';
    const store = await openFolderStore(root, { create: true });
    const files = () =>
      fs.readdirSync(root, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    const before = files();
    const large = new Uint8Array(2 * 2 ** 20);
    await expect(store.putIfAbsent(`originals/${id}.pdf`, large)).rejects.toMatchObject({ code: 'disk_full' });
    expect(files()).toEqual(before);
    expect(await store.putIfAbsent(`originals/${id}.pdf`, Buffer.from('small'))).toBe('written');
  });
});

function mountTiny(): string | null {
  try {
    execFileSync('/usr/bin/mount', ['-t', 'tmpfs', '-o', 'size=1m', 'tmpfs', folder], { stdio: 'ignore' });
    return folder;
  } catch {
    return null;
  }
}
