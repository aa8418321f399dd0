// Exports a deposit package: a bag with the originals and all that the store knows about them.

import { documentAnchor, type LinkEdit, readEdits } from '#catalogue/links/edits/repository.ts';
import { rejectedFiles } from '#pipeline/jobs/intake/files/rejected.ts';
import { readArchiveMasks } from '#pipeline/store/edits/archive-masks.ts';
import { readDismissals } from '#pipeline/store/edits/dismissals.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState, listDocuments } from '#pipeline/store/records/repository.ts';
import correction from '../../schemas/correction.schema.json' with { type: 'json' };
import failure from '../../schemas/failure.schema.json' with { type: 'json' };
import record from '../../schemas/minutes-record.schema.json' with { type: 'json' };
import profile from '../../schemas/profile.schema.json' with { type: 'json' };
import type { ExportFormat, ExportSettings, ExportWriter } from '../format.ts';
import type { OutFolder } from '../output/out-folder.ts';
import { isFiltered } from '../selection/filter.ts';
import { openBag } from './bag.ts';
import { dublinCore } from './dublin-core.ts';
import { openMetadataCsv } from './metadata-csv.ts';
import { fileWriter, json } from './payload.ts';
import { readmeText } from './readme.ts';

export const bagit: ExportFormat = {
  name: 'bagit',
  summary: 'a BagIt deposit package with originals, records, text and Dublin Core metadata',
  isVerbatim: true,
  refuses: {
    public:
      'A bag contains the originals and their full text, so it cannot be public. Add --all to deposit the archive, or run `minutebook publish` for a public version.',
    since:
      'A bag cannot be made with --since, because the change feed omits failed files and some stored inputs. Export a full bag, or select meetings with --from and --until.',
  },
  open: openDeposit,
};

const schemas = { 'minutes-record': record, failure, correction, profile };

async function openDeposit(
  folder: OutFolder,
  { bagInfo = [] }: ExportSettings,
  store: Store,
  signal: AbortSignal,
): Promise<ExportWriter> {
  const bag = await openBag(folder, signal);
  const csv = await openMetadataCsv(folder);
  const writeFile = fileWriter(store, bag);
  const files = new Set<string>();
  const anchors = new Set<string>();
  const counts = { documents: 0, items: 0 };
  const addFile = async (id: string): Promise<number> => {
    files.add(id);
    const file = await writeFile(await documentState(store, id));
    await csv.add(dublinCore(file));
    for (const meeting of file.meetings) {
      anchors.add(documentAnchor(meeting.id));
      counts.documents += 1;
      counts.items += meeting.items;
    }
    return file.meetings.length;
  };
  const filesWithoutRecord = { included: 0, omitted: 0 };
  const concernsBag = (edit: LinkEdit): boolean =>
    edit.subject !== 'payee' && edit.targets.some(({ documents }) => documents.some((anchor) => anchors.has(anchor)));
  return {
    async add({ record: { file } }) {
      if (!files.has(file.sha256)) await addFile(file.sha256);
    },
    remove: async () => undefined,
    finish: async () => undefined,
    async seal(selected) {
      const isPartial = isFiltered(selected.filter);
      for await (const { id, fileId, record } of listDocuments(store)) {
        if (id !== fileId || files.has(id)) continue;
        if (isPartial) filesWithoutRecord.omitted += record === null ? 1 : 0;
        // It has a record if it was processed while the export ran.
        else if ((await addFile(id)) === 0) filesWithoutRecord.included += 1;
      }
      for (const [name, schema] of Object.entries(schemas))
        await bag.add(`data/metadata/schemas/${name}.schema.json`, json(schema));
      const links = await readEdits(store);
      const edits = isPartial ? links.filter(concernsBag) : links;
      if (edits.length > 0) await bag.add('data/metadata/link-edits.json', json(edits));
      // A selection must not name people from other files. Its own masks are among the corrections.
      const masks = isPartial ? [] : await readArchiveMasks(store);
      if (masks.length > 0) await bag.add('data/metadata/archive-masks.json', json(masks));
      const dismissed = isPartial ? [] : [...(await readDismissals(store))];
      if (dismissed.length > 0)
        await bag.add('data/metadata/dismissed-doubts.json', json({ formatVersion: 1, dismissed }));
      await bag.add('data/metadata/metadata.csv', csv.lines());
      // The other meetings of a selected volume are in the bag too.
      const passed = Math.max(0, selected.passed + selected.documents - counts.documents);
      const fileCounts = { files: files.size, filesWithoutRecord, rejectedFiles: (await rejectedFiles(store)).length };
      const summary = { ...selected, ...counts, passed, ...fileCounts };
      await bag.close(bagInfo, readmeText(summary), summary);
      return summary;
    },
  };
}
