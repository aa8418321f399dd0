// Sets or ends an office, or removes a name that is not a person.

import * as z from 'zod';
import { rosterEditFor } from '../../../catalogue/links/edits/roster-requests.ts';
import { portable } from '../../../catalogue/portable.ts';
import { defineTask } from '../task.ts';
import { saveLinkEdit, typedName } from './saving.ts';

const person = {
  person: typedName.describe('an id or a name'),
  body: z.string().optional().describe('look for the person only in this body'),
};
const day = z.iso.date('Give each date like 2024-03-12');

export const editRoster = defineTask({
  input: z.discriminatedUnion('action', [
    z.strictObject({
      action: z.literal('set-office'),
      ...person,
      office: typedName,
      from: day.optional(),
      to: day.optional(),
    }),
    z.strictObject({
      action: z.literal('end-office'),
      ...person,
      office: typedName,
      to: day.nullable().describe('the last day; null if the person never held the office'),
    }),
    z.strictObject({ action: z.literal('remove'), ...person }),
  ]),
  run(context, request) {
    const to = request.action === 'remove' ? undefined : (request.to ?? undefined);
    return saveLinkEdit(context, portable(rosterEditFor, { ...request, to }));
  },
});
