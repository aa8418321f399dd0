// Gives a motion the form in which it is compared with another.
import { bareClaim, type Claim } from '../assemble/same/claim.ts';
import { compare } from '../assemble/same/compare.ts';
import { purposeOf, tokensOf, wordsAmong } from '../assemble/same/words.ts';
import { moneyIn } from '../parse/amounts/amounts.ts';
import { subjectOf } from '../parse/decisions/subject.ts';
import { statementsIn } from '../parse/statements/text-statements.ts';
import type { Tagging } from '../tagger/decode/choice.ts';
import { fold } from '../text/folding.ts';
import { outside, type Span, sliceOf } from '../text/span.ts';

/** Without the names of the movers. Payees are not known yet, so a recipient counts among the words of the purpose. */
export function claimOf(
  decision: Span & { readonly passages?: readonly Span[] | undefined },
  { rules: { segmented, reading } }: Pick<Tagging, 'rules'>,
): Claim {
  const { layout, lexicon } = segmented;
  const movers = statementsIn(decision, segmented, reading.context).flatMap(({ vote }) => vote.moverSpans);
  const text = (decision.passages ?? [decision])
    .flatMap((span) => outside(span, movers, layout.text))
    .map((span) => sliceOf(layout.text, span))
    .join(' ');
  const [folded, sums] = [fold(text), moneyIn(text, lexicon)];
  const tokens = sums.length > 0 ? tokensOf(folded, lexicon) : [];
  return {
    ...bareClaim(sums[0]?.value ?? 0),
    purpose: sums.flatMap((sum) => purposeOf(tokens, sum, [], lexicon)),
    words: wordsAmong(tokens, 'content'),
    wording: subjectOf(folded, lexicon),
  };
}

/** Each states a sum, for another recipient or purpose. */
export const areOtherGrants = (one: Claim, other: Claim): boolean =>
  compare(one, other, { within: 'motion' }).reason === 'otherPurpose';
