import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { hashesBelow } from '#tests/apps/command.ts';
import { emptyFolder, exported, removeFolders } from '../exporting.ts';
import { exportWithHook } from './faults.ts';
import { frozenStore, storeWith } from './stores.ts';

afterAll(removeFolders);

const earlierStore = await storeWith([{ name: 'earlier.pdf' }]);
const store = await frozenStore('0.3.0');
const complete = hashesBelow((await exported(store, 'bagit')).folder);
const noSpace = Object.assign(new Error('no space'), { code: 'ENOSPC' });

async function earlierBag() {
  const out = path.join(emptyFolder(), 'bag');
  await exportWithHook(earlierStore, out);
  return { out, earlier: hashesBelow(out), siblings: () => fs.readdirSync(path.dirname(out)) };
}

function killAt(pattern: string, out: string): void {
  const program = path.join(import.meta.dirname, 'programs', 'killed-export.ts');
  expect(spawnSync(process.execPath, [program, store.place, out, pattern]).signal).toBe('SIGKILL');
}

it.each([
  ['among the originals', '^writeFile .*/objects/.*marsh', false],
  ['before the first rename', '^renameSync .*/bag$', false],
  ['while the earlier bag is deleted', '^rm .*part$', true],
])('a kill %s leaves a whole bag, and a rerun completes', async (_, pattern, isReplaced) => {
  const { out, earlier, siblings } = await earlierBag();
  killAt(pattern, out);
  expect(hashesBelow(out)).toEqual(isReplaced ? complete : earlier);
  expect(siblings()).toHaveLength(2);
  await exportWithHook(store, out);
  expect(hashesBelow(out)).toEqual(complete);
  expect(siblings()).toEqual(['bag']);
});

it('the earlier bag survives a kill between the renames, even if the next run fails too', async () => {
  const { out, earlier, siblings } = await earlierBag();
  killAt('^renameSync .*part$', out);
  expect(siblings()).not.toContain('bag');
  const run = exportWithHook(store, out, (step) => {
    if (step.startsWith('writeFile')) throw noSpace;
  });
  await expect(run).rejects.toMatchObject({ code: 'disk_full' });
  expect(hashesBelow(out)).toEqual(earlier);
  expect(siblings()).toEqual(['bag']);
  await exportWithHook(store, out);
  expect(hashesBelow(out)).toEqual(complete);
});

it('a full disk at any step leaves the earlier bag and nothing else', async () => {
  const { out, earlier, siblings } = await earlierBag();
  const small = await storeWith([{ name: 'later.pdf' }]);
  const steps: string[] = [];
  await exportWithHook(small, (await earlierBag()).out, (step) => void steps.push(step));
  const last = steps.findLastIndex((step) => step.startsWith('renameSync'));
  expect(last).toBeGreaterThan(20);
  for (const [failing, step] of steps.slice(0, last + 1).entries()) {
    let count = 0;
    const run = exportWithHook(small, out, () => {
      if (count++ === failing) throw noSpace;
    });
    await expect(run, step).rejects.toMatchObject({ code: 'disk_full' });
    expect(hashesBelow(out), step).toEqual(earlier);
    expect(siblings(), step).toEqual(['bag']);
  }
});
