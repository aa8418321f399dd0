// A question to the archive, and its checked answer. See docs/questions.md#asking-a-question.

import * as z from 'zod';
import { missingMeetings } from '../missing-meeting.ts';
import { organizationFilter, shownOrganization } from '../organization.ts';

const optionalText = z.string().nullable();
const questionText = z.string().trim().min(1).max(1_000);

export const question = z.strictObject({
  question: questionText,
  organization: organizationFilter,
  earlier: z
    .array(z.strictObject({ question: questionText, sources: z.array(z.string().max(100)).max(20) }))
    .max(5)
    .default([])
    .describe('for a follow-up question: `thread` of the previous answer'),
});
export type Question = z.infer<typeof question>;

const quoteCitation = z.object({
  type: z.literal('quote'),
  quote: z.string().describe('as printed, with the words that the model skipped'),
  before: z.string().describe('the start of its sentence'),
  after: z.string().describe('the rest of its sentence'),
  document: z.string(),
  item: optionalText.describe('null for text outside the items'),
  title: optionalText.describe('of the item'),
  body: optionalText,
  organization: shownOrganization,
  date: optionalText,
  file: z.string(),
  page: z.int(),
  pageEnd: z.int().nullable().describe('set if the quote is only known to be between `page` and this one'),
  span: z
    .object({ start: z.int(), end: z.int() })
    .nullable()
    .describe('of `quote` in the canonical text; null if it has masked or typed words'),
});
export type QuoteCitation = z.infer<typeof quoteCitation>;

export const queryTools = ['sql', 'decisions', 'spending', 'person'] as const;

const queryCitation = z.object({
  type: z.literal('query'),
  tool: z.enum(queryTools),
  input: z.record(z.string(), z.unknown()).describe('`sql`, or the options of the other tool'),
  result: z.object({
    columns: z.array(z.string()),
    rows: z
      .array(z.array(z.union([z.string(), z.number(), z.null()])))
      .describe('up to ten, chosen by what the statement reports'),
    isPartial: z.boolean().describe('there are more rows'),
  }),
});
export type QueryCitation = z.infer<typeof queryCitation>;

const statement = z.object({
  text: z.string().describe("the model's words; plain text"),
  citations: z.array(z.discriminatedUnion('type', [quoteCitation, queryCitation])),
  lacksWithheld: z
    .literal(true)
    .optional()
    .describe('it counts or adds up, and some minutes were withheld from the model'),
});
export type Statement = z.infer<typeof statement>;

export const answerCoverage = z.object({
  bodies: z.array(
    z.object({
      name: optionalText,
      organization: shownOrganization,
      from: optionalText,
      to: optionalText,
      meetings: z.int(),
    }),
  ),
  missingMeetings: z
    .int()
    .describe('the known ones, and an estimate for long gaps; 0 does not mean that none is missing'),
  knownMissing: missingMeetings,
  unreadDocuments: z.int().describe('not read, or only in part'),
  withheldMeetings: z.int().describe('of any body and date'),
  withheldItems: z.int(),
});
export type Coverage = z.infer<typeof answerCoverage>;

const usage = z.object({
  requests: z.int(),
  inputTokens: z.int(),
  outputTokens: z.int(),
  cost: z.number().optional().describe('if the price is known'),
});

const answerProgress = z.object({
  round: z.int(),
  tools: z.array(z.string()).describe('those whose results the model is reading'),
  usage,
});
export type AnswerProgress = z.infer<typeof answerProgress>;

export const citedAnswer = z.object({
  statements: z.array(statement),
  gaps: z.array(z.string()).describe('what the model could not find out, in its own words, which are not checked'),
  leftOut: z.int().describe("the model's statements that had no support"),
  complete: z
    .boolean()
    .describe(
      'false if a count lacks withheld text, or something was not found, which does not mean that it did not happen',
    ),
  stop: z.enum(['rounds', 'budget']).nullable().describe('set if the model had not answered by that limit'),
  coverage: answerCoverage,
  usage,
  thread: question.shape.earlier.unwrap().describe('pass it as `earlier` with a follow-up question'),
});
export type CitedAnswer = z.infer<typeof citedAnswer>;
