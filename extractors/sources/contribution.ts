// Adds the annotations of a source to those of the lower ones, so that no person is doubled and nothing closed opens.
import { accessIn } from '../access/earlier.ts';
import {
  type Annotation,
  type FactAnnotation,
  meetingFields,
  restated,
  type Source,
} from '../annotations/annotation.ts';
import { factSpan, headingSpan, hull, overlap } from '../annotations/spans.ts';
import type { Annotated, Draft } from '../assemble/draft.ts';
import type { SourceNotes } from '../assemble/facts.ts';
import { type Span, spanKey } from '../text/span.ts';
import { withoutRepeats } from './mentions.ts';
import { strayHeadings } from './stray-headings.ts';

/** `draft` holds the lower sources, and what this source has added so far. */
export function withSource(
  draft: Draft,
  source: Source,
  annotations: readonly Annotation[],
  notes: SourceNotes = {},
): Annotated {
  const { input } = draft;
  const earlier = draft.earlier?.below === source ? draft.earlier : { ...accessIn(draft), below: source };
  const own =
    source === 'correction' ? annotations : withClosedAttachments(draft, source, withoutRepeats(draft, annotations));
  const all = [...input.annotations, ...amending(draft, own)];
  return {
    ...input,
    annotations: source === 'correction' ? all : [...all, ...strayHeadings(draft, all, source, earlier.withheld)],
    notes: { ...input.notes, ...notes, earlier },
  };
}

/** The public view needs a closed attachment in order to withhold its name, so only a reviewer can replace one. */
function withClosedAttachments(draft: Draft, source: Source, annotations: readonly Annotation[]): Annotation[] {
  const closed = [...draft.items, draft]
    .flatMap(({ attachments }) => attachments)
    .flatMap((attachment) => (attachment.public === false && draft.origins.get(attachment.id)) || []);
  return [
    ...annotations.filter((each) => each.role !== 'attachment' || !closed.some((span) => overlap(span, each) > 0)),
    ...closed.filter((each) => each.source !== source).map((each) => restated(each, source)),
  ];
}

/** An annotation on exactly the span of a fact of the draft amends it. The assembler itself finds those of the rules. */
function amending(draft: Draft, annotations: readonly Annotation[]): Annotation[] {
  const key = (role: string, span: Span): string => `${role} ${spanKey(span)}`;
  const facts = [...draft.attendance, ...draft.attachments, ...draft.items.flatMap(factsOfItem)];
  const spans: [string, Span][] = [
    ...meetingFields.map((field): [string, Span] => [field, hull(draft.meeting.evidence[field] ?? [])]),
    ...draft.segmented.items.map((item): [string, Span] => [item.id, headingSpan(item)]),
    ...facts.map((fact): [string, Span] => [fact.id, factSpan(fact)]),
  ];
  const free = Map.groupBy(
    spans.flatMap(([id, span]) => {
      const origin = draft.origins.get(id);
      return origin && origin.source !== 'rules' ? [{ origin, at: key(origin.role, span) }] : [];
    }),
    ({ at }) => at,
  );
  return annotations.map((annotation) => {
    if (annotation.role === 'not-fact' || annotation.role === 'closed' || annotation.values) return annotation;
    const amends: FactAnnotation | undefined = free.get(key(annotation.role, annotation))?.shift()?.origin;
    return amends ? { ...annotation, amends } : annotation;
  });
}

function factsOfItem({ decisions, votes, attachments }: Draft['items'][number]) {
  return [...decisions, ...votes, ...attachments];
}
