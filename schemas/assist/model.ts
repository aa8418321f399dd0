// What a language model answers, and how its answers are stored as an input. See docs/assist.md.
import * as z from 'zod';
import { amountKind, decisionKind } from '../decision.ts';
import { anchor } from '../edits/anchor.ts';
import { attendanceRole, attendanceStatus, outcome } from '../record.ts';
import { topic } from '../topic.ts';

/** The pattern constrains generation only: a malformed pointer costs its fact, not the whole answer. */
const pointer = z.string().meta({ id: 'pointer', pattern: String.raw`^[0-9]{1,5}(-[0-9]{1,5})?([|][^"\\\n]*)?$` });
const pointers = z.array(pointer);
const count = z.number().nullable();

const vote = z.object({
  at: pointer,
  result: z.enum(['pass', 'fail', 'tied']).nullable(),
  counts: z.object({ yes: count, no: count, abstain: count }).nullable(),
  mover: pointer.nullable(),
  seconder: pointer.nullable(),
  voters: z.array(
    z.object({ option: z.enum(['yes', 'no', 'abstain', 'absent', 'recused']), names: z.array(z.string()) }),
  ),
});

const decision = z.object({ text: pointers, outcome });

const item = z.object({
  title: pointer.nullable(),
  number: z.string().nullable(),
  level: z.literal([1, 2]),
  decisions: z.array(decision),
  votes: z.array(vote),
  attachments: pointers,
});

const firstAnswer = z.object({
  meeting: z.object({
    organization: pointer.nullable(),
    body: pointer.nullable(),
    number: pointer.nullable(),
    date: pointer.nullable(),
    startTime: pointer.nullable(),
    endTime: pointer.nullable(),
    location: pointer.nullable(),
  }),
  attendance: z.array(z.object({ status: attendanceStatus, role: attendanceRole, names: pointers })),
  items: z.array(item),
  attachments: pointers,
});

const amount = z.object({ at: pointer, kind: amountKind });

/** What version 2 added at each level. */
const added = {
  decision: z.object({ operative: pointers, amounts: z.array(amount) }),
  item: z.object({ closed: pointer.nullable() }),
  answer: z.object({ otherMeetings: pointers, privatePersons: pointers }),
};

/** Version 5 added the kind of a decision and the payee of an amount. That is a list, as some services limit the nullable fields. */
const paid = z.object({ payee: pointers });
const addedToDecision = added.decision.extend({ amounts: z.array(amount.extend(paid.shape)), kind: decisionKind });

/** What version 6 added. It has no nullable field, for the same reason. */
const sixth = {
  decision: addedToDecision.extend({ topic: z.enum([...topic.options, 'none']), votedAt: pointers }),
  vote: z.object({ majority: z.enum(['unanimous', 'majority', 'unstated']) }),
  answer: z.object({ proxies: z.array(z.object({ giver: pointer, holder: pointer })) }),
};

const laterAnswer = (toDecision: z.ZodRawShape, toVote: z.ZodRawShape = {}) =>
  firstAnswer.extend({
    items: z.array(
      item.extend({
        decisions: z.array(decision.extend(toDecision)),
        votes: z.array(vote.extend(toVote)),
        ...added.item.shape,
      }),
    ),
    ...added.answer.shape,
  });
const secondAnswer = laterAnswer(added.decision.shape);

/** What each version of the prompt asks for. Strict structured output allows no optional field. */
export const requestedAnswers = {
  1: firstAnswer,
  2: secondAnswer,
  3: secondAnswer,
  4: secondAnswer,
  5: laterAnswer(addedToDecision.shape),
  6: laterAnswer(sixth.decision.shape, sixth.vote.shape).extend(sixth.answer.shape),
};
export type PromptVersion = keyof typeof requestedAnswers;

const answeredVote = vote.extend(sixth.vote.partial().shape);
export type AnsweredVote = z.infer<typeof answeredVote>;

const answeredItem = item.extend({
  decisions: z.array(
    decision.extend({
      ...sixth.decision.partial().shape,
      amounts: z.array(amount.extend(paid.partial().shape)).optional(),
    }),
  ),
  votes: z.array(answeredVote),
  ...added.item.partial().shape,
});
export type AnsweredItem = z.infer<typeof answeredItem>;

/** An answer of any version. */
export const modelAnswer = firstAnswer.extend({
  items: z.array(answeredItem),
  ...added.answer.partial().shape,
  ...sixth.answer.partial().shape,
});
export type ModelAnswer = z.infer<typeof modelAnswer>;

export const modelFailure = z.enum([
  'unreachable',
  'timeout',
  'rate-limited',
  'http-error',
  'context-overflow',
  'truncated',
  'refused',
  'invalid',
]);
export type ModelFailure = z.infer<typeof modelFailure>;

const answeredPart = z.strictObject({
  request: z.string().describe('hash of the request'),
  runs: z.array(z.array(anchor.nullable())).describe('the numbered blocks, in runs of continuous text'),
  answer: modelAnswer,
});
export type AnsweredPart = z.infer<typeof answeredPart>;

const versioned = z.strictObject({ formatVersion: z.literal(1) });
const asked = versioned.extend({
  model: z.string(),
  promptVersion: z.int(),
  settings: z.string().describe('hash of the settings that shape a request'),
  text: z.string().describe('SHA-256 of the canonical text'),
});

/** The `data` of an input of the kind `model`. */
export const modelInput = z.discriminatedUnion('type', [
  asked.extend({ type: z.literal('answer'), parts: z.array(answeredPart) }),
  asked.extend({
    type: z.literal('failure'),
    reason: modelFailure,
    parts: z.array(answeredPart).optional().describe('the answered ones that close an item or name a private person'),
  }),
  versioned.extend({ type: z.literal('revert') }),
]);
export type ModelInput = z.infer<typeof modelInput>;

export const assistStatus = z.enum(['applied', 'unchanged', 'rejected', 'failed', 'withheld', 'waiting', 'reverted']);

/** The response of POST and DELETE /v1/documents/:id/assist. */
export const assistResult = z.strictObject({
  status: assistStatus,
  message: z.string().nullable().describe('why the answer was not used'),
});
export type AssistResult = z.infer<typeof assistResult>;

/** The response of GET /v1/model. */
export const configuredModel = z.strictObject({
  model: z.strictObject({ name: z.string(), host: z.string(), sendConfidential: z.boolean() }).nullable(),
});
export type ConfiguredModel = z.infer<typeof configuredModel>;
