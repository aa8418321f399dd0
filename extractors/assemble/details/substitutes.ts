// Finds the substitute motion that a decision has adopted, whose words and sums replace those of the main motion.
//
//   Ek proposed to spend $7,000.   ~Holm made a counter-proposal to spend $4,000.~   The counter-proposal was adopted.
import { hull } from '#extractors/annotations/spans.ts';
import { isSubstitute, rankNamedIn } from '#extractors/parse/decisions/main-motions.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { resultMatchers, rulingIn } from '#extractors/parse/decisions/rulings.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { isCarried, type Place, sentencesOf } from './place.ts';
import { hasCue } from './words.ts';

/** The sentence that puts it. Undefined if another decision of the item passed too, or any motion was lost after it. */
export function adoptedSubstitute(place: Place): Span | undefined {
  const { decision, item, passages, segment, segmented } = place;
  const { folded, lexicon } = segmented;
  const names = (span: Span): boolean => isSubstitute(sliceOf(folded, span), lexicon);
  if (!isCarried(decision.outcome) || !passages.some(names)) return undefined;
  if (item.decisions.some((each) => each.id !== decision.id && isCarried(each.outcome))) return undefined;
  const sentences = sentencesOf(place, [{ start: segment.body.start, end: hull(passages).end }]);
  const at = sentences.findIndex(names);
  // "There was no counter-proposal.", "Ek made a counter-proposal, which was rejected."
  const isContested = (span: Span, i: number): boolean =>
    (i > 0 && rankNamedIn(sliceOf(folded, span), lexicon) === 'main') ||
    (names(span) && hasCue(resultMatchers(lexicon).negations, folded, span)) ||
    rulingIn(sliceOf(folded, span), lexicon) !== null ||
    outcomeIn(segmented, [span])?.outcome === 'rejected';
  // "The proposal was adopted. Ek had made a counter-proposal."
  const isAfterVerdict = sentences
    .slice(0, at)
    .some((each) => each.end > hull(passages).start && isCarried(outcomeIn(segmented, [each])?.outcome ?? 'unknown'));
  const isLost = item.votes.some(({ result }) => result === 'fail') || sentences.slice(at).some(isContested);
  return isLost || isAfterVerdict ? undefined : sentences[at];
}
