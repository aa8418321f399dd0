// The filters and orders of the list of decisions. The command line, the server, MCP and the library all take these.

import * as z from 'zod';
import { decisionKind, outcome } from '#schemas/decision.ts';
import { organizationFilter } from '#schemas/organization.ts';
import { topic } from '#schemas/topic.ts';
import { noTopic } from './filter-names.ts';

export const decisionOrders = ['newest', 'oldest', 'largest', 'smallest'] as const;
export const countKeys = [
  'year',
  'quarter',
  'month',
  'organization',
  'body',
  'outcome',
  'person',
  'kind',
  'topic',
] as const;
export type CountKey = (typeof countKeys)[number];

export const maxDecisionsPerPage = 1_000;

const text = z.string().trim().max(1_000);
const name = text.min(1);
const oneOrMore = <Value extends z.ZodType>(value: Value) => z.union([value, z.array(value).max(200).readonly()]);
const flag = (description: string) =>
  z.boolean().optional().describe(`true for only ${description}, false for the others`);

export const topicChoice = z.enum([...topic.options, noTopic]);
export const topicFilter = z
  .union([topicChoice, z.array(topicChoice).readonly()], {
    error: `must be one or more of ${topicChoice.options.join(', ')}`,
  })
  .optional()
  .describe(`subjects, which only a language model or a reviewer gives; ${noTopic} for the rest`);

export const decisionFilters = z.strictObject({
  id: name.optional().describe('of one decision'),
  query: text.optional().describe("words in the decision or its item's title, written as for a search"),
  from: name.optional().describe('earliest date: 2010, 2010-05 or 2010-05-31'),
  until: name.optional().describe('latest date, inclusive'),
  organization: organizationFilter,
  body: oneOrMore(name).optional().describe('names or ids of councils or committees'),
  kind: z
    .union([decisionKind, z.array(decisionKind).readonly()], {
      error: `must be one or more of ${decisionKind.options.join(', ')}`,
    })
    .optional()
    .describe('business leaves out procedure, such as adjourning, and steps, such as amendments; default: all'),
  outcome: z
    .union([outcome, z.array(outcome).readonly()], { error: `must be one or more of ${outcome.options.join(', ')}` })
    .optional()
    .describe('adopted also finds adopted-amended'),
  topic: topicFilter,
  measure: name.optional().describe('ordinance (also bylaws and bills), resolution, or the number of one'),
  movedBy: name.optional().describe('name or id of the person who moved it'),
  opposedBy: name.optional().describe('a person who voted against its motion or recorded dissent'),
  abstainedBy: name.optional().describe('a person who abstained'),
  missedBy: name.optional().describe('a member who was absent from it'),
  payee: name.optional().describe('name or id of the recipient of one of its sums'),
  minSum: z.number().optional().describe('its largest sum is at least this'),
  maxSum: z.number().optional().describe('its largest sum is at most this'),
  currency: z
    .string()
    .regex(/^[a-z]{3}$/i, 'must be a code such as DKK or USD')
    .optional()
    .describe('of its largest sum'),
  final: flag('business that was the last word found on its matter'),
  divided: flag('decisions that were not unanimous'),
  withAttachments: flag('decisions whose item lists attachments'),
  closed: flag('decisions that were closed to the public'),
  confirmed: flag('decisions that a person has confirmed'),
  uncertain: flag('outcomes that may be misread'),
});
export type DecisionFilters = z.infer<typeof decisionFilters>;

export const decisionSelection = decisionFilters.extend({
  sort: z.enum(decisionOrders).default('newest').describe('by date, or by the largest sum'),
});
export type DecisionSelection = z.infer<typeof decisionSelection>;

export const decisionsQuery = decisionSelection.extend({
  countBy: oneOrMore(z.enum(countKeys)).optional().describe('also counts all matching decisions in these ways'),
  facets: z.boolean().optional().describe('true to also count what each value of each filter would give'),
  cursor: z.coerce.number<string | number>().int().min(0).default(0).describe('`next` of the previous page'),
  limit: z.int().min(0).max(maxDecisionsPerPage).default(50).describe('rows per page; 0 gives only the counts'),
});
export type DecisionsQuery = z.infer<typeof decisionsQuery>;

export const listOf = <Value extends string>(given: Value | readonly Value[] | undefined): readonly Value[] =>
  typeof given === 'string' ? [given] : (given ?? []);
