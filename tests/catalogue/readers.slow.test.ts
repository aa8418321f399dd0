// The slow queries of a server, on a catalogue that is large enough for reader processes.
import { statSync, utimesSync } from 'node:fs';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { expect, it, onTestFinished } from 'vitest';
import { overviewOf } from '#catalogue/browse/overview.ts';
import { checkUpOf, findDoubt } from '#catalogue/check-up/check-up.ts';
import { openReaders } from '#catalogue/live/readers.ts';
import { portable } from '#catalogue/portable.ts';
import { linkedRecords, reading, testFolder, updated } from './archive.ts';
import { inventedRecord, keep, storeOf } from './invented.ts';

it('answers other queries during a slow one, and repeats that only after a change', async () => {
  const [store, file] = [await storeOf(...linkedRecords), path.join(testFolder(), 'catalogue.sqlite')];
  await updated(store, file);
  {
    using db = new DatabaseSync(file);
    db.exec('CREATE TABLE padding AS SELECT zeroblob(20000000); DELETE FROM padding');
  }
  // A file system with coarse times shows no sign of an update that fits into the file.
  const { size } = statSync(file);
  utimesSync(file, 1e9, 1e9);
  const readers = openReaders();
  onTestFinished(async () => void (await readers.close()));
  const checkUp = () => readers.read(file, false, portable(checkUpOf, new Set(['0123456789'])));

  const answered: string[] = [];
  const [slow] = await Promise.all([
    checkUp().finally(() => answered.push('slow')),
    new Promise(setImmediate).then(() => readers.read(file, false, () => answered.push('quick'))),
  ]);
  expect(answered).toEqual(['quick', 'slow']);
  expect(slow?.result).toEqual(reading(file, (db) => checkUpOf(db, new Set())));
  expect(await checkUp()).toBe(slow);

  await keep(store, inventedRecord({ name: 'council may', date: '2024-05-06' }));
  await updated(store, file);
  utimesSync(file, 1e9, 1e9);
  expect(statSync(file).size).toBe(size);
  expect((await checkUp())?.result.lastDate).toBe('2024-05-06');

  await expect(readers.read(file, false, portable(findDoubt, 'none'))).rejects.toMatchObject({ code: 'bad_args' });
  // The full catalogue is never taken for the public one.
  expect(await readers.read(file, true, portable(overviewOf, true))).toBeNull();
});
