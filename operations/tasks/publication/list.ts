// Lists documents with what is withheld from the public, and why.

import * as z from 'zod';
import { listInSteps } from '#catalogue/browse/document-steps.ts';
import { documentPage, documentsQuery, publicationStatus } from '#catalogue/browse/documents.ts';
import { organizationTest } from '#catalogue/organizations.ts';
import { type Reason, states } from '#pipeline/public/standing.ts';
import { readArchiveMasks } from '#pipeline/store/edits/archive-masks.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { defineTask } from '../task.ts';
import type { Withholding } from './details.ts';
import { publicationDetails, withholding } from './details.ts';
import { idsIn, readStandings } from './standings.ts';

const reason = z
  .enum(Object.keys(states) as Reason[])
  .optional()
  .describe('why it is public, waiting or withheld');

export const publicationPage = documentPage.extend({
  documents: z.array(documentPage.shape.documents.element.extend({ ...withholding.shape, reason })),
  counts: z.record(publicationStatus, z.int()).describe('in the whole archive, or in the organization'),
  damagedMasks: z.string().optional().describe('why the masks of the archive cannot be read, which stops publication'),
});
export type PublicationPage = z.infer<typeof publicationPage>;

export const publicationList = defineTask({
  input: documentsQuery,
  async run(context, query): Promise<PublicationPage> {
    const { store, catalogue } = context;
    const standings = await readStandings(context);
    const ids = query.publication && idsIn(standings, query.publication);
    const page = await listInSteps((use) => catalogue.read(false, use), { ...query, ids });
    const counts = { waiting: 0, public: 0, withheld: 0 };
    const counted = await catalogue.read(false, (db) =>
      [...standings.keys()].filter(organizationTest(db, query.organization)),
    );
    for (const id of counted) counts[standings.get(id)?.state ?? 'waiting'] += 1;
    const documents = await Array.fromAsync(page.documents, async (row) => {
      const { reason } = standings.get(row.id) ?? {};
      const details = await publicationDetails(store, row.id).catch(unreadable);
      return { ...row, ...details, reason, ...(reason === 'damaged' && { damaged: true as const }) };
    });
    const masks = await orCorruption(readArchiveMasks(store));
    return { ...page, counts, documents, ...(masks instanceof Error && { damagedMasks: masks.message }) };
  },
});

/** One damaged or just removed record must not hide the others. */
function unreadable(error: unknown): Withholding {
  if (error instanceof MinutebookError && error.row.retry !== 'backoff') return { withheld: [], error: error.message };
  throw error;
}
