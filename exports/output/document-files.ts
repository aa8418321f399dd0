// Records into files, one for each document, in folders by the first digits of their ids.
import type { MinutesRecord } from '#schemas/record.ts';
import type { ExportWriter } from '../format.ts';
import { exportLimits } from '../limits.ts';
import type { OutFolder } from './out-folder.ts';
import { openRemovals } from './removals.ts';

/** `3f/3fa0….json` for the document whose id is 3fa0…. */
export const documentPath = (id: string, extension: string): string =>
  `${id.slice(0, exportLimits.shardDigits)}/${id}.${extension}`;

/** What is gone is listed beside the folders. */
export function documentFiles(
  folder: OutFolder,
  extension: string,
  contentOf: (record: MinutesRecord, withheldItems: number) => string,
): ExportWriter {
  const removals = openRemovals(folder);
  return {
    async add({ record, withheldItems }) {
      await folder.put(documentPath(record.id, extension), contentOf(record, withheldItems));
    },
    remove: removals.add,
    finish: removals.finish,
  };
}
