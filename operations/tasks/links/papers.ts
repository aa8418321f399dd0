// Links a paper to a meeting, an item or a listed attachment, or unlinks it.

import * as z from 'zod';
import { paperEditFor } from '../../../catalogue/links/edits/papers.ts';
import { findDocumentNamed, findTarget } from '../../../catalogue/lookup.ts';
import { defineTask } from '../task.ts';
import { isWholeId, saveLinkEdit, typedName } from './saving.ts';

export const editPaperLink = defineTask({
  input: z.strictObject({
    action: z.enum(['link', 'unlink']),
    paper: typedName.describe('an id or a file name'),
    target: typedName.describe('the id of a meeting, or of an item or attachment: `….i3`, `….i3.a1`'),
  }),
  run: (context, { action, paper, target }) =>
    saveLinkEdit(context, (db) =>
      paperEditFor(db, {
        action,
        paper: isWholeId(paper) ? paper : findDocumentNamed(db, paper),
        target: isWholeId(target) ? target : findTarget(db, target),
      }),
    ),
});
