import { execFile } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';
import { testFolder } from '#tests/catalogue/archive.ts';

const preload = new URL('./programs/no-hard-links.ts', import.meta.url).href;

async function run(program: string, args: string[], env = {}) {
  const file = path.join(import.meta.dirname, 'programs', program);
  return (await promisify(execFile)(process.execPath, ['--import', preload, file, ...args], { env })).stdout;
}

describe('a folder store without hard links', () => {
  it('has exactly one winner per key, and keeps the bytes of that winner', async () => {
    const root = testFolder();
    const printed = await Promise.all([1, 2, 3].map(() => run('race.ts', [root, '100'])));
    const stored = Array.from(
      { length: 100 },
      (_, n) => `changes/${n} ${fs.readFileSync(path.join(root, 'changes', `${n}`))}`,
    );
    expect(printed.join('').trim().split('\n').sort()).toEqual(stored.sort());
    expect(fs.readdirSync(path.join(root, '.incoming'))).toEqual([]);
  });

  it.each([
    ['before it claims the key', '2', 'written', 'second'],
    ['while it holds the claim', '3', 'present', 'first'],
  ])('is not blocked by a writer that is killed %s', async (_, at, answer, winner) => {
    const root = testFolder();
    await expect(run('put.ts', [root, 'changes/1', 'first'], { KILL_AT_RENAME: at })).rejects.toMatchObject({
      signal: 'SIGKILL',
    });
    expect(fs.readdirSync(path.join(root, 'changes'))).toEqual([]);
    expect(await run('put.ts', [root, 'changes/1', 'second'])).toBe(`${answer}\n`);
    expect(fs.readFileSync(path.join(root, 'changes', '1'), 'utf8')).toBe(winner.repeat(1000));
    expect(fs.readdirSync(path.join(root, '.incoming'))).toEqual([]);
  });
});
