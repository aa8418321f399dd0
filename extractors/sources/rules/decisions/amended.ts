// Detects that an adoption changed what was recommended, where the decision itself does not say so.
//
//   Recommendation: Grant £100.  /  Decision: £150 granted.        Vote: The amendment was carried.  /  Decision: …

import { moneyIn } from '../../../parse/amounts/amounts.ts';
import { decisionMatchers } from '../../../parse/decisions/matchers.ts';
import { type FoundOutcome, outcomeIn } from '../../../parse/decisions/outcome.ts';
import { resultMatchers } from '../../../parse/decisions/rulings.ts';
import { voteMatchers } from '../../../parse/votes/matchers.ts';
import type { ItemSegment, Segmented } from '../../../segment/model.ts';
import { wordCount } from '../../../text/characters.ts';
import { firstPhrase } from '../../../text/phrases/matcher.ts';
import { sentencesIn } from '../../../text/sentences.ts';
import { type Span, sliceOf } from '../../../text/span.ts';
import type { DecisionCandidate } from './matters/candidate.ts';

export function withAmendment(
  stated: FoundOutcome | null,
  { labelled, matter }: DecisionCandidate,
  item: ItemSegment,
  segmented: Segmented,
): FoundOutcome | null {
  if (!labelled || stated?.outcome !== 'adopted') return stated;
  const bodies = (role: string): Span[] =>
    item.sections
      .filter((section) => section.role === role && section.body.end > section.body.start)
      .map(({ body }) => body);
  if (bodies('decision').length !== 1) return stated;
  const isAmended =
    changesAmount(bodies('recommendation'), matter.texts, segmented) ||
    carriesAmendment(bodies('discussion'), segmented);
  return isAmended ? { ...stated, outcome: 'adopted-amended' } : stated;
}

/** Each names one amount, and they differ. A sentence that decides nothing only explains the matter. */
function changesAmount(recommended: readonly Span[], decided: readonly Span[], segmented: Segmented): boolean {
  const { layout, lexicon } = segmented;
  const deciding = decided
    .flatMap((span) => sentencesIn(layout.text, span, lexicon))
    .filter((sentence) => outcomeIn(segmented, [sentence]) !== null);
  const [before, after] = [recommended, deciding].map((spans) =>
    spans.flatMap((span) => moneyIn(sliceOf(layout.text, span), lexicon)),
  );
  return before?.length === 1 && after?.length === 1 && before[0]?.value !== after[0]?.value;
}

function carriesAmendment(spans: readonly Span[], { layout, folded, lexicon }: Segmented): boolean {
  const { results, beside } = voteMatchers(lexicon);
  return spans
    .flatMap((span) => sentencesIn(layout.text, span, lexicon))
    .some(({ start, end }) => {
      const sentence = folded.slice(start, end);
      const subject = firstPhrase(resultMatchers(lexicon).amendments, sentence);
      if (!subject || wordCount(sentence.slice(0, subject.start)) > 1) return false;
      return (
        (firstPhrase(results, sentence) ?? firstPhrase(beside, sentence))?.meaning === 'pass' &&
        firstPhrase(decisionMatchers(lexicon).outcomes, sentence)?.meaning.startsWith('adopted')
      );
    });
}
