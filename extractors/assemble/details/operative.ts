// Finds the words that a decision adopts or rejects, if it only refers to them.
//
//   Recommendation: That the hall be sold.      Cllr Ek moved that the hall be sold.
//   Decision: Approved as recommended.          The motion was carried.
import type { DecisionPart, Outcome } from '../../../schemas/record.ts';
import { textKey } from '../../annotations/quotes.ts';
import { byStart, hull, itemSpan, sharedLength } from '../../annotations/spans.ts';
import { outcomeIn } from '../../facts/decisions/fields/outcome.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { cite, isCarried, type Place, sentencesOf, surroundings } from './place.ts';
import { namedPoints, pointsOf, splitIntoPoints } from './points.ts';
import { type Reference, referenceIn } from './reference.ts';
import { earlierHandling, listIn, motionBefore, sectionOf } from './referred.ts';
import { detailWords, hasCue } from './words.ts';

/** Share of a recommendation's words that a decision repeats if it states the substance itself. */
const restatedShare = 0.7;

/** `marked` are the spans that the decision's source found. They replace the search, unless all are outside the item. */
export function operativeOf(place: Place, marked: readonly Span[] | undefined): DecisionPart[] {
  if (!decides(place.decision.outcome)) return [];
  // Another item may be closed to the public.
  const item = itemSpan(place.segment);
  const own = marked?.filter(({ start, end }) => item.start <= start && start < end && end <= item.end) ?? [];
  if (own.length === 0 && marked?.length !== 0) return searched(place);
  return own
    .filter((span) => sharedLength([span], place.passages) < span.end - span.start)
    .toSorted(byStart)
    .flatMap((span) => splitIntoPoints(span, place));
}

function searched(place: Place): DecisionPart[] {
  const { decision, passages } = place;
  const reference = referenceIn(passages, place);
  if (reference === null || (reference === 'bare' && decision.outcome === 'rejected' && sectionOf('bare', place)))
    return [];
  const parts = referredTo(reference, place).filter(({ evidence }) => sharedLength(evidence, passages) === 0);
  return isRestated(parts, place) ? [] : parts;
}

function decides(outcome: Outcome): boolean {
  return isCarried(outcome) || outcome === 'rejected' || outcome === 'recommended';
}

function referredTo(reference: Reference, place: Place): DecisionPart[] {
  const { folded, lexicon } = place.segmented;
  const isAnnounced = hasCue(detailWords(lexicon).following, folded, hull(place.passages));
  if (reference === 'motion' && isAnnounced && sentencesOf(place, place.passages).length === 1)
    return listIn(surroundings(place).after, place).map((span) => partAt(span, place));
  const earlier = reference === 'recommendation' ? earlierHandling(place) : undefined;
  const outcome = earlier && outcomeIn(place.segmented, [earlier])?.outcome;
  if (earlier && referenceIn([earlier], place) === null) return [partAt(earlier, place)];
  if (outcome === 'rejected' || outcome === 'postponed' || outcome === 'withdrawn') return [];
  const section = sectionOf(reference, place);
  if (!section) return motionBefore(place).map((span) => partAt(span, place));
  const points = namedPoints(pointsOf(section.body, place), place);
  return earlier && outcome === 'adopted-amended' ? [...points, partAt(earlier, place)] : points;
}

function partAt(span: Span, place: Place): DecisionPart {
  return { text: sliceOf(place.segmented.layout.text, span), evidence: cite(place, span, 'operative') };
}

function isRestated(parts: readonly DecisionPart[], { decision }: Place): boolean {
  const own = new Set(textKey(decision.text).split(' '));
  const words = parts.flatMap(({ text }) => textKey(text).split(' '));
  return words.filter((word) => own.has(word)).length >= restatedShare * words.length;
}
