// The frozen store of 0.8.0 (see fixtures/stores/README.md). These expectations must hold for every later release.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { groupOf, listJobs, usageOf } from '#assist/runs/jobs.ts';
import { readTrials } from '#learning/store/trials.ts';
import { publicView } from '#pipeline/public/view.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { hashesBelow } from '../apps/command.ts';
import { decisionsOf } from '../assist/samples.ts';
import { meetingsIn } from '../pipeline/volumes/samples.ts';
import { cliFor, newFolder } from './frozen-store.ts';

const frozen = path.join(import.meta.dirname, '..', '..', 'fixtures', 'stores', '0.8.0', 'store');

/** Returns the versions of the current records. */
async function expectEffects(folder: string) {
  const store = await openFolderStore(folder, { create: false });
  const all = await meetingsIn(store);
  const recordOf = (name: string) => {
    const { ref: _ref, ...record } = all.find(({ file }) => file.name === name) ?? expect.unreachable(name);
    return record;
  };

  const scan = recordOf('scan.pdf');
  expect(scan.extraction.pages).toMatchObject([{ machineTranscription: { model: 'scripted', placed: true } }]);
  expect(decisionsOf(scan)[0]).toContain('the railing be painted');

  const disputed = recordOf('disputed.pdf');
  expect(disputed.extraction.model).toMatchObject({ promptVersion: 2, dropped: 0 });
  expect(disputed.disputes).toMatchObject([
    { fact: 'i2.v1', decided: true },
    { fact: 'i3.d1', decided: false, readings: { model: { outcome: 'rejected' }, tagger: { outcome: 'postponed' } } },
  ]);
  expect(publicView(disputed).record?.items.map(({ title }) => title)).toEqual(['Duck pond', 'Footpaths']);

  // Only the learned profile finds this decision.
  const waiting = recordOf('waiting.pdf');
  expect(decisionsOf(waiting)).toContain('The pond gets its railing before the winter.');
  expect((await readTrials(store)).map(({ profile }) => profile)).toContain(waiting.extraction.profile?.hash);

  const job = (await listJobs(store))[0] ?? expect.unreachable('The job is gone.');
  expect((await groupOf(store, job))?.choice).toEqual({
    modelReads: 'all',
    price: { input: 2, output: 8 },
    maxCost: 5,
  });
  expect(await usageOf(store, job.group)).toMatchObject({ requests: 1 });
  return all.map(({ ref }) => ref.version);
}

it('serves a store of 0.8.0, and applies what a model read in a new extraction without the model', async () => {
  const { store: folder, json, upgrade } = cliFor(newFolder());
  fs.cpSync(frozen, folder, { recursive: true });
  const before = await expectEffects(folder);

  // A preview learns the profile again too, but does not store it.
  const again = ['reextract', '--jobs', '1', '--limit', 'worker.documentSeconds=999'];
  const [old] = await json('profiles', 'list');
  const { results } = await json(...again, '--where', "name = 'waiting.pdf'");
  expect(results).toMatchObject([{ profile: { name: old.name, hash: expect.not.stringContaining(old.hash) } }]);
  expect(await json('profiles', 'list')).toEqual([old]);

  expect(await upgrade('0.8.0')).toMatchObject({ read: 6, failed: 0 });
  expect(await json('profiles', 'list', '--all')).toMatchObject([
    { hash: old.hash, active: false },
    { name: old.name, active: true, documents: old.documents },
  ]);
  for (const version of await expectEffects(folder)) expect(before).not.toContain(version);
  expect(await json('verify')).toMatchObject({ faults: [], unverified: [] });
  expect(hashesBelow(folder)).toMatchObject(hashesBelow(frozen));
});
