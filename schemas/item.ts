// An item of business with all that stands under it.

import * as z from 'zod';
import { confirmed } from './confirmation.ts';
import { amount, decision, vote } from './decision.ts';
import { confidence, evidenceList, typed } from './evidence.ts';
import { isoDate, text } from './printed.ts';

export const sectionRole = z.enum([
  'background',
  'proposal',
  'recommendation',
  'legal',
  'finance',
  'consultation',
  'history',
  'discussion',
  'decision',
  'dissent',
  'attachments',
  'next-steps',
  'other',
]);
export type SectionRole = z.infer<typeof sectionRole>;

export const section = z.strictObject({
  role: sectionRole,
  heading: text.nullable().describe('as printed, null for text without one'),
  text: z.string().describe('the full text'),
  evidence: evidenceList,
});
export type Section = z.infer<typeof section>;

export const attachment = z.strictObject({
  id: z.string().describe('item id and running number'),
  number: text.nullable().describe('as printed'),
  name: text.describe('verbatim'),
  reference: text.nullable().describe('document or journal number printed with it'),
  caseNumber: text.nullable(),
  fileName: text.nullable().describe('when the name ends in a file extension'),
  public: z.boolean().nullable().describe('null if not stated'),
  pages: z.int().positive().nullable().describe('number of pages, as printed'),
  url: z.string().nullable().describe('target of a link on the name'),
  embeddedFile: z.string().nullable().describe('name of the matching file embedded in the PDF'),
  appended: z
    .strictObject({ pageStart: z.int().positive(), pageEnd: z.int().positive() })
    .optional()
    .describe('the pages of this PDF that hold the attachment'),
  typed,
  confirmed,
  confidence,
  evidence: evidenceList,
});
export type Attachment = z.infer<typeof attachment>;

export const historyEntry = z.strictObject({
  body: text.nullable().describe('body that handled it earlier, as printed'),
  date: isoDate.nullable().describe('ISO 8601'),
  itemNumber: text.nullable().describe('as printed'),
  text: z.string().describe('verbatim'),
  confirmed,
  evidence: evidenceList,
});
export type HistoryEntry = z.infer<typeof historyEntry>;

export const referral = z.strictObject({
  body: text.describe('as printed'),
  date: isoDate.nullable().describe('ISO 8601'),
  text: text.describe('verbatim'),
  confirmed,
  evidence: evidenceList,
});
export type Referral = z.infer<typeof referral>;

export const action = z.strictObject({
  text: text.describe('verbatim'),
  responsible: text.nullable().describe('as printed'),
  deadline: isoDate.nullable().describe('ISO 8601'),
  confirmed,
  evidence: evidenceList,
});
export type Action = z.infer<typeof action>;

export const itemClassification = z.enum([
  'approval',
  'decision',
  'information',
  'election',
  'question',
  'report',
  'formal',
  'other',
]);
export type ItemClassification = z.infer<typeof itemClassification>;

export const item = z.strictObject({
  id: z
    .string()
    .regex(/^i\d+$/)
    .describe('i1, i2, … in printed order'),
  number: text.nullable().describe('as printed, without the word for item and trailing punctuation'),
  order: z.int().positive().describe('1, 2, … in printed order'),
  level: z.int().positive().describe('1 for a top item, 2 for a sub-item'),
  parent: z.string().nullable().describe('id of the parent item'),
  title: text.describe('whole heading as printed, joined over lines'),
  classification: itemClassification.nullable().describe('null if undetermined'),
  public: z.boolean().nullable().describe('null if not stated'),
  closedReason: text.nullable().describe('why the public was excluded, as printed'),
  offAgenda: z.boolean().describe('true if it was added at the meeting'),
  caseNumber: text.nullable().describe('as printed with the item'),
  references: z.array(text).describe('journal and document numbers, as printed'),
  sections: z.array(section).describe('the whole text of the item'),
  decisions: z.array(decision),
  amounts: z.array(amount).optional().describe('sums of no decision that a person has counted or left out'),
  votes: z.array(vote),
  attachments: z.array(attachment),
  history: z.array(historyEntry).describe('earlier handling of the same matter'),
  referrals: z.array(referral).describe('bodies it goes to next'),
  actions: z.array(action).describe('action items'),
  recusals: z.array(text).describe('names of recused people'),
  presentIds: z
    .array(z.string())
    .nullable()
    .describe('ids of those present for it where changes are recorded, else null'),
  participantIds: z.array(z.string()).optional().describe('ids of people stated to have taken part in this item'),
  pageStart: z.int().positive().describe('1-based page of the heading'),
  pageEnd: z.int().positive().describe('1-based page on which it ends'),
  typed,
  confirmed,
  confidence,
  evidence: evidenceList.describe('of the heading'),
});
export type Item = z.infer<typeof item>;
