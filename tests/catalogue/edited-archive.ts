// An invented archive whose records and links a test changes.
import path from 'node:path';
import { expect } from 'vitest';
import { appendEdit } from '#catalogue/links/edits/repository.ts';
import { type EditRequest, editFor } from '#catalogue/links/edits/requests.ts';
import { listSubjects } from '#catalogue/links/edits/subjects.ts';
import { dumped, reading, testFolder, updated } from './archive.ts';
import { inventedRecord, keep, type Said, sha256, storeOf } from './invented.ts';

export async function archiveOf(...meetings: Said[]) {
  const store = await storeOf(...meetings.map(inventedRecord));
  const file = path.join(testFolder(), 'catalogue.sqlite');
  await updated(store, file);
  const remove = async (name: string) => {
    for await (const { key } of store.list('')) if (key.includes(sha256(name))) await store.delete(key);
  };
  return {
    store,
    file,
    remove,
    async put(said: Said) {
      await remove(said.name);
      await keep(store, inventedRecord(said), '0.1.0-2');
    },
    async edit(request: EditRequest) {
      await appendEdit(
        store,
        reading(file, (db) => editFor(db, request)),
      );
      await updated(store, file);
    },
    /** Names with their documents. Also checks that a rebuild gives the same. */
    async list(subject: EditRequest['subject']) {
      await updated(store, file);
      await updated(store, `${file}.new`, { rebuild: true });
      expect(dumped(file)).toEqual(dumped(`${file}.new`));
      const found = reading(file, (db) => listSubjects(db, subject));
      return found
        .map(
          ({ name, appearances }) =>
            `${name}: ${appearances
              .map((one) => one.file[0])
              .sort()
              .join('')}`,
        )
        .sort();
    },
  };
}
