// The order in which a dataset is written, and what an interruption leaves.

import fs from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { openDatasetFolder } from '#exports/dataset/folder.ts';
import { announce } from '#exports/dataset/package.ts';
import { synchronise } from '#exports/output/sync.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { emptyFolder, removeFolders } from '../exporting.ts';
import { entriesIn, follower, inFolder } from './reader.ts';

afterAll(removeFolders);

const [one, two, three] = ['1', '2', '3'].map((digit) => `meetings/${digit.repeat(64)}.json`) as [
  string,
  string,
  string,
];

const store = openMemoryStore();

function make(content: string): Buffer {
  if (content === 'invalid') throw new MinutebookError('internal', 'It is invalid.');
  return Buffer.from(content);
}

/** Returns its steps. With `failAt`, that step fails, as if the process had been killed before it. */
async function write(folder: string, contents: Record<string, string>, failAt = -1): Promise<string[]> {
  const real = openDatasetFolder(store, folder);
  const steps: string[] = [];
  const step = async (name: string) => {
    if (failAt >= 0 && steps.length >= failAt) throw new Error('killed');
    steps.push(name);
  };
  const destination: typeof real = {
    ...real,
    put: (name, content) => step(`put ${name}`).then(() => real.put(name, content)),
    remove: (name) => step(`remove ${name}`).then(() => real.remove(name)),
    saveNotes: (notes) => step('notes').then(() => real.saveNotes(notes)),
  };
  const earlier = await destination.readNotes();
  let lastChange = earlier?.lastChange;
  await synchronise({
    destination,
    earlier,
    files: [
      ...Object.entries(contents).map(([name, key]) => ({ name, key, documents: [], content: () => make(key) })),
      {
        name: 'datapackage.json',
        rank: 1,
        async content(progress) {
          ({ lastChange } = await announce(destination, earlier, progress));
          return Buffer.from(String(lastChange));
        },
      },
    ],
    interim: { name: 'datapackage.json', content: () => Buffer.from('incomplete') },
    describe: () => ({ holds: 'dataset', public: true, onlyCleared: false, lastChange }),
    signal: new AbortController().signal,
  });
  return steps;
}

const [before, after] = [
  { [one]: 'a', [two]: 'b' },
  { [two]: 'changed', [three]: 'c' },
];

it('warns, deletes first, writes only what differs, and describes it last', async () => {
  const folder = emptyFolder();
  await write(folder, before);
  expect(await write(folder, before)).toEqual([]);
  expect(await write(folder, after)).toEqual([
    'notes',
    'put datapackage.json',
    `remove ${one}`,
    `put ${three}`,
    `put ${two}`,
    'put changes/2.ndjson',
    'put datapackage.json',
    'notes',
  ]);
});

it.each([0, 1, 2, 3, 4, 5, 6, 7])('leads a follower to the same files after a crash at step %i', async (failAt) => {
  for (const next of [before, after]) {
    const folder = emptyFolder();
    const catchUp = follower(inFolder(folder));
    await write(folder, before);
    await expect(write(folder, after, failAt)).rejects.toThrow('killed');
    const isChanging = failAt >= 2 && failAt <= 6;
    expect(fs.readFileSync(path.join(folder, 'datapackage.json'), 'utf8') === 'incomplete').toBe(isChanging);
    await catchUp();
    await write(folder, next);
    expect([...entriesIn(folder).keys()].sort()).toEqual(Object.keys(next));
    expect(await catchUp()).toEqual(entriesIn(folder));
    expect(fs.readFileSync(path.join(folder, 'datapackage.json'), 'utf8')).toBe(
      String(fs.readdirSync(path.join(folder, 'changes')).length),
    );
  }
});

it('takes away a file that cannot be made, and writes the others before it fails', async () => {
  const folder = emptyFolder();
  const catchUp = follower(inFolder(folder));
  await write(folder, before);
  await catchUp();
  await expect(write(folder, { ...after, [two]: 'invalid' })).rejects.toThrow('It is invalid.');
  expect([...entriesIn(folder).keys()]).toEqual([three]);
  expect(await catchUp()).toEqual(entriesIn(folder));
});

it('deletes what is withdrawn even if nothing can be written', async () => {
  const folder = emptyFolder();
  await write(folder, before);
  const real = openDatasetFolder(store, folder);
  const failing = synchronise({
    destination: { ...real, put: () => Promise.reject(new Error('full')) },
    earlier: await real.readNotes(),
    files: [{ name: 'datapackage.json', content: () => Buffer.from('2') }],
    interim: { name: 'datapackage.json', content: () => Buffer.from('incomplete') },
    describe: () => ({ holds: 'dataset', public: true, onlyCleared: false }),
    signal: new AbortController().signal,
  });
  await expect(failing).rejects.toThrow('full');
  expect(entriesIn(folder).size).toBe(0);
});
