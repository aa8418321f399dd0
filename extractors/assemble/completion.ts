// Completes an annotation with the parts that a lower source has located for the same fact.
//
//   rules    Ek moved to sell the boat. Holm seconded. Motion carried. Ayes: Ek, Holm, Lund.
//   tagger                                             ^^^^^^^^^^^^^^^     keeps the motion and the roll call

import {
  type Annotation,
  type AttendeeAnnotation,
  type DecisionAnnotation,
  type FactAnnotation,
  type FieldAnnotation,
  type HeadingAnnotation,
  isFact,
  meetingFields,
  passagesOf,
  ruleOf,
  type VoteAnnotation,
} from '../annotations/annotation.ts';
import { expectedOutcome } from '../annotations/expected-outcome.ts';
import { merge, ruleAnnotations } from '../annotations/merge.ts';
import { hull, overlap, overlapIndex, sameSpan, sharedLength, united } from '../annotations/spans.ts';
import type { Segmented } from '../outline/model.ts';
import { outcomeIn } from '../parse/decisions/outcome.ts';
import { isTextField } from '../parse/meeting/field-values.ts';
import type { Span } from '../text/span.ts';

/** Characters by which two sources may differ on the end of one title. */
const maxPunctuation = 2;

/** `lower` are the annotations so far, and `added` those of one source. */
export function completed(
  added: readonly Annotation[],
  lower: readonly Annotation[],
  segmented: Segmented,
): Annotation[] {
  const complete = new Map<Annotation, FactAnnotation>();
  for (const [role, own] of Map.groupBy(added.filter(isFact), ({ role }) => role)) {
    const pairs = paired(own, merge(lower, role), ruleAnnotations(lower, role));
    for (const [annotation, other] of pairs) complete.set(annotation, withParts(annotation, other, own, segmented));
  }
  return added.map((each) => complete.get(each) ?? each);
}

/** Each with a standing annotation of the same extent, or else the one of the rules that it overlaps most. None serves twice. */
export function paired(
  own: readonly FactAnnotation[],
  standing: readonly FactAnnotation[],
  ruled: readonly FactAnnotation[],
): Map<FactAnnotation, FactAnnotation> {
  const pairs = new Map<FactAnnotation, FactAnnotation>();
  const used = new Set(own.flatMap(({ amends }) => amends ?? []));
  const pair = (others: readonly FactAnnotation[], score: (a: Span, b: FactAnnotation) => number): void => {
    const near = overlapIndex(others);
    for (const annotation of own.filter((each) => !each.amends && !pairs.has(each))) {
      const [best] = near(annotation)
        .filter((each) => !used.has(each) && score(annotation, each) > 0)
        .sort((a, b) => score(annotation, b) - score(annotation, a));
      if (!best) continue;
      pairs.set(annotation, best);
      used.add(best);
    }
  };
  pair([...standing, ...ruled], (span, other) => Number(hasExtent(span, other)));
  pair(ruled, (span, other) => sharedLength([span], passagesOf(other)));
  return pairs;
}

export function hasExtent(span: Span, annotation: FactAnnotation): boolean {
  return sameSpan(span, annotation) || sameSpan(span, hull(passagesOf(annotation)));
}

/** `all` are the annotations of this role from the same source. */
function withParts(
  annotation: FactAnnotation,
  lower: FactAnnotation,
  all: readonly Span[],
  segmented: Segmented,
): FactAnnotation {
  const isSame = hasExtent(annotation, lower);
  // A profile repeats the facts for which it has no model.
  const own = isSame && annotation.source === 'profile' ? { ...annotation, rule: ruleOf(lower) } : annotation;
  if (own.role === 'heading' && lower.role === 'heading') return heading(own, lower);
  if (own.role === 'attendee' && lower.role === 'attendee') return attendee(own, lower, all);
  if (own.role === 'decision' && lower.role === 'decision') return decision(own, lower, isSame, segmented);
  if (own.role === 'vote' && lower.role === 'vote') return vote(own, lower, isSame);
  if (own.role === 'attachment' && lower.role === 'attachment')
    return { under: lower.under, entry: lower.entry, ...own };
  return isField(own) && isField(lower) ? field(own, lower, isSame) : own;
}

function heading(own: HeadingAnnotation, lower: HeadingAnnotation): HeadingAnnotation {
  const { start, end, to = end } = own;
  // A title that lies after its heading is the start of the item's text, also where the rules took it for a heading.
  if (to < end) return own;
  const { number, correctedNumber, title, lead, textStart } = lower;
  const body = own.body ?? lower.body;
  const hasOtherNumber = own.number && !(number && overlap(own.number, number) > 0);
  if (sameSpan(own, lower) && !hasOtherNumber)
    return { ...own, from: lower.from, to: lower.to, number, correctedNumber, title, lead, textStart, body };
  return {
    ...own,
    number: own.number ?? (number && number.end <= start ? number : null),
    // The lower heading may go on after the title, with a case number.
    to: Math.abs(lower.end - end) <= maxPunctuation ? Math.max(to, lower.to ?? lower.end) : to,
    ...{ lead: lead ?? lower.from, textStart, body },
  };
}

/** The rules may have taken two people for one. */
function attendee(own: AttendeeAnnotation, lower: AttendeeAnnotation, all: readonly Span[]): AttendeeAnnotation {
  const isShared = !sameSpan(own, lower) && all.some((other) => overlap(other, own) === 0 && overlap(other, lower) > 0);
  return isShared ? own : { entry: lower.entry, substituteFor: lower.substituteFor, ...own };
}

function decision(
  own: DecisionAnnotation,
  lower: DecisionAnnotation,
  isSame: boolean,
  segmented: Segmented,
): DecisionAnnotation {
  const isKept = isSame && !own.passages;
  const stated = isKept ? null : outcomeIn(segmented, passagesOf(own));
  const { outcome } = own;
  const { under, number, link, passages, operative, motionWords, outcomeWords } = lower;
  return {
    ...{ under, number, link, ...(isKept && { passages }), ...(isSame && operative && { operative }) },
    ...(isSame && motionWords && { motionWords }),
    ...own,
    ...(outcome === expectedOutcome(lower) && outcome !== stated?.outcome && { outcomeWords }),
  };
}

function vote(own: VoteAnnotation, lower: VoteAnnotation, isSame: boolean): VoteAnnotation {
  const { under, motion, link, ballots } = lower;
  return {
    ...{ under, motion, link, ballots },
    ...own,
    passages: own.passages ?? (isSame ? lower.passages : united([own, ...passagesOf(lower)])),
    parts: { ...lower.parts, ...own.parts },
    result: own.result ?? lower.result ?? null,
  };
}

function isField(annotation: FactAnnotation): annotation is FieldAnnotation {
  return meetingFields.some((role) => role === annotation.role);
}

function field(own: FieldAnnotation, lower: FieldAnnotation, isSame: boolean): FieldAnnotation {
  // A further passage of a time is the "pm" of the other one.
  const printed = own.role === 'date' ? passagesOf(lower) : passagesOf(lower).slice(0, 1);
  const isSameValue = isSame || (!isTextField(own.role) && sharedLength([own], printed) > 0);
  if (own.values || !isSameValue) return own;
  return { ...own, passages: lower.passages, ...(lower.settled && { settled: lower.settled }) };
}
