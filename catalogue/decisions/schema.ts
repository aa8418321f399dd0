// The rows and counts of the list of decisions.
import * as z from 'zod';
import { amountKind, decisionKind, outcome, vote, voteCounts } from '#schemas/decision.ts';
import { missingMeetings } from '#schemas/missing-meeting.ts';
import { topic } from '#schemas/topic.ts';
import { measureKinds, rejections } from './filter-names.ts';

const optionalText = z.string().nullable();

const namedPerson = z.object({
  id: optionalText.describe('null for a party, or for a name that fits no member or attendee'),
  name: z.string(),
});
export type NamedPerson = z.infer<typeof namedPerson>;

export const listedVote = z.object({
  ...voteCounts.shape,
  result: vote.shape.result,
  unanimous: z.boolean(),
  deciding: z.boolean().describe('true if it is known to be the vote that settled the decision'),
  consent: z.boolean().describe('true if it is printed under another item, and covers this one'),
  doubtful: z.boolean().describe('true if its counts and names disagree'),
});
export type ListedVote = z.infer<typeof listedVote>;

const sum = z.object({
  value: z.number(),
  currency: optionalText,
  kind: amountKind.nullable(),
  counted: z.boolean().describe('true if it belongs in a total of adopted expenditure'),
  payee: optionalText.describe('who receives it, under one name for all spellings'),
  period: z.enum(['month', 'year']).nullable().describe('set if it is a price for each such period'),
});

const matter = z.object({
  status: z
    .enum(['final', 'later', 'pending'])
    .describe('final: no later step was found; later: a later step settled it; pending: a decision is still to come'),
  later: z
    .object({
      ...{ item: z.string(), document: z.string(), page: z.int(), date: optionalText, body: optionalText },
      outcome: outcome.nullable().describe('null if it has none, several, or an uncertain one'),
    })
    .nullable()
    .describe('the last later step that was found; null does not mean that there was none'),
  awaits: optionalText.describe('the body that a pending matter is to go to, if the minutes name it'),
});
export type Matter = z.infer<typeof matter>;

export const listedDecision = z.object({
  id: z.string().describe('document id, a full stop, and the id in the record'),
  text: z.string().describe('as printed'),
  operative: optionalText.describe('the motion or recommendation that was decided, if the text only refers to it'),
  kind: decisionKind,
  topic: topic.nullable().describe('null unless a language model or a reviewer has given it'),
  measure: optionalText.describe('the ordinance or resolution that it decides on: `ordinance 2024-14`'),
  measureKind: z.enum(measureKinds).nullable(),
  earlierReadings: z
    .array(z.object({ id: z.string(), date: optionalText, document: z.string(), page: z.int() }))
    .describe('the steps on its measure at earlier meetings, oldest first'),
  outcome,
  rejection: z
    .enum(rejections)
    .nullable()
    .describe('if it is rejected: the motion failed, or the body decided to refuse'),
  matter: matter.nullable().describe('what became of it; null for procedure, most steps, and what a user has settled'),
  uncertain: z.boolean().describe('true if the outcome may be misread'),
  confirmed: z.boolean().describe('true if a person has confirmed it'),
  divided: z.boolean().describe('true if the minutes show that it was not unanimous'),
  closed: z.boolean(),
  votes: z.array(listedVote),
  moved: z.array(namedPerson),
  opposed: z.array(namedPerson).describe('who voted against its motion or recorded dissent'),
  abstained: z.array(namedPerson),
  absent: z.array(namedPerson).describe('the members whom the minutes list as absent from the vote, item or meeting'),
  sums: z.array(sum).describe('the largest first'),
  attachments: z.array(
    z.object({ name: z.string(), document: optionalText.describe('id of its file, if the archive has it') }),
  ),
  item: z.string(),
  itemNumber: optionalText.describe("as printed; a single letter or number follows the parent item's number"),
  title: z.string().describe('of the item'),
  caseNumber: optionalText,
  meeting: z.string().describe('id of the main document of the meeting'),
  date: optionalText,
  organization: optionalText,
  body: optionalText,
  document: z.string().describe('id of the document that prints it'),
  fact: z.string().describe('JSON Pointer into its record'),
  file: z.string(),
  page: z.int(),
  sourceUrl: optionalText,
  citation: z.string(),
});
export type ListedDecision = z.infer<typeof listedDecision>;

const count = z.object({
  value: optionalText.describe('null for decisions without a date, body or topic'),
  name: z.string().optional().describe('of a body or person'),
  organization: optionalText.optional(),
  count: z.int(),
  business: z.int().optional().describe('without the filter `kind`: how many of them are not procedure or steps'),
});
export type Count = z.infer<typeof count>;

const personCount = count.extend({ moved: z.int(), opposed: z.int(), abstained: z.int(), absent: z.int() });
export type PersonCount = z.infer<typeof personCount>;

const counts = z.array(count);
const decisionCounts = z
  .object({
    year: counts,
    quarter: counts,
    month: counts,
    organization: counts,
    body: counts,
    kind: counts,
    topic: counts,
    outcome: counts,
    person: z.array(personCount),
  })
  .partial();
export type DecisionCounts = z.infer<typeof decisionCounts>;

const choices = z.array(count.extend({ value: z.string(), selected: z.boolean() }));
export type Choice = z.infer<typeof choices>[number];

const decisionFacets = z.object({
  ...{ body: choices, kind: choices, outcome: choices, currency: choices, payee: choices },
  ...{ topic: choices.describe('empty if the archive has no topics'), measure: choices },
  ...{ movedBy: choices, opposedBy: choices, abstainedBy: choices, missedBy: choices },
  final: z.int(),
  ...{ divided: z.int(), withAttachments: z.int(), closed: z.int(), confirmed: z.int(), uncertain: z.int() },
});
export type DecisionFacets = z.infer<typeof decisionFacets>;

export const decisionPage = z.object({
  total: z.int(),
  decisions: z.array(listedDecision),
  next: optionalText,
  business: count.shape.business,
  otherKinds: z.int().optional().describe('with the filter `kind`: how many more decisions would match without it'),
  withoutTopic: z
    .int()
    .optional()
    .describe('with a filter or count by topic: how many pass the other filters, but have none'),
  hasTopics: z.boolean().optional().describe('likewise: false if no decision of the archive has one'),
  unreadMeetings: z
    .int()
    .optional()
    .describe('meetings of the chosen period and bodies that have unread pages, so that decisions may be missing'),
  missingMeetings,
  counts: decisionCounts.optional(),
  facets: decisionFacets.optional().describe('each counts the decisions that pass all the other filters'),
});
export type DecisionPage = z.infer<typeof decisionPage>;
