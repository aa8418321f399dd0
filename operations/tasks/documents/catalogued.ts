// What the catalogue knows of documents and files.

import * as z from 'zod';
import { listInSteps } from '#catalogue/browse/document-steps.ts';
import { documentsQuery, meetingDatesOf } from '#catalogue/browse/documents.ts';
import { fileGroupsQuery, kindOnSide, listFileGroups, side } from '#catalogue/browse/kinds.ts';
import { meetingOf, meetingQuery } from '#catalogue/browse/meeting.ts';
import { countPoorPages } from '#catalogue/browse/poor-pages.ts';
import { latestBusinessOf, latestQuery, summaryOf } from '#catalogue/browse/summary.ts';
import { portable } from '#catalogue/portable.ts';
import { setMetadata } from '#pipeline/jobs/review/metadata.ts';
import { readDismissals } from '#pipeline/store/edits/dismissals.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { idsIn, readStandings } from '../publication/standings.ts';
import { defineQuery, defineTask, publicFlag } from '../task.ts';
import { byId, documentId } from './stored.ts';

/** Lists documents by meeting date. */
export const documents = defineTask({
  input: documentsQuery.extend({ public: publicFlag }),
  async run(context, { public: isPublic, ...query }) {
    const ids = query.publication && idsIn(await readStandings(context, isPublic), query.publication);
    return listInSteps((use) => context.catalogue.read(isPublic, use), { ...query, ids });
  },
});

/** Lists the dates of a file's meetings. */
export const meetingDatesOfFile = defineQuery(z.strictObject({ file: documentId }), (db, { file }) =>
  meetingDatesOf(db, file),
);

/** Describes the meeting of a document, with its extracts in order. */
export const meetingOfDocument = defineQuery(meetingQuery, meetingOf);

/** Counts the poorly read pages of the archive. */
export const poorPages = defineTask({
  input: z.strictObject({}),
  async run({ catalogue }) {
    await catalogue.caughtUp();
    return catalogue.read(false, countPoorPages);
  },
});

/** Lists the facts that the offline reader nearly found in a document. */
export const suggestFacts = defineTask({ input: byId, run: ({ rebuilder }, { id }) => rebuilder.suggest(id) });

// The summary of a meeting, and the latest business of the archive.

export const meetingSummary = defineQuery(meetingQuery, summaryOf);

export const latestBusiness = defineQuery(latestQuery, latestBusinessOf);

// Lists files as minutes and papers, and moves many from one side to the other.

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
