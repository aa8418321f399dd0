// A folder store with minutes that are imported, corrected and published in this process.
import fs from 'node:fs';
import path from 'node:path';
import { openForReading } from '#catalogue/database.ts';
import { openBoundary } from '#catalogue/protection/boundary.ts';
import type { Inheritance } from '#catalogue/protection/inherit.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import { saveCorrection } from '#pipeline/jobs/review/corrections/save.ts';
import { readPublicView } from '#pipeline/public/view.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { documentState, listDocuments, readRecord } from '#pipeline/store/records/repository.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import { answerByWording } from '../answers.ts';
import { fileOf, importFile } from '../pipeline/volumes/samples.ts';
import { scratchFolder } from '../scratch.ts';

export const draft = [
  'Thornwick Parish Council',
  'Minutes of the meeting held on 9 January 2024',
  'Present: Maud Ferris (Chair), Owen Tarrant, Priya Nandy',
  '!1. Allotments',
  'A letter from Hester Quill about the hedge was read.',
  'Owen Tarrant said that he owes rent for his plot.',
  'Resolved that the hedge be cut back before the spring.',
  '!2. Bus shelter',
  'Owen Tarrant had obtained three estimates from local painters.',
  'Resolved that the shelter be painted for £400.',
  '!3. Caretaker',
  'Resolved that the caretaker be given a final reprimand.',
];
export const signed = [...draft.slice(0, 3), 'Signed as a true record.', ...draft.slice(3)];

export const mask = (quote: string, everywhere = true): Edit => ({
  op: 'mask',
  selection: { quote, ...(!everywhere && { occurrence: 2 }) },
  everywhere,
});

const files = new Map<string, ReturnType<typeof fileOf>>();

/** Opens a new store, or a copy of `from`. */
export async function openArchive(from?: string) {
  const place = fs.mkdtempSync(path.join(scratchFolder(), 'keeping-'));
  if (from) fs.cpSync(from, place, { recursive: true });
  const store = await openFolderStore(place, { create: true });
  const rebuild = async (id: string) =>
    void (await importFile(store, files.get((await documentState(store, id)).fileId)));
  const archive = { store, rebuilder: { rebuild } };
  const catalogue = `${place}.sqlite`;
  const inherited: Inheritance[] = [];
  const protect = openBoundary(
    archive,
    {
      update: () => updateCatalogue({ store, file: catalogue }),
      async read(use) {
        using db = openForReading(catalogue);
        return use(db);
      },
    },
    { onInherited: (each) => inherited.push(each) },
  );
  async function addFile(file: ReturnType<typeof fileOf>) {
    files.set(file.id, file);
    await answerByWording(store, file.id);
    await importFile(store, file);
    return file.id;
  }
  return {
    ...archive,
    protect,
    place,
    addFile,
    add: (...meetings: string[][]) => addFile(fileOf('minutes.pdf', meetings)),
    correct: (id: string, ...edits: Edit[]) => saveCorrection(archive, id, { author: 'Ann', edits }),
    async inherit() {
      inherited.length = 0;
      await protect();
      return [...inherited];
    },
    /** The public view of the documents whose id starts with `prefix`, as JSON. */
    async published(prefix = '') {
      // A person can make any version the last, so each must hide what the others do.
      const { checked, ...rest } = await protect();
      const asLast = Object.entries(checked).map(([id, each]) => [
        id,
        each.hold === 'superseded' ? { ...each, hold: each.sources ? 'damaged' : undefined } : each,
      ]);
      const publicStore = { ...rest, checked: Object.fromEntries(asLast) as typeof checked };
      const views = await Array.fromAsync(listDocuments(store, prefix), async ({ record: ref }) => {
        const loaded = await readRecord(store, ref);
        return ref && loaded && readPublicView(publicStore, loaded.record, ref.version);
      });
      return JSON.stringify(views);
    },
  };
}
