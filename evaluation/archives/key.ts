// The key of one file of an archive. It names each fact by a few of its printed words, so a score does not depend on where a quotation starts and ends.
import * as z from 'zod';
import { outcome } from '#schemas/decision.ts';
import { topic } from '#schemas/topic.ts';

const pair = z.tuple([z.number(), z.number()]);

/** `words` is the text, or in a committed key its position on the page. */
function fileKeyWith<Words extends z.ZodType>(words: Words) {
  const decision = z.object({
    words,
    outcome,
    kind: z.enum(['business', 'procedure', 'step']).optional(),
    tally: pair.optional().describe('the votes for and against'),
    topics: z.array(topic).optional().describe('any of these is right'),
    paid: z
      .union([z.literal('list'), z.array(z.object({ payee: words, sum: z.number() }))])
      .optional()
      .describe('"list" for a long list of payments, which is not scored'),
    optional: z.boolean().optional().describe('true if it may be listed as contested, but need not be'),
  });
  return z.object({
    file: z.string(),
    decisions: z.array(decision).optional().describe('all decisions of the file'),
    optional: z.array(words).optional().describe('a decision with these words is neither right nor false'),
    spent: pair.optional().describe('the lowest and the highest total that is right'),
    items: z.array(words).optional(),
    attachments: z.array(words).optional(),
    contested: z.array(decision).optional().describe('all refusals, withdrawals and divided votes of the file'),
  });
}

/** Checksums of the words, followed by the first and last character of each passage that prints them. */
const point = z.tuple([z.int(), z.number(), z.number()]);
const position = z.tuple([z.string().regex(/^(?:[\da-f]{2}){0,1000}$/u)], z.tuple([point, point]));
export type Position = z.infer<typeof position>;

export const textKey = fileKeyWith(z.string());
export const positionKey = fileKeyWith(position);

export type FileKey<Words = string> = z.infer<ReturnType<typeof fileKeyWith<z.ZodType<Words>>>>;
export type KeyedDecision<Words = string> = NonNullable<FileKey<Words>['decisions']>[number];

export function mapWords<From, To>(key: FileKey<From>, change: (words: From) => To): FileKey<To> {
  const changed = ({ words, paid, ...rest }: KeyedDecision<From>): KeyedDecision<To> => ({
    ...rest,
    words: change(words),
    paid: paid === 'list' ? paid : paid?.map(({ payee, sum }) => ({ payee: change(payee), sum })),
  });
  return {
    ...key,
    decisions: key.decisions?.map(changed),
    optional: key.optional?.map(change),
    items: key.items?.map(change),
    attachments: key.attachments?.map(change),
    contested: key.contested?.map(changed),
  };
}
