// Has `compare` judge the sums of one decision, and gives them the states that follow from its verdict.
import { sharedLength } from '#extractors/annotations/spans.ts';
import { bareClaim, type Claim, type Trait, type Words } from '#extractors/assemble/same/claim.ts';
import { type Comparison, compare } from '#extractors/assemble/same/compare.ts';
import type { Tie } from '#extractors/assemble/same/pair.ts';
import { contentOf, purposeOf, tokensOf } from '#extractors/assemble/same/words.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { covered, doubted, type Sum } from '../states.ts';
import type { PrintedSum } from '../sums.ts';

/** For a sum that is printed as a part or an aspect of another, which may well have its own payee and purpose. */
export function figuresOf({ value, period }: Pick<Sum, 'value' | 'period'>, ...traits: Trait[]): Claim {
  return { ...bareClaim(value), period, traits };
}

export function claimOf(sum: PrintedSum, { folded, lexicon }: Segmented): Claim {
  const { clause, start, end } = sum;
  // "and to send the £200 to their treasurer" speaks of a sum that is known.
  const lead = folded.slice(clause.start, start).trimEnd().split(' ').at(-1) ?? '';
  if (lexicon.language.payees.articles.includes(lead)) return figuresOf(sum);
  const payee = sum.payee ? contentOf(sliceOf(folded, sum.payee), lexicon) : [];
  const tokens = tokensOf(sliceOf(folded, clause), lexicon);
  const purpose = purposeOf(tokens, { start: start - clause.start, end: end - clause.start }, [], lexicon);
  return { ...figuresOf(sum), payee, purpose };
}

/** The payees of some sums, if each is named in the sum's own clause or sentence. */
export function payeesIn(part: 'clause' | 'sentence', sums: readonly Sum[], { folded, lexicon }: Segmented): Words {
  const names = sums.flatMap(({ payee, [part]: span }) => (payee && sharedLength([payee], [span]) > 0 ? payee : []));
  return names.length < sums.length ? [] : names.flatMap((name) => contentOf(sliceOf(folded, name), lexicon));
}

export const tied = (a: Claim, b: Claim, tie: Tie): Comparison => compare(a, b, { within: 'decision', tie });

/** The state of a sum that `kept` may stand for. */
export function beside(sum: Sum, kept: Span, { verdict, reason }: Comparison): Sum {
  return verdict === 'different' ? sum : { ...(verdict === 'same' ? covered(sum, kept) : doubted(sum)), reason };
}

/** The same, where only their figures and their tie count. */
export const tiedTo = (sum: Sum, kept: Sum, tie: Tie): Sum =>
  beside(sum, kept, tied(figuresOf(kept), figuresOf(sum), tie));
