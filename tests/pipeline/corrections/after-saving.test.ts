import { expect, it } from 'vitest';
import { problemOf } from '#apps/server/problems.ts';
import { saveCorrection } from '#pipeline/jobs/review/corrections/save.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { disputedMinutes } from '#tests/assist/disputed.ts';
import { archiveOf } from '#tests/assist/samples.ts';

it.each([
  ['before the correction is written', 0, 0],
  ['right after that', 1, 1],
  ['while the record is updated', 2, 1],
])('says whether a correction is saved if the store fails %s', async (_when, writes, saved) => {
  const archive = await archiveOf(disputedMinutes);
  const fail = () => Promise.reject(new MinutebookError('store_unavailable', 'The store is gone.'));
  let left = writes;
  const store: Store = {
    ...archive.store,
    putIfAbsent: (key, bytes) => (left-- > 0 ? archive.store.putIfAbsent(key, bytes) : fail()),
  };
  const edits = [{ op: 'set', fact: 'location', values: { value: 'Hall' } } as const];
  const problem = await saveCorrection({ store, rebuilder: { rebuild: fail } }, archive.id, {
    author: 'A',
    edits,
  }).catch(problemOf);
  expect(await readInputs(archive.store, archive.id)).toHaveLength(saved);
  expect(problem).toMatchObject({ code: 'store_unavailable' });
  expect('saved' in problem).toBe(saved > 0);
});
