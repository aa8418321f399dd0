// Merges, splits or renames bodies or people.
import * as z from 'zod';
import { editFor } from '../../../catalogue/links/edits/requests.ts';
import { portable } from '../../../catalogue/portable.ts';
import { defineTask } from '../task.ts';
import { saveLinkEdit, typedName } from './saving.ts';

const targets = z.array(typedName).describe('ids or names');
const naming = {
  name: z.string().optional(),
  organization: z.string().optional().describe('of a body'),
  body: z.string().optional().describe('look for the people only in this body'),
};

export const mergeRequest = z.strictObject({ action: z.literal('merge'), targets: targets.min(2), ...naming });
export const renameRequest = z.strictObject({
  action: z.literal('rename'),
  targets: targets.length(1),
  ...naming,
  name: z.string(),
});
export const splitRequest = z.strictObject({
  action: z.literal('split'),
  targets: targets.length(1),
  parts: z.array(typedName).min(1).describe('the spellings, file names or document ids that leave'),
  ...naming,
});

const subject = z.enum(['body', 'person']);

export const editNames = defineTask({
  input: z.discriminatedUnion('action', [
    mergeRequest.extend({ subject }),
    renameRequest.extend({ subject }),
    splitRequest.extend({ subject }),
  ]),
  run: (context, request) => saveLinkEdit(context, portable(editFor, request)),
});
