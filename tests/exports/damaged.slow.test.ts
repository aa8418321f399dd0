// A public output that lacks a damaged document says so, and fails.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { cliFor, newFolder } from '../upgrade/frozen-store.ts';

it('exits with 8 until the store is repaired, also with --quiet', async () => {
  const { run, json, store } = cliFor(path.join(newFolder(), 'store'));
  const files = ['2024-01-16.pdf', '2024-03-12.pdf'].map((name) => path.resolve('docs/example/delivery', name));
  await json('import', ...files, '--already-public');
  const [id = ''] = fs.readdirSync(path.join(store, 'history'));
  await json('corrections', 'clear', id);
  const input = path.join(store, 'history', id, 'input.000001');
  fs.renameSync(`${input}.json`, `${input} (conflicted copy).json`);
  const outputs = () => [
    ['export', '--to', 'json', '--out', newFolder()],
    ['export', '--to', 'ndjson', '--public', '--out', newFolder()],
    ['publish', '--no-pdf', '--out', newFolder()],
  ];

  for (const command of outputs()) {
    const { code, stdout, stderr } = await run(...command, '--quiet');
    expect([code, stdout + stderr], command.join(' ')).toEqual([8, expect.stringContaining('minutebook verify')]);
  }
  await run('verify', '--repair');
  for (const command of outputs()) expect((await run(...command)).code, command.join(' ')).toBe(0);
});
