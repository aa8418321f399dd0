// Keeps the items that one motion decides, such as the entries of a consent agenda, apart from each other and from that motion.
import type { DecisionAnnotation, FactAnnotation, HeadingAnnotation } from '#extractors/annotations/annotation.ts';
import { overlap, sameSpan } from '#extractors/annotations/spans.ts';
import { spanKey } from '#extractors/text/span.ts';
import { entryDecision } from '../outcomes/consent.ts';

export interface AnsweredFacts {
  readonly heading: HeadingAnnotation | null;
  readonly facts: readonly FactAnnotation[];
}

/**
 * Where sub-items share one decision, each gets its title as the text and keeps the outcome. The shared text and vote go
 * to the item above. A sum that a sub-item has is not counted again for that item.
 */
export function withConsentEntries(items: readonly AnsweredFacts[]): FactAnnotation[] {
  let parent = 0;
  const families = Map.groupBy(items, ({ heading }) => (heading?.level === 2 ? parent : ++parent));
  return [...families.values()].flatMap(([head, ...entries]) => {
    const all = entries.flatMap(({ facts }) => facts);
    const isShared = (fact: FactAnnotation): boolean =>
      fact.role !== 'attachment' &&
      entries.filter(({ facts }) => facts.some((other) => other.role === fact.role && sameSpan(other, fact))).length >
        1;
    const own = entries.flatMap(({ heading, facts }) =>
      facts.flatMap((fact): FactAnnotation[] => {
        if (!heading || !isShared(fact)) return [under(heading, fact)];
        return fact.role === 'decision' ? [asEntry(heading, fact)] : [];
      }),
    );
    const sums = own.flatMap((fact) => (fact.role === 'decision' && fact.amounts) || []);
    const above = [...(head?.facts ?? []), ...all.filter(isShared)].map((fact) => {
      if (fact.role !== 'decision' || !fact.amounts) return fact;
      return { ...fact, amounts: fact.amounts.filter((sum) => sums.every((other) => overlap(sum, other) === 0)) };
    });
    return [...above.map((fact) => under(head?.heading ?? null, fact)), ...own];
  });
}

function asEntry(heading: HeadingAnnotation, motion: DecisionAnnotation): DecisionAnnotation {
  const { kind, topic, vote } = motion;
  return under(heading, { ...entryDecision(heading, motion), kind, topic, vote });
}

/** "Items 4 and 5 were approved.": the item in which it is printed keeps that text, and each other gets its title. */
export function withJointDecisions(
  facts: readonly FactAnnotation[],
  headings: readonly HeadingAnnotation[],
): FactAnnotation[] {
  const bySpan = Map.groupBy(
    facts.filter((fact) => fact.role === 'decision'),
    spanKey,
  );
  return facts.map((fact) => {
    if (fact.role !== 'decision') return fact;
    const same = bySpan.get(spanKey(fact)) ?? [];
    const printed = same.findLast((each) => (each.under ?? 0) <= each.start) ?? same[0];
    const heading = headings.find(({ start }) => start === fact.under);
    const isJoint = heading?.level === 1 && printed?.under !== fact.under;
    return isJoint ? asEntry(heading, { ...fact, amounts: [] }) : fact;
  });
}

/** A vote applies to the other items whose decisions name it, and not to a decision that is merely near it. */
export function withSharedVotes(facts: readonly FactAnnotation[]): FactAnnotation[] {
  const decisions = facts.filter((fact) => fact.role === 'decision');
  const otherVotes = decisions.flatMap(({ vote }) => vote ?? []);
  return facts.map((fact) => {
    if (fact.role === 'decision') return otherVotes.length > 0 ? { ...fact, otherVotes } : fact;
    if (fact.role !== 'vote') return fact;
    const appliesTo = decisions.flatMap(({ vote, under: item }) =>
      vote && sameSpan(vote, fact) && typeof item === 'number' && item !== fact.under ? [item] : [],
    );
    return appliesTo.length > 0 ? { ...fact, appliesTo } : fact;
  });
}

function under<Fact extends FactAnnotation>(heading: HeadingAnnotation | null, fact: Fact): Fact {
  return heading ? { ...fact, under: heading.start } : fact;
}
