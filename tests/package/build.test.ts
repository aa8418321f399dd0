import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { replaceDist } from '#scripts/build.ts';
import { isCurrent } from '#scripts/build-stamp.ts';

let root: string;
const built = () => fs.readdirSync(path.join(root, 'dist')).filter((name) => !name.startsWith('.'));

function write(file: string, content = ''): void {
  fs.mkdirSync(path.dirname(file), { recursive: true });
  fs.writeFileSync(file, content);
}
const build = (name: string) => replaceDist(root, async (folder) => write(path.join(folder, name)));

beforeEach(async () => {
  root = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-build-'));
  write(path.join(root, 'apps/main.ts'), 'one');
  await build('first.js');
});
afterEach(() => fs.rmSync(root, { recursive: true }));

it('is current until a source file changes', async () => {
  for (const name of ['minutes/a.pdf', 'languages/.cache/da.json']) write(path.join(root, name));
  expect(isCurrent(root)).toBe(true);
  write(path.join(root, 'apps/main.ts'), 'two');
  expect(isCurrent(root)).toBe(false);
  await build('second.js');
  expect([isCurrent(root), built()]).toEqual([true, ['second.js']]);
});

it('keeps the earlier build if the next one fails', async () => {
  await expect(replaceDist(root, () => Promise.reject(new Error('type error')))).rejects.toThrow('type error');
  expect(built()).toEqual(['first.js']);
});

it('keeps the earlier build if the next one is killed, and later removes what that left', async () => {
  const script = `const { replaceDist } = await import(${JSON.stringify(import.meta.resolve('../../scripts/build.ts'))});
    await replaceDist(${JSON.stringify(root)}, async (folder) => { fs.mkdirSync(folder); process.kill(process.pid, 'SIGKILL'); });`;
  expect(spawnSync(process.execPath, ['--eval', script]).signal).toBe('SIGKILL');
  expect([isCurrent(root), built()]).toEqual([true, ['first.js']]);
  await build('second.js');
  expect(fs.readdirSync(path.join(root, '.build'))).toEqual([]);
});
