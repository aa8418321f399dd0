// Gives the sums of one decision the form in which they are compared.
import type { Segmented } from '../../../outline/model.ts';
import { sliceOf } from '../../../text/span.ts';
import { bareClaim, type Claim } from '../../same/claim.ts';
import { contentOf, purposeOf, tokensOf } from '../../same/words.ts';
import type { PrintedSum } from './sums.ts';

export const figuresOf = ({ value, period }: PrintedSum): Claim => ({ ...bareClaim(value), period });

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
