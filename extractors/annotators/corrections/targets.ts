// Lists the facts of a draft as a correction sees them, and makes the annotation for newly selected text.

import type { FactAnnotation } from '#extractors/annotations/annotation.ts';
import { factSpan, firstOffset, hull, isUnheaded, underOf } from '#extractors/annotations/spans.ts';
import type { Draft } from '#extractors/assemble/draft.ts';
import { valuesOf } from '#extractors/assemble/typed-values.ts';
import type { ItemSegment } from '#extractors/outline/model.ts';
import type { Span } from '#extractors/text/span.ts';
import type { FactValues } from '#schemas/edits/correction.ts';
import type { Decision } from '#schemas/record.ts';
import { headingAt } from './headings.ts';

export type ListRole = keyof typeof valuesOf;

export interface Target {
  readonly annotation: FactAnnotation;
  readonly evidence: readonly Span[];
  readonly values: FactValues;
  /** The parts of a decision's operative text. */
  readonly points?: readonly Span[] | undefined;
  /** An offset in its item, if it is printed elsewhere; null for the whole document. */
  readonly under?: number | null | undefined;
}

export function targetsIn(draft: Draft, role: ListRole): Target[] {
  const { segmented, items, origins } = draft;
  const listed = <Fact extends { id: string; evidence: readonly Span[] } & Pick<Decision, 'operative'>>(
    facts: readonly Fact[],
    read: (fact: Fact) => FactValues,
    item?: number,
  ): Target[] =>
    facts.flatMap((fact) => {
      const annotation = origins.get(fact.id);
      const under = item === undefined ? undefined : underOf(firstOffset(fact.evidence), item, segmented);
      const points = fact.operative?.map(factSpan);
      return annotation ? [{ annotation, evidence: fact.evidence, values: read(fact), points, under }] : [];
    });
  const lists: Record<ListRole, () => Target[]> = {
    heading: () =>
      listed(
        items.map((item, i) => ({ ...item, evidence: item.evidence.filter(isHeadingOf(segmented.items[i])) })),
        valuesOf.heading,
      ),
    attendee: () => listed(draft.attendance, valuesOf.attendee),
    decision: () => items.flatMap(({ decisions }, i) => listed(decisions, valuesOf.decision, i)),
    vote: () => items.flatMap(({ votes }, i) => listed(votes, valuesOf.vote, i)),
    attachment: () => [
      ...items.flatMap(({ attachments }, i) => listed(attachments, valuesOf.attachment, i)),
      ...listed(draft.attachments, valuesOf.attachment, -1),
    ],
  };
  return lists[role]();
}

function isHeadingOf(item: ItemSegment | undefined): (entry: Span) => boolean {
  const span = item && isUnheaded(item) ? item.title : item?.heading;
  return ({ start, end }) => span !== undefined && start >= span.start && end <= span.end;
}

/** `defaults` are the values of the fact that it replaces, or those that the reviewer saw. */
export function annotationAt(
  role: ListRole,
  passages: readonly Span[],
  defaults: FactValues,
  { segmented }: Draft,
): FactAnnotation {
  const sourced = { source: 'correction', confidence: 1 } as const;
  const first = hull(passages.slice(0, 1));
  if (role === 'decision') return { ...hull(passages), ...sourced, role, passages };
  if (role === 'vote') return { ...hull(passages), ...sourced, role };
  if (role === 'attachment') return { ...first, ...sourced, role };
  if (role === 'attendee')
    return { ...first, ...sourced, role, status: defaults.status ?? 'present', office: defaults.role ?? 'member' };
  const heading = headingAt(segmented, first, defaults.title);
  return { ...heading, ...sourced, role, level: defaults.level ?? heading.level };
}

/** A corrected fact stays with its item. Other facts may move to the parent item. */
export function pinned(target: Target): FactAnnotation {
  const { annotation, under = firstOffset(target.evidence) } = target;
  const { role } = annotation;
  return role === 'decision' || role === 'vote' || role === 'attachment' ? { ...annotation, under } : annotation;
}
