// Steps for the sums that members propose in place of those of a recommendation.
//
//   Ek foreslog ~225.000 kr.~ i stedet for 150.000 kr. Forslaget blev vedtaget. Indstillingen blev herefter godkendt.
import { factSpan, hull, sharedLength, spansIn } from '#extractors/annotations/spans.ts';
import { moneyIn } from '#extractors/parse/amounts/amounts.ts';
import { isMoved } from '#extractors/parse/verdicts/proposals.ts';
import { referencesIn } from '#extractors/parse/verdicts/references.ts';
import { clausesIn } from '#extractors/parse/verdicts/verdicts.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import { bodiesOf, isCarried } from '../place.ts';
import { answerablePoints, spansOfPoints } from '../points.ts';
import type { Reading } from './owners.ts';
import { doubted, isCounted, isPossible, notSpent, type Sum } from './states.ts';

/** Those under the label of a decision that adopts a recommendation. One that nothing settles may have carried. */
function proposalsOf({ place, operative }: Reading): (Span & { readonly isLost: boolean })[] {
  const { decision, item, passages, segmented } = place;
  const own = hull(passages);
  const section = bodiesOf('decision', place).find((each) => overlaps(each, own));
  const isAnswer = operative.some(({ evidence }) => sharedLength(evidence, bodiesOf('recommendation', place)) > 0);
  if (!section || !isAnswer || !isCarried(decision.outcome)) return [];
  const others = item.decisions.flatMap((each) => (each.id === decision.id ? [] : factSpan(each)));
  const clauses = clausesIn({ start: section.start, end: own.end }, segmented);
  const moved = clauses.filter((each) => isMoved(each, segmented));
  return moved.flatMap(({ start, end }, i) => {
    const debate = { start, end: moved[i + 1]?.start ?? own.end };
    const vote = item.votes.find((each) => overlaps(factSpan(each), debate));
    const result = spansIn(clauses, debate).find(({ meaning }) => meaning !== 'none');
    const isLost = vote?.result === 'fail' || result?.meaning === 'motion-lost';
    const isOthers = sharedLength([{ start, end }], others) > 0;
    return isOthers && (isLost || decision.outcome !== 'adopted-amended') ? [] : { start, end, isLost };
  });
}

export function lostProposalIsNoSpending(sums: readonly Sum[], reading: Reading): Sum[] {
  const stated = sums.filter((sum) => isPossible(sum) && !sum.isGiven && overlaps(sum, hull(reading.place.passages)));
  const lost = stated.length > 0 ? proposalsOf(reading).filter(({ isLost }) => isLost) : [];
  return stated.filter((sum) => sharedLength([sum], lost) > 0).map(notSpent);
}

/** A new sum may replace the one that the proposal repeats, or else those of the points that it names, or else any. */
export function proposalMayReplace(sums: readonly Sum[], reading: Reading): Sum[] {
  const { place } = reading;
  const { segmented } = place;
  const sections = bodiesOf('recommendation', place);
  const valuesIn = (span: Span): number[] =>
    moneyIn(sliceOf(segmented.layout.text, span), segmented.lexicon).map(({ value }) => value);
  return (sums.some(isCounted) ? proposalsOf(reading) : []).flatMap((proposal) => {
    const [former, values] = [sections.flatMap(valuesIn), valuesIn(proposal)];
    if (proposal.isLost || values.every((value) => former.includes(value))) return [];
    const repeated = sums.filter(({ value }) => former.includes(value) && values.includes(value));
    const named = referencesIn(proposal, segmented).flatMap(({ points }) => points);
    const points = spansOfPoints(named, answerablePoints(sections, place), place);
    const meant = sums.filter((sum) => sharedLength([sum], points.length > 0 ? points : sections) > 0);
    return (repeated.length > 0 ? repeated : meant).filter(({ isGiven }) => !isGiven).map(doubted);
  });
}
