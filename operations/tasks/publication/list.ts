// Lists documents with what is withheld from the public, and why.

import * as z from 'zod';
import { listInSteps } from '../../../catalogue/browse/document-steps.ts';
import {
  countPublication,
  documentPage,
  documentsQuery,
  publicationStatus,
} from '../../../catalogue/browse/documents.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { readArchiveMasks } from '../../../pipeline/store/edits/archive-masks.ts';
import { orCorruption } from '../../../pipeline/system-errors.ts';
import { defineTask } from '../task.ts';
import type { Withholding } from './details.ts';
import { publicationDetails, withholding } from './details.ts';

export const publicationPage = documentPage.extend({
  documents: z.array(documentPage.shape.documents.element.extend(withholding.shape)),
  counts: z.record(publicationStatus, z.int()).describe('in the whole archive'),
  damagedMasks: z.string().optional().describe('why the masks of the archive cannot be read, which stops publication'),
});
export type PublicationPage = z.infer<typeof publicationPage>;

export const publicationList = defineTask({
  input: documentsQuery,
  async run({ store, catalogue, protect }, query): Promise<PublicationPage> {
    // The archivist must be able to see this list whatever is wrong with the archive.
    const checked = (await protect(null).catch(() => null))?.checked;
    const page = await listInSteps((use) => catalogue.read(false, use), query);
    const counts = await catalogue.read(false, countPublication);
    const documents = await Array.fromAsync(page.documents, async (row) => ({
      ...row,
      ...(await publicationDetails(store, row.id).catch(unreadable)),
      ...(checked?.[row.id]?.hold === 'damaged' && { damaged: true as const }),
    }));
    const masks = await orCorruption(readArchiveMasks(store));
    return { ...page, counts, documents, ...(masks instanceof Error && { damagedMasks: masks.message }) };
  },
});

/** One damaged or just removed record must not hide the others. */
function unreadable(error: unknown): Withholding {
  if (error instanceof MinutebookError && error.row.retry !== 'backoff') return { withheld: [], error: error.message };
  throw error;
}
