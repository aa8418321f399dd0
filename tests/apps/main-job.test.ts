// Runs the built command line once through its main job. The slow tests cover each command in detail.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { inNewProcess as minutebook } from './command.ts';

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-main-job-'));
afterAll(() => fs.rmSync(folder, { recursive: true, force: true }));

const golden = path.join(packageRoot, 'fixtures', 'golden', 'en-parish');

async function run(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await minutebook([...args, '--store', path.join(folder, 'store')]);
  expect(code, stderr).toBe(0);
  return stdout;
}

it('imports minutes, and then finds and exports their items', async () => {
  const expected = JSON.parse(fs.readFileSync(path.join(golden, 'expected.json'), 'utf8'));
  const titles = expected.items.map(({ title }: { title: string }) => title);
  expect(JSON.parse(await run('import', path.join(golden, 'source.pdf'), '--json'))).toMatchObject({ read: 1 });

  expect(await run('search', `"${titles[1]}"`)).toContain(expected.meeting.date);

  await run('export', '--to', 'csv', '--all', '--out', path.join(folder, 'tables'));
  const items = fs.readFileSync(path.join(folder, 'tables', 'items.csv'), 'utf8');
  expect(items).toContain(titles[0]);
  expect(items).toContain(titles[1]);
});
