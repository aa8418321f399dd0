// Finds cases by number, and gives the timeline of one.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { caseThreads, stepReader } from '../case-thread.ts';
import { optionalText, typedText } from './parameters.ts';

const step = z.object({
  item: z.string(),
  organization: optionalText,
  body: optionalText,
  date: optionalText,
  number: optionalText,
  title: z.string(),
  closed: z.boolean(),
  page: z.int(),
  decisions: z.array(
    z.object({
      outcome: z.string(),
      uncertain: z.boolean().describe('true if the outcome may be misread'),
      text: z.string(),
      operative: optionalText.describe('what the outcome applies to, one line for each point'),
      amounts: z.array(
        z.object({ value: z.number(), currency: optionalText, kind: optionalText, counted: z.boolean() }),
      ),
    }),
  ),
  next: z
    .object({ item: z.string(), body: optionalText, date: optionalText })
    .nullable()
    .describe('where the matter was taken up again'),
  open: z.boolean().describe('true if it was postponed, referred or returned, and no later mention was found'),
  settled: z.boolean().describe('true if a user marked the matter as settled'),
  references: z
    .array(
      z.object({ kind: z.enum(['referral', 'history']), body: optionalText, date: optionalText, item: optionalText }),
    )
    .describe('later and earlier meetings that the item names; `item` is null if none in the archive matches'),
});
export type CaseStep = z.infer<typeof step>;

export const caseTimeline = z.object({
  id: z.string(),
  number: optionalText,
  title: z.string(),
  steps: z.array(step).describe('oldest first'),
});
export type CaseTimeline = z.infer<typeof caseTimeline>;

export function caseById(db: DatabaseSync, id: string): CaseTimeline | null {
  const row = db.prepare('SELECT id, number, title FROM cases WHERE id = ?').get(id);
  if (row === undefined) return null;
  return caseTimeline.parse({ ...row, steps: stepReader(db)(id).map((step) => ({ ...step, references: step.ways })) });
}

export const casesQuery = z.strictObject({ number: typedText.min(1).describe('a case number, or the start of one') });
export const caseList = z.object({ cases: z.array(caseTimeline.omit({ steps: true })) });
export type CaseList = z.infer<typeof caseList>;

export function findCases(db: DatabaseSync, { number }: z.infer<typeof casesQuery>): CaseList {
  return caseList.parse({ cases: caseThreads(db, number) });
}
