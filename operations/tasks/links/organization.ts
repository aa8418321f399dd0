// Saves whose minutes the archive holds, or files a series of meetings under a body.

import * as z from 'zod';
import { editForAnswer, editForSeries } from '../../../catalogue/links/edits/organization-requests.ts';
import { readEdits } from '../../../catalogue/links/edits/repository.ts';
import { documentId } from '../documents/ids.ts';
import { defineTask } from '../task.ts';
import { saveLinkEdit, typedName } from './saving.ts';

export const editOrganization = defineTask({
  input: z.discriminatedUnion('action', [
    z.strictObject({
      action: z.literal('confirm'),
      proposals: z.array(typedName).min(1).max(1_000).describe('the ids of those that are one organization'),
      organization: typedName.optional(),
      bodies: z
        .array(z.strictObject({ id: typedName, name: typedName }))
        .max(1_000)
        .optional()
        .describe('those with one name become one'),
      body: typedName.optional().describe('of the meetings that name none'),
      currency: typedName.optional().describe('ISO 4217, of the sums that show none'),
    }),
    z
      .strictObject({
        action: z.literal('file'),
        documents: z.array(documentId).min(1).max(10_000),
        body: typedName,
      })
      .describe('files a series of meetings under a body'),
  ]),
  async run(context, request) {
    // The edit remembers how each meeting names its body, which the user may just have corrected.
    await context.catalogue.caughtUp();
    const edits = await readEdits(context.store);
    return saveLinkEdit(context, (db) =>
      request.action === 'file'
        ? editForSeries(db, request.documents, request.body)
        : editForAnswer(db, request, edits),
    );
  },
});
