// Turns a stored answer into annotations. Text that the model did not see keeps its facts.

import { type Annotation, type FactAnnotation, meetingFields } from '#extractors/annotations/annotation.ts';
import { disjoint, hull, isUnheaded } from '#extractors/annotations/spans.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import type { Draft } from '#extractors/assemble/draft.ts';
import { type Span, spanKey } from '#extractors/text/span.ts';
import type { AnsweredPart } from '#schemas/assist/model.ts';
import { withSource } from '../contribution.ts';
import { reread } from '../reread.ts';
import { withConsentEntries, withJointDecisions, withSharedVotes } from './consent.ts';
import { attendeeAnnotations, fieldAnnotations } from './header.ts';
import { headingOf } from './headings.ts';
import { attachmentOf, motionsOf } from './item-facts.ts';
import { type PointerCounts, placeBlocks, pointersInto } from './pointers.ts';
import { fromModel } from './source.ts';
import { votesOf } from './votes.ts';

export interface Reading extends Readonly<PointerCounts> {
  /** The draft with the answer. */
  readonly facts: Draft;
  /** The text that the model saw. */
  readonly ranges: readonly Span[];
  readonly openings: Span[];
  readonly privatePersons: Span[];
}

const itemRoles = ['decision', 'vote', 'attachment'] as const;

/** The share of the text that the model saw which must still be in its place. */
const minPlacedShare = 0.8;

/** Null if the answer is stale: the text has changed too much. */
export function readAnswer(base: Draft, stored: readonly AnsweredPart[]): Reading | null {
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

  // A model cannot point at a heading that is not printed, so the listed outline stays, and facts go where they are printed.
  const keepsOutline = base.segmented.items.some(isUnheaded);
  const items = parts.flatMap(({ answer, pointers }) =>
    answer.items.map((item) => {
      const heading = headingOf(item, base.segmented, pointers);
      return { item, pointers, heading: keepsOutline ? null : heading };
    }),
  );
  const headings = disjoint(items.flatMap(({ heading }) => heading ?? []));
  // All minutes have items and a date, so an answer without them has skipped them, and they stay as they were.
  const outline = headings.length > 0 ? [...replacing('heading'), ...headings] : [];
  const ruled = assemble(reread(base.segmented, withSource(base.input, 'model', outline)));
  const votes = items.map(({ item, pointers }) => votesOf(item, ruled, pointers));
  const allVotes = votes.flat();
  const answered = items.map(({ item, pointers, heading }, i) => ({
    heading,
    facts: [
      ...motionsOf(item, votes[i] ?? [], allVotes, ruled, pointers),
      ...item.attachments.flatMap((pointer) => attachmentOf(pointer, ruled, pointers) ?? []),
    ],
  }));
  const found = unique([
    ...withSharedVotes(withJointDecisions(withConsentEntries(answered), headings)),
    ...parts
      .flatMap(({ answer, pointers }) =>
        answer.attachments.flatMap((each) => attachmentOf(each, ruled, pointers) ?? []),
      )
      .map((fact) => ({ ...fact, under: null })),
  ]);
  const chosen = [...fieldAnnotations(parts, ruled), ...attendeeAnnotations(parts, ruled), ...found];
  const unstated = meetingFields.filter(
    (field) => field !== 'date' && parts.every(({ answer }) => answer.meeting[field] === null),
  );
  const replaced = ['attendee', ...(items.length > 0 ? itemRoles : []), ...unstated] as const;
  const annotations = [...replaced.flatMap(replacing), ...chosen];
  const pointed = (list: 'otherMeetings' | 'privatePersons'): Span[] =>
    disjoint(
      parts.flatMap(({ answer, pointers }) => answer[list]?.flatMap((each) => pointers.resolve(each) ?? []) ?? []),
    );
  const firstItem = ruled.segmented.items[0]?.heading.start ?? 0;
  const openings = pointed('otherMeetings').filter(({ start }) => start > firstItem && start < layout.bodyEnd);
  const privatePersons = pointed('privatePersons');
  return {
    ...counts,
    ranges,
    openings,
    privatePersons,
    facts: assemble(withSource(ruled.input, 'model', annotations)),
  };
}

/** Joins neighbouring blocks, as the assembler compares each fact with each rejection. */
function joined(blocks: readonly Span[]): Span[] {
  const ranges: Span[] = [];
  for (const block of blocks)
    ranges.push(ranges.at(-1)?.end === block.start - 1 ? hull([...ranges.splice(-1), block]) : block);
  return ranges;
}

function unique(facts: readonly FactAnnotation[]): FactAnnotation[] {
  return [...Map.groupBy(facts, (fact) => `${fact.role} ${spanKey(fact)}`).values()].flatMap((same) =>
    same.slice(0, 1),
  );
}
