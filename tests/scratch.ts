// A temporary folder for the running test file. setup.ts removes it, as a helper module is loaded once for many files.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';

let folder: string | undefined;

export function scratchFolder(): string {
  folder ??= fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-scratch-'));
  return folder;
}

export function removeScratchFolder(): void {
  if (folder) fs.rmSync(folder, { recursive: true, force: true });
  folder = undefined;
}
