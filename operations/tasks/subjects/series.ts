// Lists the other meetings that name their body as one does, or not at all.

import * as z from 'zod';
import { seriesOf } from '../../../catalogue/links/edits/organization-requests.ts';
import { isConfirmed } from '../../../catalogue/links/edits/proposals.ts';
import { documentId } from '../documents/ids.ts';
import { defineQuery } from '../task.ts';

export const meetingSeries = defineQuery(z.strictObject({ document: documentId }), (db, { document }) => ({
  documents: seriesOf(db, document),
  confirmed: isConfirmed(db, document),
}));
