// What a search result says of a decision: its tally, opponents and amounts.
import * as z from 'zod';
import { amount, amountKind, decisionKind, outcome, type Vote, vote, voteCounts } from './decision.ts';

const tally = z.object({
  ...voteCounts.omit({ absent: true }).shape,
  result: vote.shape.result,
  unanimous: z.boolean(),
  against: z.array(z.string()).describe('the people and parties that voted against the motion'),
  doubtful: z.boolean().describe('true if counts and names disagree, or a person votes twice'),
});

/** A vote of the item that is not known to have settled one of its decisions, or a consent vote that covers it. */
export const otherVote = tally.extend({
  motion: z.string().nullable().describe('the start of the motion'),
  consent: z.boolean().describe('true if it is printed under another item, and covers this one'),
});
export type OtherVote = z.infer<typeof otherVote>;

export const decisionSummary = z.object({
  id: z.string().describe('document id, a full stop, and the id in the record'),
  kind: decisionKind,
  outcome,
  uncertain: z.boolean().describe('true if the outcome may be misread'),
  text: z.string().describe('the start of its operative text, or else of its own'),
  page: z.int().nullable(),
  matched: z.boolean().describe('true if it has a word of the query'),
  vote: tally.nullable().describe('null unless one vote is known to have decided it'),
  dissent: z.array(z.string()).describe('who else recorded dissent'),
  amounts: z.array(
    z.object({
      value: amount.shape.value,
      currency: amount.shape.currency,
      kind: amountKind.nullable(),
      counted: z.boolean().describe('true if it belongs in a sum of adopted expenditure'),
    }),
  ),
});
export type DecisionSummary = z.infer<typeof decisionSummary>;

export interface ItemSummary {
  /** In printed order, each with its tally, opponents and amounts. */
  readonly decisions: readonly DecisionSummary[];
  readonly otherVotes: readonly OtherVote[];
}

/** The outcomes of an item, each once. One is uncertain unless a decision states it with certainty. */
export function markedOutcomes<Outcome extends string>(
  decisions: readonly { readonly outcome: Outcome; readonly uncertain: boolean }[],
): { outcome: Outcome; uncertain: boolean }[] {
  const groups = Map.groupBy(decisions, (decision) => decision.outcome);
  return Array.from(groups, ([value, group]) => ({ outcome: value, uncertain: group.every((each) => each.uncertain) }));
}

/**
 * Picks among the votes linked to a decision. A lost vote under a decision that was carried is on an amendment or a
 * rival motion. Of several others, none is known to be the deciding one.
 */
export function decidingVote<V extends Pick<Vote, 'result' | 'counts'>>(
  decided: string,
  votes: readonly V[],
): V | null {
  const mayBeLost = ['rejected', 'no-decision', 'unknown'].includes(decided);
  const isLost = ({ result, counts: { yes, no } }: V): boolean =>
    result === null ? yes !== null && no !== null && yes < no : result === 'fail';
  const [only = null, other] = votes.filter((each) => mayBeLost || !isLost(each));
  return other ? null : only;
}
