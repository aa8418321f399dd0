// The rules' decisions, votes and attachments under an outline, as annotations.
import type { AttachmentAnnotation, DecisionAnnotation, VoteAnnotation } from '../../annotations/annotation.ts';
import { annotationOf } from '../../annotations/from-facts.ts';
import { firstOffset, itemIndexAt, offsetIn } from '../../annotations/spans.ts';
import type { Scope } from '../../assemble/draft.ts';
import type { ItemSegment, Segmented } from '../../segment/model.ts';
import type { Span } from '../../text/span.ts';
import { attachmentsOf } from './attachments/attachments.ts';
import { decisionsOf } from './decisions/decisions.ts';

export function decisionsAndVotes(
  item: ItemSegment,
  index: number,
  { segmented, context }: Scope,
): (DecisionAnnotation | VoteAnnotation)[] {
  if (segmented.kind === 'agenda') return [];
  const { decisions, votes } = decisionsOf(item, segmented, context);
  // Item ids differ between outlines, so the links between the facts are made unique.
  const unique = (id: string): string => `${id} ${item.body.start}-${item.body.end}`;
  return [
    ...decisions.map((decision) => ({
      ...annotationOf.decision(decision, 'rules'),
      parsed: { ...decision, votes: decision.votes.map(unique) },
      under: underOf(decision, index, segmented),
    })),
    ...votes.map((vote) => ({
      ...annotationOf.vote(vote, 'rules'),
      parsed: { ...vote, id: unique(vote.id) },
      under: underOf(vote, index, segmented),
    })),
  ];
}

export function attachmentAnnotations(segmented: Segmented): AttachmentAnnotation[] {
  const { items, document } = attachmentsOf(segmented, segmented.layout.info.attachmentsEmbedded);
  return [...segmented.items.map(({ id }) => items.get(id) ?? []), document].flatMap((list, i) =>
    list.map((parsed) => ({
      ...annotationOf.attachment(parsed, 'rules'),
      parsed,
      under: underOf(parsed, list === document ? -1 : i, segmented),
    })),
  );
}

/** Set only for a fact that is printed outside its item. The others follow their text if the outline changes. */
export function underOf(
  { evidence }: { readonly evidence: readonly Span[] },
  index: number,
  segmented: Segmented,
): number | null | undefined {
  if (itemIndexAt(segmented, firstOffset(evidence)) === index) return undefined;
  return index < 0 ? null : offsetIn(segmented, index);
}
