// The stored form of a verdict on one sum. See docs/review.md#verdicts-on-sums.
import * as z from 'zod';
import { amountKind } from '../decision.ts';
import { anchor } from './anchor.ts';
import { values } from './fact-values.ts';

export const sumChange = z
  .strictObject({
    op: z.literal('sum'),
    anchors: z.array(anchor).describe('none if the sum was typed, and is not printed'),
    decision: z.array(anchor).optional().describe('the text of the decision that listed it'),
    before: values.optional().describe('the wording of that decision and this amount, as the author saw them'),
    value: z.number(),
    currency: z.string().nullable(),
    kind: amountKind,
    spent: z.literal(true).optional().describe('it was counted'),
  })
  .describe('a verdict on one sum');
export type SumChange = z.infer<typeof sumChange>;
