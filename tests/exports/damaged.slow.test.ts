// A public output that lacks a damaged or outdated document says so, and fails.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { noMetadata } from '#extractors/annotators/metadata/state.ts';
import { appendInput } from '#pipeline/store/edits/repository.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { cliFor, newFolder } from '../upgrade/frozen-store.ts';

const files = ['2024-01-16.pdf', '2024-03-12.pdf'].map((name) => path.resolve('docs/example/delivery', name));

const damages = {
  'a conflict copy'(store: string, id: string) {
    const input = path.join(store, 'history', id, 'input.000001');
    fs.renameSync(`${input}.json`, `${input} (conflicted copy).json`);
  },
  'a lost record': (store: string, id: string) => fs.rmSync(path.join(store, 'records', id), { recursive: true }),
};

it.each(Object.entries(damages))('exits with 8 after %s, until the store is repaired', async (_, damage) => {
  const { run, json, store } = cliFor(path.join(newFolder(), 'store'));
  await json('import', ...files, '--already-public');
  const [id = ''] = fs.readdirSync(path.join(store, 'history'));
  await json('corrections', 'clear', id);
  damage(store, id);
  const feed = ['export', '--to', 'ndjson', '--public'];
  const { cursor } = JSON.parse((await run(...feed, '--out', newFolder(), '--json')).stdout);
  const outputs = [['export', '--to', 'json'], feed, [...feed, '--since', cursor], ['publish', '--no-pdf']];

  for (const command of outputs) {
    const { code, stdout, stderr } = await run(...command, '--out', newFolder(), '--quiet');
    expect([code, stdout + stderr], command.join(' ')).toEqual([8, expect.stringContaining('minutebook verify')]);
  }
  expect(await run('search', 'footbridge', '--public')).toMatchObject({
    code: 8,
    stderr: expect.stringContaining('minutebook verify'),
  });
  await run('verify', '--repair');
  await run('retry');
  for (const command of outputs) expect((await run(...command, '--out', newFolder())).code, command.join(' ')).toBe(0);
  expect((await run('search', 'footbridge', '--public')).code).toBe(0);
});

it('exits with 8 while a record lacks a stored restriction', async () => {
  const { run, json, store } = cliFor(path.join(newFolder(), 'store'));
  await json('import', ...files, '--already-public');
  const [id = ''] = fs.readdirSync(path.join(store, 'history'));
  const data = { ...noMetadata, values: { restricted: true } };
  await appendInput(await openFolderStore(store, { create: false }), id, () => ({ kind: 'metadata', at: null, data }));
  const feed = ['export', '--to', 'ndjson', '--public'];
  const { cursor } = JSON.parse((await run(...feed, '--out', newFolder(), '--json')).stdout);
  const outputs = [['export', '--to', 'json'], feed, [...feed, '--since', cursor], ['publish', '--no-pdf']];

  for (const command of outputs) {
    const { code, stdout, stderr } = await run(...command, '--out', newFolder(), '--quiet');
    expect([code, stdout + stderr], command.join(' ')).toEqual([8, expect.stringContaining('minutebook upgrade')]);
  }
  expect((await run('search', 'footbridge', '--public')).code).toBe(8);
  await run('upgrade');
  for (const command of outputs) expect((await run(...command, '--out', newFolder())).code, command.join(' ')).toBe(0);
});
