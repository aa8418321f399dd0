import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { clearTemporaryFolders, host } from '#pipeline/system/temporary-folders.ts';
import { scratchFolder } from '../scratch.ts';

it('deletes the folders of ended processes, also of one that had the same process id', async () => {
  const folder = fs.mkdtempSync(path.join(scratchFolder(), 'temporary-'));
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, folder);
  onTestFinished(() => void vi.unstubAllEnvs());
  const ended = spawnSync(process.execPath, ['--version']).pid;
  const nameOf = (pid: number, suffix = 'a', machine = host()) => `minutebook-upload-${machine}.${pid}.${suffix}`;
  const kept = [nameOf(process.pid), nameOf(process.ppid), nameOf(ended, 'a', 'elsewhere'), 'minutebook-notes'];
  for (const name of [...kept, nameOf(ended), nameOf(process.pid, 'old')]) fs.mkdirSync(path.join(folder, name));
  fs.utimesSync(path.join(folder, nameOf(process.pid, 'old')), 1, 1);
  await clearTemporaryFolders();
  expect(fs.readdirSync(folder).sort()).toEqual(kept.sort());
});
