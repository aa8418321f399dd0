// The OParl 1.1 export: one file per document, and the lists that each Body links to.
import { isPaperKind } from '../../schemas/papers.ts';
import type { MinutesRecord } from '../../schemas/record.ts';
import type { ExportFormat } from '../format.ts';
import { documentFiles } from '../output/document-files.ts';
import { bodyLists, listPath } from './addresses.ts';
import { type OParlDocument, oparlDocument } from './document.ts';
import { readLinkedPapers } from './files.ts';
import { openLists } from './lists.ts';
import { readTimestamps, withTimestamps } from './timestamps.ts';

/** These objects appear in many documents. */
const shared: ReadonlySet<string> = new Set<keyof OParlDocument>(['body', 'organization']);

export const oparl: ExportFormat = {
  name: 'oparl',
  summary: 'OParl 1.1 objects: meeting, agenda items, people, organizations, papers, one file per document',
  publicByDefault: false,
  async open(folder, settings, store) {
    const { catalogue } = settings;
    const papers = catalogue && (await readLinkedPapers(await catalogue(), settings.publicStore !== undefined));
    const timesOf = await readTimestamps(store);
    const stamped = (record: MinutesRecord, kind: string, value: unknown): unknown =>
      withTimestamps(value, timesOf(shared.has(kind) ? null : record.file.sha256));
    const files = documentFiles(folder, 'json', (record, withheldItems) => {
      const parts = Object.entries(oparlDocument(record, settings, withheldItems, papers?.get(record.id))).map(
        ([kind, value]) => [kind, stamped(record, kind, value)],
      );
      return `${JSON.stringify(Object.fromEntries(parts), null, 2)}\n`;
    });
    const lists = openLists(folder);
    const listed = new Set<unknown>();
    return {
      async add(shown) {
        // A paper is no meeting. It appears as a file of the one that it belongs to.
        if (isPaperKind(shown.record.documentKind)) return;
        await files.add(shown);
        const { record } = shown;
        const document = oparlDocument(record, settings, shown.withheldItems, papers?.get(record.id));
        for (const kind of ['body', ...bodyLists] as const) {
          const objects = [document[kind]].flat().filter(({ id }) => !listed.has(id));
          if (shared.has(kind)) for (const { id } of objects) listed.add(id);
          await lists.add(
            kind === 'body' ? 'lists/body' : listPath(record, kind),
            objects.map((object) => stamped(record, kind, object)),
          );
        }
      },
      remove: files.remove,
      async finish(catalogue) {
        await lists.finish();
        await files.finish(catalogue);
      },
    };
  },
};
