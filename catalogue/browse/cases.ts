// The timeline of one case.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { stepReader } from '../case-thread.ts';
import { optionalText } from './parameters.ts';

const step = z.object({
  item: z.string(),
  organization: optionalText,
  body: optionalText,
  date: optionalText,
  number: optionalText,
  title: z.string(),
  closed: z.boolean(),
  page: z.int(),
  decisions: z.array(z.object({ outcome: z.string(), text: z.string() })),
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
