// The result of comparing a search by organization. The library's types are made from it, so this file uses nothing of Node.js.
import * as z from 'zod';
import { outcome } from '#schemas/decision.ts';
import { missingMeetings } from '#schemas/missing-meeting.ts';
import { optionalText } from './parameters.ts';

const hit = z.object({
  item: z.string(),
  document: z.string(),
  title: z.string(),
  body: optionalText,
  date: optionalText,
  file: z.string(),
  page: z.int(),
});
export type ComparedHit = z.infer<typeof hit>;

const comparedOrganization = z.object({
  organization: optionalText.describe('null for all whose organization has no name'),
  meetings: z.int().describe('that were searched: those of the chosen period and body'),
  from: optionalText.describe('the date of the first of those'),
  to: optionalText.describe('and of the last'),
  hits: z.int(),
  outcomes: z
    .partialRecord(outcome, z.int())
    .describe('the decisions of the hits on business, or of the chosen `kind`; `adopted` includes `adopted-amended`'),
  uncertain: z.int().describe('how many of those outcomes may be misread'),
  first: hit.nullable().describe('an undated hit only if there is no other'),
  latest: hit.nullable(),
});
export type ComparedOrganization = z.infer<typeof comparedOrganization>;

export const comparison = z.object({
  organizations: z.array(comparedOrganization).describe('by name, also those without a hit'),
  missingMeetings,
});
export type Comparison = z.infer<typeof comparison>;

/** Those that any organization has, in the usual order. */
export const outcomesIn = ({ organizations }: Comparison): z.infer<typeof outcome>[] =>
  outcome.options.filter((each) => organizations.some(({ outcomes }) => outcomes[each]));
