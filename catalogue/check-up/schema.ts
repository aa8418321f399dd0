// The result of the check-up: what was understood of an archive, and what is in doubt.

import * as z from 'zod';
import { recurringDoubt } from '#schemas/edits/look-alikes.ts';
import { shownOrganization } from '#schemas/organization.ts';

const single = z.strictObject({
  id: z.string(),
  kind: z.enum([
    'unknown-organization',
    'inferred-organization',
    'unnamed-body',
    'duplicate-body',
    'duplicate-person',
    'ambiguous-name',
    'unknown-voter',
    'missing-date',
    'inferred-dates',
    'overruled-date',
    'doubtful-date',
    'same-day',
    'gap',
    'missing-meeting',
    'conflicting-office',
    'unknown-chair',
    'doubtful-minutes',
    'doubtful-paper',
    'enclosed-minutes',
  ]),
  meetings: z.int().describe('how many it affects; for a gap, about how many are missing'),
  body: z.string().nullable(),
  organization: shownOrganization,
  names: z.array(z.string()).describe('the names in doubt; a merge keeps the first'),
  dates: z.array(z.string()),
  reason: z
    .string()
    .nullable()
    .describe('for `conflicting-office`, the office; for `duplicate-body`, given if the names differ'),
  subjects: z.array(z.string()).describe('the ids of the bodies or people'),
  documents: z.array(
    z.strictObject({
      id: z.string(),
      name: z.string(),
      date: z.string().nullable(),
      path: z.string().optional().describe('with its folders, if another of these has the same name'),
    }),
  ),
  action: z
    .enum(['name', 'date', 'merge', 'confirm', 'kind'])
    .nullable()
    .describe(
      'what settles it; name and date need an answer, which for `same-day` may be `yes`: one is a copy. `kind` makes minutes a paper, or a paper minutes',
    ),
  suggestions: z.array(z.string()).describe('likely answers; of people, the members come first'),
  guests: z.array(z.string()).optional().describe('the suggestions who attend, but not as members'),
  dismissed: z.boolean(),
});
const doubt = single.extend({
  similar: z
    .array(single.pick({ id: true, body: true, names: true, dates: true, documents: true }))
    .optional()
    .describe('if there are many of this kind about dates or rare names, the others; they are not listed again'),
});
export type Doubt = z.infer<typeof doubt>;

/** What a query finds. Its kind, subjects and `key` identify it from one check-up to the next. */
export type Finding = Pick<Doubt, 'kind' | 'meetings' | 'action'> &
  Partial<Omit<Doubt, 'kind' | 'action'>> & {
    readonly key?: string;
    /** The subjects of the `duplicate-person` doubts that it asks in one. It is dismissed if all of them were. */
    readonly replaces?: readonly (readonly string[])[];
  };

const payeeDoubt = single.pick({ id: true, names: true, dismissed: true }).extend({
  subjects: z.array(z.string()).describe('the ids of the payees'),
  currency: z.string().nullable(),
  total: z.number().describe('the adopted expenditure of both'),
  confirmedTotal: z.number().describe('the part of it that a person or a model has confirmed'),
  unknownTotal: z.number().describe('the sum of their amounts that are left out although they may be expenditure'),
});
export type PayeeDoubt = z.infer<typeof payeeDoubt>;

export const checkUp = z.strictObject({
  organizations: z.int(),
  bodies: z.int(),
  meetings: z.int(),
  firstDate: z.string().nullable(),
  lastDate: z.string().nullable(),
  members: z.int(),
  minutes: z.int().describe('documents that show a meeting, with all their versions'),
  papers: z.int().describe('other documents, such as agendas and reports'),
  doubts: z.array(doubt).describe('those with the widest effect first'),
  recurringDoubts: z
    .array(recurringDoubt.extend({ dismissed: z.literal(true).optional() }))
    .describe('optional to settle: the doubtful wordings that touch the most facts'),
  payeeDoubts: z.array(payeeDoubt).optional().describe('payees that may be one, largest sums first; omitted if none'),
  lookAlikes: z
    .int()
    .optional()
    .describe('how many other places the earlier corrections are sure to fit; omitted if none'),
  moreDoubts: z.int().describe('how many are not listed'),
});
export type CheckUp = z.infer<typeof checkUp>;

/** What an answer has saved. */
export const undo = z.strictObject({
  dismissed: z
    .array(z.string().regex(/^[0-9a-f]{1,64}$/))
    .optional()
    .describe('the ids of doubts'),
  edits: z.array(z.strictObject({ subject: z.enum(['body', 'person', 'payee', 'copy']), number: z.int() })).optional(),
  values: z
    .array(
      z.strictObject({
        id: z.string().regex(/^[0-9a-f]{64}$/),
        number: z.int(),
        field: z.enum(['date', 'documentKind']).optional().describe('of its metadata; omitted for a correction'),
      }),
    )
    .optional(),
});
export type Undo = z.infer<typeof undo>;
