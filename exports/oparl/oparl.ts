// The OParl 1.1 export: one file per document, and the lists that each Body links to.
import { isPaperKind } from '#schemas/papers.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { ExportFormat } from '../format.ts';
import { documentFiles } from '../output/document-files.ts';
import { readMeetingFiles, readMeetingIds, readParts } from '../selection/meetings.ts';
import { bodyLists, listPath } from './addresses.ts';
import { type OParlDocument, oparlDocument } from './document.ts';
import { joinedDocument } from './extracts.ts';
import { readLinkedPapers } from './files.ts';
import { openLists } from './lists.ts';
import { readTimestamps, withTimestamps } from './timestamps.ts';

/** These objects appear in many documents. */
const shared: ReadonlySet<string> = new Set<keyof OParlDocument>(['body', 'organization']);

export const oparl: ExportFormat = {
  name: 'oparl',
  summary: 'OParl 1.1 objects: meeting, agenda items, people, organizations, papers, one file per document',
  describesMeetings: true,
  async open(folder, given, store) {
    const settings = { ...given, meetingIds: await readMeetingIds(given) };
    const papers = await readLinkedPapers(given.catalogue, given.publicStore !== undefined);
    const timesOf = await readTimestamps(store);
    const meetings = await readMeetingFiles(settings);
    /** Of its extracts and papers. */
    const filesOf = ({ id }: MinutesRecord): string[] => {
      const parts = meetings.get(id) ?? [];
      const linked = [id, ...parts.map((part) => part.id)].flatMap((each) => papers.get(each) ?? []);
      return [...parts, ...linked].map(({ file }) => file);
    };
    const stamped = (record: MinutesRecord, kind: string, value: unknown): unknown =>
      withTimestamps(
        value,
        shared.has(kind) ? timesOf(null) : timesOf(record.file.sha256, kind === 'meeting' ? filesOf(record) : []),
      );
    /** By the id of the main document. Every file of a meeting with extracts holds the whole meeting. */
    const joined = new Map<string, OParlDocument>();
    const documentOf = (record: MinutesRecord, withheldItems: number): OParlDocument =>
      joined.get(meetings.get(record.id)?.[0]?.key ?? '') ??
      oparlDocument(record, settings, withheldItems, papers.get(record.id));
    const files = documentFiles(folder, 'json', (record, withheldItems) => {
      const parts = Object.entries(documentOf(record, withheldItems)).map(([kind, value]) => [
        kind,
        stamped(record, kind, value),
      ]);
      return `${JSON.stringify(Object.fromEntries(parts), null, 2)}\n`;
    });
    const lists = openLists(folder);
    const listed = new Set<unknown>();
    return {
      async add(shown) {
        // A paper is no meeting. It appears as a file of the one that it belongs to.
        if (isPaperKind(shown.record.documentKind)) return;
        const own = meetings.get(shown.record.id) ?? [];
        const key = own[0]?.key ?? shown.record.id;
        if (joined.has(key)) return files.add(shown);
        const [record = shown.record, ...others] = await readParts(settings, own);
        if (own.length > 0) joined.set(key, joinedDocument(record, others, own, settings, papers));
        await files.add(shown);
        const document = documentOf(record, shown.withheldItems);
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
      async finish() {
        await lists.finish();
        await files.finish();
      },
    };
  },
};
