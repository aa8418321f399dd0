// Writes the frozen store 0.11.0-returned, replacing any earlier one. See fixtures/stores/README.md.
//
//   npx node tests/upgrade/programs/freeze-returned.ts
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempDisposableSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';

const root = path.join(import.meta.dirname, '../../..');
using folder = mkdtempDisposableSync(path.join(os.tmpdir(), 'minutebook-freeze-'));

/** Paths are relative, so that the run logs contain nothing about the machine. */
function minutebook(...args: string[]) {
  const all = [path.join(root, 'bin/minutebook.mjs'), ...args, '--store', 'frozen/store', '--jobs', '1', '--json'];
  return JSON.parse(execFileSync(process.execPath, [...all, '--quiet'], { cwd: folder.path }).toString());
}

for (const name of ['draft', 'signed'])
  writeFileSync(
    path.join(folder.path, `${name}.html`),
    `<!doctype html><h1>Minutes of the Harbour Board held on 4 May 2021</h1><p>Present: Ann Holm (chair), Bo Ek
    <h2>1. Quay wall</h2><p>A letter from Hester Quill was read. It was resolved that the quay wall be repaired.
    <h2>2. Moorings</h2><p>It was resolved that the ${name} lease of the moorings be sent to the yacht club.`,
  );
minutebook('import', 'draft.html', 'signed.html');
const [draft, signed] = minutebook('query', 'select id from documents order by name');
minutebook('corrections', 'mask', draft.id, 'Hester Quill', '--author', 'test');
minutebook('remove', draft.id, '--yes');
minutebook('import', 'draft.html');
const conflictCopy = path.join(folder.path, 'frozen/store/history', signed.id, 'input.000001 (1).json');
writeFileSync(conflictCopy, '{}');
const { cursor } = minutebook('export', '--to', 'ndjson', '--public', '--out', 'out');
writeFileSync(path.join(folder.path, 'frozen/cursor.txt'), `${cursor}\n`);
rmSync(conflictCopy);

const target = path.join(root, 'fixtures/stores/0.11.0-returned');
rmSync(target, { recursive: true, force: true });
cpSync(path.join(folder.path, 'frozen'), target, {
  recursive: true,
  filter: (file) => !/\.incoming$|catalogue\.sqlite/.test(file),
});
