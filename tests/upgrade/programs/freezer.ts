// Runs the commands of a built checkout on a temporary store, and then copies that store to fixtures/stores.
import { execFileSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { cpSync, mkdtempDisposableSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { writeFiles } from '../../../fixtures/transcribed/formats.ts';
import { packageRoot } from '../../../pipeline/config/installation.ts';
import { makePdf } from '../../apps/command.ts';

export function openFreezer(checkout = packageRoot) {
  const folder = mkdtempDisposableSync(path.join(os.tmpdir(), 'minutebook-freeze-'));
  const store = path.join(folder.path, 'store');

  /** Paths are relative, so that the run logs contain nothing about the machine. */
  function minutebook(...args: string[]) {
    const all = [path.resolve(checkout, 'bin/minutebook.mjs'), ...args, '--store', 'store', '--jobs', '1', '--json'];
    return JSON.parse(execFileSync(process.execPath, [...all, '--quiet'], { cwd: folder.path }).toString());
  }

  return {
    store,
    minutebook,
    correct: (...args: string[]) => minutebook('corrections', ...args, '--author', 'test'),
    /** Writes a PDF into the folder `minutes`, and returns its id. */
    async addMinutes(name: string, paragraphs: readonly string[]) {
      const pdf = await makePdf([{ lines: paragraphs.flatMap((line) => [line, '']) }]);
      writeFiles(path.join(folder.path, 'minutes'), { [name]: pdf });
      return hash('sha256', pdf);
    },
    freeze(name: string) {
      const target = path.join(packageRoot, 'fixtures/stores', name, 'store');
      rmSync(target, { recursive: true, force: true });
      cpSync(store, target, { recursive: true, filter: (file) => !/\.incoming$|\.sqlite/.test(file) });
    },
    [Symbol.dispose]: () => folder.remove(),
  };
}
