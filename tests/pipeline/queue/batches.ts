// Gives a cluster a batch, and compares its store with that of an undisturbed import.
import fs from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import { statusOfBatch } from '#pipeline/jobs/intake/batch-status.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { minutebook } from '#tests/apps/command.ts';
import { type Cluster, localPdf, type Ocr, objectsIn, until } from '#tests/servers/cluster.ts';

/** Hands all PDFs of a folder to a cluster, as one batch. */
export async function hand({ intake }: Cluster, folder: string): Promise<string> {
  const batch = await intake.openBatch();
  for (const name of fs.readdirSync(folder).sort())
    await intake.accept(localPdf(path.join(folder, name), name), { priority: 'bulk', batch });
  await intake.closeBatch(batch);
  return batch;
}

/** The objects of an import without a queue. Its store lies beside the folder. */
export async function importedAlone(folder: string, ocr: Ocr): Promise<Record<string, string>> {
  const store = `${folder}-store`;
  expect((await minutebook(['import', folder, '--store', store, '--quiet', '--ocr', ocr])).stderr).toBe('');
  return objectsIn(await openFolderStore(store, { create: false }));
}

/** Waits for the last record, and compares every object. */
export async function expectFinished(
  { store, intake }: Cluster,
  batch: string,
  expected: Record<string, string>,
): Promise<void> {
  await until(async () => (await statusOfBatch(store, batch)).left === 0);
  await until(async () =>
    Object.values(await intake.queue.depth()).every((depth) => depth.active + depth.waiting === 0),
  );
  expect(await statusOfBatch(store, batch)).toMatchObject({ failed: 0, left: 0 });
  expect(await objectsIn(store)).toEqual(expected);
}
