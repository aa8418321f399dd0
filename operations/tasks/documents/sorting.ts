// Lists files as minutes and papers, and moves many from one side to the other.
import * as z from 'zod';
import { fileGroupsQuery, kindOnSide, listFileGroups, side } from '../../../catalogue/browse/kinds.ts';
import { portable } from '../../../catalogue/portable.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { setMetadata } from '../../../pipeline/review/metadata.ts';
import { readDismissals } from '../../../pipeline/store/edits/dismissals.ts';
import { defineTask } from '../task.ts';
import { documentId } from './ids.ts';

export const fileGroups = defineTask({
  input: fileGroupsQuery,
  run: async ({ store, catalogue }, query) =>
    catalogue.read(false, portable(listFileGroups, query, await readDismissals(store))),
});

export const sortingReport = z.object({
  sorted: z.int().describe('files'),
  failed: z.array(z.object({ id: z.string(), message: z.string() })),
});
export type SortingReport = z.infer<typeof sortingReport>;

export const sortFiles = defineTask({
  input: z.strictObject({
    documents: z.array(documentId).min(1).max(1_000).describe('ids; the whole file of each is moved'),
    side: side.describe('a file that is there already is confirmed'),
  }),
  async run({ store, catalogue, rebuilder }, { documents, side }, { signal }): Promise<SortingReport> {
    const found = await catalogue.read(false, (db) => documents.map((id) => ({ id, ...kindOnSide(db, id, side) })));
    const report: SortingReport = { sorted: 0, failed: [] };
    for (const { id, file, kind } of new Map(found.map((each) => [each.file ?? each.id, each])).values()) {
      signal.throwIfAborted();
      try {
        if (!file || !kind) throw new MinutebookError('bad_args', 'No document that was read has this id.');
        await setMetadata(file, { documentKind: kind }, { store, rebuilder });
        report.sorted += 1;
      } catch (error) {
        if (!(error instanceof MinutebookError)) throw error;
        report.failed.push({ id, message: error.message });
      }
    }
    await catalogue.caughtUp();
    return report;
  },
});
