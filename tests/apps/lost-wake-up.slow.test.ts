// A command goes on when the system fails to wake a thread for one of its file operations.
import fs from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { scratchFolder } from '../scratch.ts';
import { end, fillFolder, startCold } from './command.ts';

test.runIf(process.platform === 'linux')(
  'an import ends although the command and its worker each lose a wake-up',
  { timeout: 120_000 },
  async () => {
    const folder = scratchFolder();
    const woken = path.join(folder, 'woken.txt');
    await fillFolder(path.join(folder, 'minutes'), 1);
    const running = startCold(['import', 'minutes', '--json'], folder, {
      NODE_OPTIONS: `--import=${import.meta.resolve('./programs/lose-wake-up.ts')}`,
      WOKEN_PROGRAMS: woken,
    });
    onTestFinished(() => void running.kill('SIGKILL'));
    expect(await end(running)).toMatchObject({ code: 0 });
    expect(fs.readFileSync(woken, 'utf8')).toBe('minutebook.mjs\nworker.js\n');
  },
);
