// Reverts the latest edit of bodies, people or other links, and says which it was.

import * as z from 'zod';
import { latestEdit, undoEdit } from '../../../catalogue/links/edits/undo.ts';
import { afterSaving } from '../../../pipeline/store/edits/after-saving.ts';
import { defineTask } from '../task.ts';
import type { SavedLinkEdit } from './saving.ts';
import { linkSubject } from './saving.ts';

const related = { body: 'organization', person: 'roster' } as const;

export const undoLinkEdit = defineTask({
  input: z.strictObject({
    subject: linkSubject,
    number: z.int().optional().describe('fails with `conflict` unless this is the latest edit of the subject itself'),
  }),
  /** Without a number, an edit of the organization counts as one of bodies, and an edit of an office as one of people. */
  async run({ store, catalogue }, { subject, number }): Promise<SavedLinkEdit> {
    const hasRelated = number === undefined && (subject === 'body' || subject === 'person');
    const latest = hasRelated ? await latestEdit(store, subject, related[subject]) : undefined;
    const reverted = await undoEdit(store, latest?.subject ?? subject, number);
    await afterSaving(catalogue.linksEdited());
    return { subject: reverted.subject, action: reverted.action };
  },
});
