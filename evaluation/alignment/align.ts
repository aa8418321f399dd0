// Aligns a gold record with its document: finds the span of each labelled fact.

import { type Annotation, rejectOthers } from '#extractors/annotations/annotation.ts';
import { withSource } from '#extractors/annotators/contribution.ts';
import { reread } from '#extractors/annotators/reread.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import type { Annotated, Draft } from '#extractors/assemble/draft.ts';
import type { Span } from '#extractors/text/span.ts';
import type { GoldRecord } from '#schemas/learning/gold.ts';
import { alignAttendees, alignFields } from './header.ts';
import { alignHeadings } from './headings.ts';
import { alignAttachments, alignDecisions } from './item-facts.ts';
import { alignVotes } from './votes.ts';

export interface Alignment {
  /** A fact that is not found on the page has none. Each labelled group rejects all other facts of its role. */
  readonly annotations: readonly Annotation[];
  /** What the rules find under the labelled headings. */
  readonly facts: Draft;
}

/** `evidence` is that of each decision, if the gold comes from a record. */
export function alignGold(gold: GoldRecord, rules: Annotated, evidence: readonly (readonly Span[])[] = []): Alignment {
  const { segmented } = rules;
  const items = alignHeadings(gold.items ?? [], segmented);
  const headings = gold.items ? [rejectOthers('heading', 'correction'), ...items.map(({ heading }) => heading)] : [];
  const facts = assemble(reread(segmented, withSource(rules, 'correction', headings)));
  const labelled = {
    attendee: gold.attendance,
    decision: gold.items?.some((item) => item.decisions),
    vote: gold.items?.some((item) => item.votes),
    attachment: gold.attachments ?? gold.items?.some((item) => item.attachments),
  };
  const roles = (['attendee', 'decision', 'vote', 'attachment'] as const).filter((role) => labelled[role]);
  const annotations = [
    ...headings,
    ...roles.map((role) => rejectOthers(role, 'correction')),
    ...alignFields(gold.meeting ?? {}, facts),
    ...alignAttendees(gold.attendance ?? [], facts),
    ...items.flatMap((item) => {
      const decisions = alignDecisions(item, facts, evidence);
      const attachments = alignAttachments(item.gold.attachments ?? [], item, facts);
      return [...decisions, ...alignVotes(item, decisions, facts), ...attachments];
    }),
    ...alignAttachments(gold.attachments ?? [], null, facts),
  ];
  return { annotations, facts };
}

/** The facts that the aligned labels give. */
export function assembleAligned({ annotations, facts }: Alignment): Draft {
  const others = annotations.filter((each) => (each.role === 'not-fact' ? each.rejects : each.role) !== 'heading');
  return assemble(withSource(facts.input, 'correction', others));
}
