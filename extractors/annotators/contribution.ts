// Adds the annotations of a source to those of the lower ones, so that no person is doubled and nothing closed opens.

import type { Vote } from '#schemas/record.ts';
import type { Annotation, Source, VoteAnnotation } from '../annotations/annotation.ts';
import { isFact, restated } from '../annotations/annotation.ts';
import { merge } from '../annotations/merge.ts';
import { overlap } from '../annotations/spans.ts';
import { completed } from '../assemble/completion.ts';
import type { Annotated, Draft } from '../assemble/draft.ts';
import type { SourceNotes } from '../assemble/facts.ts';
import { attachmentValues } from '../parse/attachments/values.ts';
import { voteAt } from '../parse/votes/vote-text.ts';
import { accessIn } from '../privacy/closures/earlier.ts';
import { withOutcomes } from '../resolve/decisions/final.ts';
import { withoutRepeats } from './mentions.ts';
import { strayHeadings } from './stray-headings.ts';

/** `lower` holds the lower sources, and what this source has added so far. */
export function withSource(
  lower: Annotated,
  source: Source,
  annotations: readonly Annotation[],
  notes: SourceNotes = {},
): Annotated {
  const earlier = lower.notes.earlier?.below === source ? lower.notes.earlier : { ...accessIn(lower), below: source };
  const added = withAnnotations(lower, source, annotations, earlier);
  const undivided = undividedAccess(lower, source, annotations, earlier);
  return { ...added, notes: { ...lower.notes, ...notes, earlier: undivided ?? earlier } };
}

/** What is closed below a source. */
type Earlier = NonNullable<SourceNotes['earlier']>;

function withAnnotations(
  lower: Annotated,
  source: Source,
  annotations: readonly Annotation[],
  earlier: Earlier,
): Annotated {
  const own =
    source === 'correction' ? annotations : withClosedAttachments(lower, source, withoutRepeats(lower, annotations));
  const complete = completed(withOutcomes(own, lower), lower.annotations, lower.segmented);
  const all = [...lower.annotations, ...(source === 'correction' ? relinked(own, complete) : complete)];
  return {
    ...lower,
    annotations: source === 'correction' ? all : [...all, ...strayHeadings(lower, all, source, earlier.withheld)],
    notes: { ...lower.notes, earlier },
  };
}

/** Words that close an item may stand in only one of the matters into which it is divided, and close them all. */
function undividedAccess(
  lower: Annotated,
  source: Source,
  annotations: readonly Annotation[],
  earlier: Earlier,
): Earlier | undefined {
  const [undivided] = annotations.flatMap((each) =>
    each.role === 'heading' && each.undivided ? [each.undivided] : [],
  );
  if (!undivided || source === 'correction') return undefined;
  const others = annotations.filter(({ role }) => role !== 'heading');
  const headings = undivided.map((each) => ({ ...each, source }));
  return { ...accessIn(withAnnotations(lower, source, [...others, ...headings], earlier)), below: source };
}

/** An edit names an earlier one by identity, so it has to name the completed copy, and takes that one's parts. */
function relinked(edits: readonly Annotation[], complete: readonly Annotation[]): Annotation[] {
  const copies = new Map<Annotation | undefined, Annotation>();
  return edits.map((edit, index) => {
    const fact = isFact(edit) ? edit : undefined;
    const amended = copies.get(fact?.amends);
    const { values, confirms, correction, isReviewed } = fact ?? {};
    const own =
      amended && isFact(amended)
        ? { ...amended, amends: amended, values, confirms, correction, isReviewed }
        : (complete[index] ?? edit);
    const copy = edit.replaces ? { ...own, replaces: edit.replaces.map((other) => copies.get(other) ?? other) } : own;
    copies.set(edit, copy);
    return copy;
  });
}

/** The public view needs a closed attachment in order to withhold its name, so only a reviewer can replace one. */
function withClosedAttachments(lower: Annotated, source: Source, annotations: readonly Annotation[]): Annotation[] {
  const closed = merge(lower.annotations, 'attachment').filter(
    (each) => attachmentValues(each, lower.segmented).public === false,
  );
  return [
    ...annotations.filter((each) => each.role !== 'attachment' || !closed.some((span) => overlap(span, each) > 0)),
    ...closed.filter((each) => each.source !== source).map((each) => restated(each, source)),
  ];
}

/** The vote that an annotation would give on top of a draft. */
export function parseVote(annotation: VoteAnnotation, draft: Draft): Vote {
  const [own] = completed([annotation], draft.input.annotations, draft.segmented);
  return voteAt(own?.role === 'vote' ? own : annotation, draft);
}
