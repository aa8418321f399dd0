import fs from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { minutebook } from '#tests/apps/command.ts';
import { emptyFolder, removeFolders } from '../exporting.ts';
import { frozenStore } from './stores.ts';

afterAll(removeFolders);

const { place } = await frozenStore('0.1.0');
const run = (out: string, ...args: string[]) => minutebook(['export', '--store', place, '--out', out, ...args]);

it('writes a bag with the given fields, and reports the failed file', async () => {
  const out = emptyFolder();
  const fields = ['--bag-info', 'Source-Organization=Ærø Arkiv', '--bag-info', 'Contact-Name: A. Holm'];
  const { code, stdout } = await run(out, '--to', 'bagit', '--all', ...fields);
  expect(code).toBe(0);
  expect(stdout).toContain('1 file failed or not yet processed, included');
  expect(stdout).not.toContain('--since');
  expect(fs.readFileSync(path.join(out, 'bag-info.txt'), 'utf8')).toMatch(
    /^Source-Organization: Ærø Arkiv\nContact-Name: A\. Holm\n/,
  );
});

it.each([
  [['--to', 'bagit', '--public'], 'cannot be public'],
  [['--to', 'bagit'], 'Add --all'],
  [['--to', 'csv', '--bag-info', 'A=b'], 'needs --to bagit'],
])('refuses %j', async (args, message) => {
  const out = emptyFolder();
  const { code, stderr } = await run(out, ...args);
  expect(code).toBe(1);
  expect(stderr).toContain(message);
  expect(fs.readdirSync(out)).toEqual([]);
});
