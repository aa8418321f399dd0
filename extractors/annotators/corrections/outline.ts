// Turns corrections of headings into annotations. Facts follow their text, and the rules may find more in changed items.

import { passagesOf, reject } from '#extractors/annotations/annotation.ts';
import { merge } from '#extractors/annotations/merge.ts';
import { firstOffset, hull, itemIndexAt, sharedLength } from '#extractors/annotations/spans.ts';
import type { Annotated, Draft } from '#extractors/assemble/draft.ts';
import { outlineOf } from '#extractors/assemble/outline.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import type { Span } from '#extractors/text/span.ts';
import { withSource } from '../contribution.ts';
import { readFurther, standing } from '../reread.ts';
import { type Batch, editAnnotations } from './edits.ts';
import { type Target, targetsIn } from './targets.ts';

export function withCorrectedOutline(draft: Draft, batch: Batch): Annotated {
  const headings = editAnnotations(draft, batch, 'heading');
  if (headings.length === 0) return draft.input;
  const outlined = withSource(draft.input, 'correction', headings);
  const { segmented } = outlineOf(outlined);
  const old = draft.segmented.items.map(({ heading }) => heading);
  const added = segmented.items.map(({ heading }) => heading).filter((heading) => sharedLength([heading], old) === 0);
  const runsIntoHeading = ({ annotation, evidence }: Pick<Target, 'annotation' | 'evidence'>): boolean =>
    annotation.source !== 'correction' &&
    added.some((heading) => firstOffset(evidence) < heading.start && sharedLength(evidence, [heading]) > 0);

  const facts = (['decision', 'vote', 'attachment'] as const).flatMap((role) => targetsIn(draft, role));
  const withoutItem = facts.filter(
    ({ evidence, under = firstOffset(evidence) }) =>
      under !== null && itemIndexAt(draft.segmented, under) >= 0 && itemIndexAt(segmented, under) < 0,
  );
  const titles = facts.filter((fact) => isMisreadTitle(fact, added, draft));
  // What the rules found before and is missing now was rejected by another source.
  const ruled = standing(draft.input)
    .map((annotation) => ({ annotation, evidence: passagesOf(annotation) }))
    .filter((fact) => !runsIntoHeading(fact));
  const readWithout = (cut: readonly Target[]): Annotated => {
    const judged = [...facts.filter((fact) => !cut.includes(fact)), ...ruled];
    const rejections = [...withoutItem, ...titles, ...cut].map(({ annotation }) => reject(annotation, 'correction'));
    return readFurther(
      draft.segmented,
      { ...outlined, annotations: [...outlined.annotations, ...rejections] },
      (role) => judged.flatMap(({ annotation, evidence }) => (annotation.role === role ? evidence : [])),
    );
  };
  // A fact that runs into a new heading is shortened if the rules find it again. Otherwise it stays whole.
  const cut = facts.filter(runsIntoHeading);
  const reread = readWithout(cut);
  const shortened = cut.filter((fact) => isFoundAgain(fact, reread));
  return shortened.length === cut.length ? reread : readWithout(shortened);
}

/** A decision that is only the words of a heading, with no outcome, sum or full stop: "Sale of the slipway". */
function isMisreadTitle(
  { annotation, evidence, values }: Target,
  headings: readonly Span[],
  { segmented }: Draft,
): boolean {
  if (annotation.role !== 'decision' || annotation.source === 'correction' || annotation.source === 'model')
    return false;
  if (annotation.motion || values.amounts?.length) return false;
  const isInHeading = evidence.every((span) => sharedLength([span], headings) === span.end - span.start);
  return isInHeading && !values.text?.endsWith('.') && !outcomeIn(segmented, [hull(evidence)]);
}

function isFoundAgain({ annotation, evidence, values }: Target, { annotations }: Annotated): boolean {
  return merge(annotations, annotation.role).some(
    (each) => each.start === firstOffset(evidence) && (each.role !== 'decision' || each.outcome === values.outcome),
  );
}
