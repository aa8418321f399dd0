// Finds the substitute motion that a decision has adopted, whose words and sums replace those of the main motion.
//
//   Ek proposed to spend $7,000.   ~Holm made a counter-proposal to spend $4,000.~   The counter-proposal was adopted.
import { hull } from '../../annotations/spans.ts';
import { isSubstitute, rankNamedIn } from '../../parse/decisions/main-motions.ts';
import { outcomeIn } from '../../parse/decisions/outcome.ts';
import { rulingIn } from '../../parse/decisions/rulings.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { isCarried, type Place, sentencesOf } from './place.ts';

/** The sentence that puts it. Undefined if another decision of the item passed too, or any motion was lost after it. */
export function adoptedSubstitute(place: Place): Span | undefined {
  const { decision, item, passages, segment, segmented } = place;
  const { folded, lexicon } = segmented;
  const names = (span: Span): boolean => isSubstitute(sliceOf(folded, span), lexicon);
  if (!isCarried(decision.outcome) || !passages.some(names)) return undefined;
  if (item.decisions.some((each) => each.id !== decision.id && isCarried(each.outcome))) return undefined;
  const sentences = sentencesOf(place, [{ start: segment.body.start, end: hull(passages).end }]);
  const at = sentences.findIndex(names);
  const isContested = (span: Span): boolean =>
    rankNamedIn(sliceOf(folded, span), lexicon) === 'main' ||
    rulingIn(sliceOf(folded, span), lexicon) !== null ||
    outcomeIn(segmented, [span])?.outcome === 'rejected';
  const isLost = item.votes.some(({ result }) => result === 'fail') || sentences.slice(at + 1).some(isContested);
  return isLost ? undefined : sentences[at];
}
