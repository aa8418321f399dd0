// Collects what the preferences for the operative text need to know about a decision.

import { type FactAnnotation, originalOf } from '#extractors/annotations/annotation.ts';
import { factSpan, hull, itemSpan, sharedLength } from '#extractors/annotations/spans.ts';
import type { SectionSegment } from '#extractors/outline/model.ts';
import { rankOfMotion } from '#extractors/parse/decisions/main-motions.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { isResultLine } from '#extractors/parse/decisions/result-lines.ts';
import { lacksSubject } from '#extractors/parse/decisions/subjectless.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { DecisionPart, Outcome } from '#schemas/record.ts';
import { cite, isCarried, type Place, sentencesOf, wordsIn } from '../place.ts';
import { type Reference, referenceIn } from '../reference.ts';
import { adoptedSubstitute } from '../substitutes.ts';
import { detailWords, hasCue } from '../words.ts';
import { isBeaten, isNoMatter, isOfLostMotion } from './exclusions.ts';
import { earlierHandling, sectionOf } from './sections.ts';

export interface Sources {
  /** The annotation of each decision by id. */
  readonly origins: ReadonlyMap<string, FactAnnotation>;
  /** The recommendations and motions that the tagger marks in the document. */
  readonly proposals: readonly Span[];
}

export interface Search extends Place {
  /** The operative text that its source gives, or else the tagger. It overrules any other words. */
  readonly marked: readonly Span[];
  /** `marked` are the points that its verdicts answer, and no others may be added. */
  readonly isAnswer: boolean;
  /** Its source has not said that it has none. */
  readonly isSought: boolean;
  /** It adopts, rejects or recommends its matter. */
  readonly decides: boolean;
  /** What its words refer to, if that may be looked for. */
  readonly reference: Reference | null;
  /** What the body that it names has said before, and the labelled section that it refers to. */
  readonly earlier: Span | undefined;
  readonly section: SectionSegment | undefined;
  /** The words of the motion that it settles, by the order of the item's motions. */
  readonly motionWords: Span | undefined;
  /** `bare`: "Approved." `pointing`: "This draft was approved." Null if it names its matter, or decides none. */
  readonly brevity: 'bare' | 'pointing' | null;
}

/** Words of a decision that has no room for its matter. */
export const maxBareWords = 3;
/** Words of a decision that only points at its matter. */
const maxPointingWords = 14;

const undecided: ReadonlySet<Outcome> = new Set(['postponed', 'withdrawn', 'no-decision']);

/** Undefined for a decision that has no operative text, whatever is marked. */
export function searchFor(place: Place, sources: Sources): Search | undefined {
  const { decision, passages, segmented, item } = place;
  const { outcome } = decision;
  const annotation = sources.origins.get(decision.id);
  const origin = annotation?.role === 'decision' ? originalOf(annotation) : undefined;
  // A language model also says what was postponed or withdrawn.
  const isAnswered = origin?.source === 'model' && Boolean(origin.operative?.length);
  const isAnswer = origin?.answer !== undefined && origin.operative !== undefined;
  if (undecided.has(outcome) && !isAnswered && !isAnswer) return undefined;
  // A lost motion to delay refuses nothing, and the item's matter belongs to the decision that follows.
  const rank = outcome === 'rejected' && rankOfMotion(sliceOf(segmented.folded, hull(passages)), segmented.lexicon);
  const isDelay = rank === 'postponement' || rank === 'referral' || rank === 'procedural';
  if (isDelay && item.decisions.at(-1)?.id !== decision.id) return undefined;
  const motionWords = origin?.motionWords && isInItem(origin.motionWords, place) ? origin.motionWords : undefined;
  const earlier = earlierHandling(place);
  // "As the committee recommended" refers to the history, in which the tagger marks nothing.
  const citesHistory = origin?.source === 'tagger' && earlier !== undefined && !isAnswer;
  const given = citesHistory ? undefined : givenBy(annotation);
  const marked = given ?? (citesHistory ? [] : (substituteFor(place) ?? taggedFor(place, motionWords, sources)));
  const isSought = given?.length !== 0;
  const decides = isCarried(outcome) || outcome === 'rejected' || outcome === 'recommended';
  const reference = decides && isSought ? referenceOf(place, earlier) : null;
  return {
    ...place,
    marked: marked.filter((span) => isInItem(span, place) && !isNoMatter(span, place, isAnswered || isAnswer)),
    ...{ isAnswer, isSought, decides, reference, motionWords },
    earlier: reference === 'recommendation' ? earlier : undefined,
    section: reference ? sectionOf(reference, place) : undefined,
    brevity: decides ? brevityOf(place) : null,
  };
}

