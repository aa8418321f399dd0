// The options and results of spending. The library's types are made from these, so this file uses nothing of Node.js.

import * as z from 'zod';
import { missingMeetings } from '#schemas/missing-meeting.ts';
import { organizationFilter, shownOrganization } from '#schemas/organization.ts';
import { topic } from '#schemas/topic.ts';
import { topicFilter } from '../decisions/options.ts';
import { optionalText, typedText } from './parameters.ts';

export const payeeTotal = z.object({
  id: optionalText.describe('null for the sums without a payee'),
  name: optionalText,
  currency: optionalText,
  total: z.number().describe('adopted expenditure'),
  decisions: z.int().describe('behind the total'),
  unknownTotal: z.number().describe('the sum of the amounts that are left out although they may be expenditure'),
  confirmedTotal: z.number().describe('the part of `total` that a person or a model has confirmed'),
});
export type PayeeTotal = z.infer<typeof payeeTotal>;

export const topicTotal = payeeTotal
  .omit({ id: true, name: true })
  .extend({ topic: topic.nullable().describe('null for the sums without a topic') });
export type TopicTotal = z.infer<typeof topicTotal>;

export const currency = optionalText.describe('ISO 4217; null if the minutes do not show which currency it is');

const spendingYear = z.object({
  bodyId: optionalText,
  body: optionalText,
  organization: optionalText,
  year: optionalText,
  currency,
  total: z.number().describe('adopted expenditure'),
  decisions: z.int().describe('behind the total'),
  unknownTotal: z.number().describe('the sum of the amounts that are left out although they may be expenditure'),
  confirmedTotal: z.number().describe('the part of `total` that a person or a model has confirmed'),
});
export type SpendingYear = z.infer<typeof spendingYear>;

const coverage = spendingYear.pick({ bodyId: true, body: true, organization: true, year: true }).extend({
  meetings: z.int(),
  withAmounts: z.int().describe('meetings with a counted or unknown amount, in any currency'),
  read: z.int().describe('meetings that a person has reviewed or, outside the public view, a model has read'),
});
export type Coverage = z.infer<typeof coverage>;

export const leftOutReason = z
  .enum(['not-adopted', 'not-passed', 'overruled', 'repeated', 'person', 'income', 'fee', 'part', 'other'])
  .describe('why a sum is in no figure; see docs/questions.md#expenditure');
export type LeftOutReason = z.infer<typeof leftOutReason>;

const leftOutCount = spendingYear
  .pick({ bodyId: true, body: true, organization: true, year: true, currency: true })
  .extend({
    sums: z.int(),
    largest: z.number(),
  });
export type LeftOutCount = z.infer<typeof leftOutCount>;

export const leftOutSum = z.object({
  id: z.string(),
  date: optionalText,
  body: optionalText,
  organization: shownOrganization,
  title: z.string(),
  value: z.number(),
  currency,
  reason: leftOutReason,
  line: z.string().describe('the words around it'),
  page: z.int().nullable(),
});
export type LeftOutSum = z.infer<typeof leftOutSum>;

export const spendingOptions = z.strictObject({
  organization: organizationFilter,
  body: typedText.optional().describe('id or name of a body'),
  year: typedText.optional(),
  from: typedText.optional().describe('the first year'),
  until: typedText.optional().describe('the last year'),
  topic: topicFilter,
  countBy: z.enum(['payee', 'topic']).optional().describe('also gives the total of each payee or topic'),
  list: z.enum(['left-out']).optional().describe('also lists the sums that are in no figure, with the reason'),
});

export const scopeQuery = spendingOptions.pick({ organization: true, from: true, until: true }).extend({
  body: typedText.optional().describe('id of a body'),
});

/** `body` is an id. */
export type SpendingScope = Readonly<
  Pick<z.infer<typeof spendingOptions>, 'organization' | 'body' | 'from' | 'until' | 'topic'>
>;

export const spendingYears = z.object({
  years: z.array(spendingYear).describe('by body, currency and year'),
  leftOut: z.array(leftOutCount).describe('the sums that are in none of those figures, counted likewise'),
  leftOutSums: z.array(leftOutSum).optional().describe('with `list`: by currency, largest first'),
  coverage: z.array(coverage).describe('by body and year, including those without amounts'),
  currencies: z.array(currency).describe('those with a sum that is counted or can be checked, the most frequent first'),
  unread: z.int().describe('documents that have not been read, or only in part'),
  missingMeetings,
  payees: z.array(payeeTotal).optional().describe('with `countBy`: by currency, largest first'),
  topics: z.array(topicTotal).optional().describe('likewise'),
  withoutTopic: z.int().optional().describe('with a filter or count by topic: the decisions that spend, but have none'),
  hasTopics: z.boolean().optional().describe('likewise: false if no decision of the archive has one'),
});
export type SpendingYears = z.infer<typeof spendingYears>;
