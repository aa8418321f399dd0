// Records into Popolo JSON, one file a document.
import type { ExportFormat } from '../format.ts';
import { documentFiles } from '../output/document-files.ts';
import { readMeetingFiles, readMeetingIds } from '../selection/meetings.ts';
import { popoloDocument } from './document.ts';

export const popolo: ExportFormat = {
  name: 'popolo',
  summary: 'Popolo JSON: people, organizations, events, motions and votes, one file per document',
  describesMeetings: true,
  async open(folder, settings) {
    const meetings = await readMeetingFiles(settings);
    const ids = await readMeetingIds(settings);
    return documentFiles(folder, 'json', (record, withheldItems) => {
      const document = popoloDocument(
        record,
        settings.timeZone,
        withheldItems,
        meetings.get(record.id),
        ids.get(record.id),
      );
      return `${JSON.stringify(document, null, 2)}\n`;
    });
  },
};
