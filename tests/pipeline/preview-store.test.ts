import { expect, it, onTestFinished } from 'vitest';
import { openPreview } from '#pipeline/jobs/reextract/preview.ts';
import { putArchiveMask, readArchiveMasks } from '#pipeline/store/edits/archive-masks.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { idOf, storeOf } from '../exports/invented.ts';

it('has the archive masks, and the transcription of a document until it is released', async () => {
  const [store, id] = [await storeOf([]), idOf('a')];
  const key = keys.transcribedPage(id, 'f'.repeat(64));
  await store.putIfAbsent(key, Buffer.from('page'));
  const mask = await putArchiveMask(store, 'Anna Holm', 'Edith');
  const preview = await openPreview(store);
  onTestFinished(preview.close);
  await preview.fetch(id);
  expect(await readArchiveMasks(preview.store)).toEqual([mask]);
  expect(await preview.store.stat(key)).not.toBeNull();
  await preview.release(id);
  expect(await preview.store.stat(key)).toBeNull();
});