/** Another item may be closed to the public. */
function isInItem({ start, end }: Span, { segment }: Place): boolean {
  const item = itemSpan(segment);
  return item.start <= start && start < end && end <= item.end;
}

function givenBy(annotation: FactAnnotation | undefined): readonly Span[] | undefined {
  return annotation?.role === 'decision' ? (annotation.operative ?? givenBy(annotation.amends)) : undefined;
}

function substituteFor(place: Place): Span[] | undefined {
  const substitute = adoptedSubstitute(place);
  return substitute && [substitute];
}

/** What the tagger marks belongs to the next decision of its item, or else to the last. */
function taggedFor(place: Place, motionWords: Span | undefined, { origins, proposals }: Sources): Span[] {
  const { decision, item, segment, segmented } = place;
  const { start, end } = itemSpan(segment);
  const inItem = proposals.filter((each) => start <= each.start && each.end <= end);
  if (inItem.length === 0) return [];
  const decisions = item.decisions.filter((each) => each === decision || isInItem(factSpan(each), place));
  const taken = decisions.flatMap((each) => [factSpan(each), ...(givenBy(origins.get(each.id)) ?? [])]);
  const own = inItem.filter((text) => {
    const owner = decisions.find((each) => factSpan(each).start >= text.end) ?? decisions.at(-1);
    return (
      owner === decision && sharedLength(taken, [text]) === 0 && !isOfLostMotion(text, place) && !isBeaten(text, place)
    );
  });
  // With "That it be refused." as its matter, "Refused." would say the opposite.
  const isFollowed = decision.outcome === 'rejected' && outcomeIn(segmented, own)?.outcome === 'rejected';
  return isFollowed || (motionWords && sharedLength(own, [motionWords]) === 0) ? [] : own;
}

function referenceOf(place: Place, earlier: Span | undefined): Reference | null {
  const reference = referenceIn(place.passages, place);
  // Below a recommendation, "Refused." may follow it or reject it.
  if (reference === 'bare' && place.decision.outcome === 'rejected' && sectionOf('bare', place)) return null;
  // "As the committee recommended", where that only said "Rejected.", does not adopt the item's recommendation.
  const isBrief = reference === 'recommendation' && earlier && referenceIn([earlier], place) !== null;
  const outcome = isBrief ? outcomeIn(place.segmented, [earlier])?.outcome : undefined;
  return outcome === 'rejected' || outcome === 'postponed' || outcome === 'withdrawn' ? null : reference;
}

function brevityOf(place: Place): Search['brevity'] {
  const { segmented, passages } = place;
  const [first] = sentencesOf(place, passages);
  if (!first) return null;
  const { folded, lexicon } = segmented;
  const { demonstratives, bareMotions } = detailWords(lexicon);
  const isBare =
    isResultLine(first, segmented) ||
    lacksSubject(sliceOf(folded, hull(passages)), lexicon) ||
    hasCue(bareMotions, folded, first);
  if (isBare) return 'bare';
  const isShort = hasCue(demonstratives, folded, first)
    ? wordsIn(place, first) <= maxPointingWords
    : wordsIn(place, hull(passages)) <= maxBareWords;
  return isShort ? 'pointing' : null;
}

export function partAt(span: Span, place: Place): DecisionPart {
  return { text: sliceOf(place.segmented.layout.text, span), evidence: cite(place, span, 'operative') };
}
