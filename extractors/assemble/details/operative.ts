// Finds the words that a decision adopts or rejects, if it only refers to them.
//
//   Recommendation: That the hall be sold.      Cllr Ek moved that the hall be sold.
//   Decision: Approved as recommended.          The motion was carried.
import type { DecisionPart, Outcome } from '../../../schemas/record.ts';
import { textKey } from '../../annotations/quotes.ts';
import { byStart, hull, itemSpan, sharedLength } from '../../annotations/spans.ts';
import { rankOfMotion } from '../../parse/decisions/main-motions.ts';
import { decisionMatchers } from '../../parse/decisions/matchers.ts';
import { outcomeIn } from '../../parse/decisions/outcome.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { isNoMatter, matterOf } from './matter.ts';
import { cite, isCarried, type Place, sentencesOf, surroundings, wordsIn } from './place.ts';
import { namedPoints, pointsOf, splitIntoPoints } from './points.ts';
import { type Reference, referenceIn } from './reference.ts';
import { earlierHandling, listIn, motionBefore, refusalAdvised, sectionOf } from './referred.ts';
import { cuesIn, detailWords, hasCue } from './words.ts';

/** Share of a recommendation's words that a decision repeats if it states the substance itself. */
const restatedShare = 0.7;
/** The same for a marked text, which includes its lead-in. */
const markedRestatedShare = 0.6;
/** Share of a marked text that its points must cover. Below it, the words before the points carry the meaning. */
const listedShare = 0.8;
/** Words of a sentence that only takes note. */
const maxNotingWords = 5;

const undecided: ReadonlySet<Outcome> = new Set(['postponed', 'withdrawn', 'no-decision']);

/** `marked` are the spans that the decision's source found. Within the item, they overrule the search. */
export function operativeOf(place: Place, marked: readonly Span[] | undefined): DecisionPart[] {
  const { decision, passages, segmented } = place;
  if (undecided.has(decision.outcome)) return [];
  // A lost motion to delay refuses nothing, and the item's matter belongs to the decision that follows.
  const rank =
    decision.outcome === 'rejected' && rankOfMotion(sliceOf(segmented.folded, hull(passages)), segmented.lexicon);
  if ((rank === 'postponement' || rank === 'procedural') && place.item.decisions.at(-1)?.id !== decision.id) return [];
  // Another item may be closed to the public.
  const item = itemSpan(place.segment);
  const own =
    marked?.filter(
      ({ start, end }) => item.start <= start && start < end && end <= item.end && !isNoMatter({ start, end }, place),
    ) ?? [];
  const found = marked?.length === 0 ? [] : searched(place);
  const subject = own.length + found.length === 0 && decides(place.decision.outcome) && matterOf(place);
  if (subject) return [partAt(subject, place)];
  // Where both have the same text, the search has also left out its lead-in and the points that were not agreed.
  if (own.length === 0 || found.some(({ evidence }) => sharedLength(evidence, own) > 0)) return found;
  const parts = own
    .filter((span) => sharedLength([span], place.passages) < span.end - span.start)
    .toSorted(byStart)
    .flatMap((span) => {
      const points = splitIntoPoints(span, place);
      const covered = sharedLength([hull(points.flatMap(({ evidence }) => evidence))], [span]);
      return covered >= listedShare * (span.end - span.start) ? points : [partAt(span, place)];
    });
  return isRestated(parts, place, markedRestatedShare) ? [] : parts;
}

function searched(place: Place): DecisionPart[] {
  const { decision, passages } = place;
  if (decision.outcome === 'noted') return notedRecommendation(place);
  const reference = decides(decision.outcome) ? referenceIn(passages, place) : null;
  if (reference === null || (reference === 'bare' && decision.outcome === 'rejected' && sectionOf('bare', place)))
    return [];
  const parts = referredTo(reference, place).filter(
    ({ evidence }) => sharedLength(evidence, passages) === 0 && !isNoMatter(hull(evidence), place),
  );
  return isRestated(parts, place) ? [] : parts;
}

/** "Noted." follows a recommendation only if that was to take note. */
function notedRecommendation(place: Place): DecisionPart[] {
  const { passages, segmented } = place;
  const [first] = sentencesOf(place, passages);
  const refers =
    first && (wordsIn(place, first) <= maxNotingWords || referenceIn(passages, place) === 'recommendation');
  const section = refers ? sectionOf('bare', place) : undefined;
  if (!section || sharedLength([section.body], passages) > 0) return [];
  const { outcomes } = decisionMatchers(segmented.lexicon);
  const notes = cuesIn(outcomes, segmented.folded, section.body).some(({ meaning }) => meaning === 'noted');
  return notes ? pointsOf(section.body, place) : [];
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
  if (!section) {
    const motion = motionBefore(place);
    const isAdvised = motion.length === 0 && reference === 'recommendation';
    return (isAdvised ? refusalAdvised(place) : motion).map((span) => partAt(span, place));
  }
  const points = namedPoints(pointsOf(section.body, place), place);
  return earlier && outcome === 'adopted-amended' ? [...points, partAt(earlier, place)] : points;
}

function partAt(span: Span, place: Place): DecisionPart {
  return { text: sliceOf(place.segmented.layout.text, span), evidence: cite(place, span, 'operative') };
}

function isRestated(parts: readonly DecisionPart[], { decision }: Place, share = restatedShare): boolean {
  const own = new Set(textKey(decision.text).split(' '));
  const words = parts.flatMap(({ text }) => textKey(text).split(' '));
  return words.filter((word) => own.has(word)).length >= share * words.length;
}
