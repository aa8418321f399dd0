// Assembles the facts that a stored answer points at. Text that the model did not see keeps its facts.
import type { AnsweredItem, AnsweredPart } from '../../../schemas/model.ts';
import { resolveAnchor } from '../../annotations/anchor.ts';
import { type Annotation, type FactAnnotation, meetingFields, rejectOthers } from '../../annotations/annotation.ts';
import { assembleFacts } from '../../annotations/assemble.ts';
import { confirmedFacts } from '../../annotations/confirmations.ts';
import { withHeadings } from '../../annotations/headings.ts';
import { disjoint, factSpan, hull, itemSpan, overlap, overlapIndex } from '../../annotations/spans.ts';
import { extractFacts, type MinutesFacts } from '../../facts/facts.ts';
import type { Layout } from '../../layout/model.ts';
import { type Span, spanKey } from '../../text/span.ts';
import { attendeeAnnotations, fieldAnnotations } from './header.ts';
import { headingOf } from './headings.ts';
import { attachmentOf, decisionOf, voteOf } from './item-facts.ts';
import { type PlacedBlock, type PointerCounts, type Pointers, pointersInto } from './pointers.ts';
import { fromModel, withModelSource } from './source.ts';

export interface Reading extends Readonly<PointerCounts> {
  readonly facts: MinutesFacts;
}

const listRoles = ['attendee', 'decision', 'vote', 'attachment'] as const;

/** The share of the text that the model saw which must still be in its place. */
const minPlacedShare = 0.8;

/** Null if the answer is stale: the text has changed too much. */
export function readAnswer(base: MinutesFacts, stored: readonly AnsweredPart[]): Reading | null {
  const { layout } = base.segmented;
  const counts: PointerCounts = { anchored: 0, dropped: 0 };
  const parts = stored.map(({ runs, answer }) => {
    const blocks = placeBlocks(layout, runs);
    return { answer, blocks, pointers: pointersInto(layout, blocks, counts) };
  });
  const seen = parts.flatMap(({ blocks }) => blocks).filter((block) => block !== null);
  const sent = stored.flatMap(({ runs }) => runs.flat()).reduce((sum, block) => sum + (block?.quote.length ?? 0), 0);
  if (seen.reduce((sum, { start, end }) => sum + end - start, 0) < minPlacedShare * sent) return null;
  const ranges = joined(seen);
  const replacing = (rejects: FactAnnotation['role']): Annotation[] =>
    ranges.map((span) => ({ ...fromModel(span), role: 'not-fact', rejects }));

  const items = parts.flatMap(({ answer, pointers }) =>
    answer.items.map((item) => ({ item, pointers, heading: headingOf(item, base.segmented, pointers) })),
  );
  const headings = disjoint(items.flatMap(({ heading }) => heading ?? []));
  const ruled = underHeadings(base, [...replacing('heading'), ...headings]);
  const closed = closedAttachments(base, ruled);
  const found = unique([
    ...items.flatMap(({ item, pointers, heading }) =>
      factsOf(item, ruled, pointers).map((fact) => (heading ? { ...fact, under: heading.start } : fact)),
    ),
    ...parts
      .flatMap(({ answer, pointers }) =>
        answer.attachments.flatMap((each) => attachmentOf(each, ruled, pointers) ?? []),
      )
      .map((fact) => ({ ...fact, under: null })),
  ]).filter((fact) => fact.role !== 'attachment' || !closed.some((span) => overlap(span, fact) > 0));
  const chosen = [...fieldAnnotations(parts, ruled), ...attendeeAnnotations(parts, ruled), ...found];
  const unstated = meetingFields.filter((field) => parts.every(({ answer }) => answer.meeting[field] === null));
  const facts = assembleFacts(ruled, [
    ...(base.profile && ruled !== base ? profileFacts(base) : []),
    ...[...listRoles, ...unstated].flatMap(replacing),
    ...chosen,
    ...closed,
    ...closedItems(base),
  ]);
  const chosenAt = overlapIndex([...headings, ...chosen]);
  return {
    ...counts,
    facts: withModelSource(facts, (role, span) => chosenAt(span).some((each) => each.role === role)),
  };
}

function placeBlocks(layout: Layout, runs: AnsweredPart['runs']): PlacedBlock[] {
  return runs.flatMap((anchors, run) =>
    anchors.map((anchor) => {
      const span = anchor && resolveAnchor(layout, anchor);
      return span && { ...span, run };
    }),
  );
}

/** Joins neighbouring blocks, as the assembler compares each fact with each rejection. */
function joined(blocks: readonly Span[]): Span[] {
  const ranges: Span[] = [];
  for (const block of blocks)
    ranges.push(ranges.at(-1)?.end === block.start - 1 ? hull([...ranges.splice(-1), block]) : block);
  return ranges;
}

function underHeadings(base: MinutesFacts, headings: readonly Annotation[]): MinutesFacts {
  const segmented = withHeadings(base.segmented, headings);
  if (segmented === base.segmented) return base;
  const facts = extractFacts(segmented);
  const { chair, secretary } = facts.meeting;
  return { ...base, ...facts, meeting: { ...base.meeting, chair, secretary } };
}

function factsOf(
  { decisions, votes, attachments }: AnsweredItem,
  ruled: MinutesFacts,
  pointers: Pointers,
): FactAnnotation[] {
  return [
    ...decisions.map((decision) => decisionOf(decision, ruled, pointers)),
    ...votes.map((vote) => voteOf(vote, ruled, pointers)),
    ...attachments.map((pointer) => attachmentOf(pointer, ruled, pointers)),
  ].filter((fact) => fact !== null);
}

function unique(facts: readonly FactAnnotation[]): FactAnnotation[] {
  return [...Map.groupBy(facts, (fact) => `${fact.role} ${spanKey(fact)}`).values()].flatMap((same) =>
    same.slice(0, 1),
  );
}

/** A new outline is read by the rules alone, which would lose the profile's facts in withheld text. */
function profileFacts(base: MinutesFacts): Annotation[] {
  return [
    ...listRoles.map((role) => rejectOthers(role, 'profile')),
    ...Object.values(confirmedFacts(base, 'profile')).flat(),
  ];
}

function closedItems({ segmented, items }: MinutesFacts): Annotation[] {
  return segmented.items
    .filter((_, i) => items[i]?.public === false)
    .map((item) => ({ ...fromModel(itemSpan(item)), role: 'closed' }));
}

/** The public view needs these in order to withhold their names, so the model can neither drop nor replace one. */
function closedAttachments(base: MinutesFacts, ruled: MinutesFacts): Annotation[] {
  const all = [ruled, ...ruled.items, base, ...base.items].flatMap(({ attachments }) => attachments);
  return disjoint(
    all.filter((each) => each.public === false).map((each) => ({ ...fromModel(factSpan(each)), role: 'attachment' })),
  );
}
