// The document list gives the same pages when it is read in steps, and lets other work run between them.
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import { listInSteps } from '#catalogue/browse/document-steps.ts';
import { documentsQuery, listDocumentPage } from '#catalogue/browse/documents.ts';
import { openForReading } from '#catalogue/database.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import { linkedRecords, testFolder } from '#tests/catalogue/archive.ts';
import { inventedRecord, storeOf } from '#tests/catalogue/invented.ts';

it('lists in steps what it lists at once, without blocking', async () => {
  const file = path.join(testFolder(), 'catalogue.sqlite');
  const others = [inventedRecord({ name: 'undated', body: null, date: null }), inventedRecord({ name: 'same day' })];
  await updateCatalogue({ store: await storeOf(...linkedRecords, ...others), file });
  using db = openForReading(file);
  const otherWork = vi.fn();
  setImmediate(otherWork);
  for (const filter of [{}, { q: 'undated' }, { q: 'pdf', year: '2024' }, { review: 'reviewed' }, { body: 'none' }])
    for (const order of ['newest', 'oldest']) {
      let cursor: string | undefined;
      do {
        const query = documentsQuery.parse({ ...filter, order, cursor, limit: 2 });
        const page = await listInSteps(async (use) => use(db), query, 1);
        expect(page).toEqual(listDocumentPage(db, query));
        cursor = page.next ?? undefined;
      } while (cursor);
    }
  expect(otherWork).toHaveBeenCalled();
});
