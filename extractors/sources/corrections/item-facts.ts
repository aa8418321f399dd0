// Takes decisions, votes and attachments out of their items for editing, and puts them back.
import type { Attachment, Decision, Item, Vote } from '../../../schemas/record.ts';
import { linked, numbered } from '../../annotations/item-facts.ts';
import type { MinutesFacts } from '../../facts/facts.ts';
import { withConsentVotes } from '../../facts/votes/consent.ts';
import { type Placed, startOf } from './edit-list.ts';
import type { CorrectableFact } from './values.ts';

export interface ItemFacts {
  readonly decisions: readonly Placed<Decision>[];
  readonly votes: readonly Placed<Vote>[];
  readonly attachments: readonly Placed<Attachment>[];
}

/** Only a fact that is printed outside its item has `under`. The others follow their text if the outline changes. */
export function itemFactsOf(facts: MinutesFacts): ItemFacts {
  const placed = <Fact extends CorrectableFact>(listOf: (item: Item) => readonly Fact[]): Placed<Fact>[] =>
    facts.items.flatMap((item, i) =>
      listOf(item).map((fact) =>
        itemAt(facts, startOf(fact.evidence)) === i ? { fact } : { fact, under: startOf(item.evidence) },
      ),
    );
  return {
    decisions: placed((item) => item.decisions),
    votes: placed((item) => item.votes),
    attachments: [...placed((item) => item.attachments), ...facts.attachments.map((fact) => ({ fact, under: null }))],
  };
}

/** Outside the items, an attachment belongs to the document, and a decision or vote to the nearest item. */
export function placeItemFacts(facts: MinutesFacts, lists: ItemFacts): MinutesFacts {
  const byItem = <Fact extends CorrectableFact>(
    list: readonly Placed<Fact>[],
    indexAt: (offset: number) => number,
  ): ((index: number) => Fact[]) => {
    const groups = Map.groupBy(list, ({ fact, under }) =>
      under === null ? -1 : indexAt(under ?? startOf(fact.evidence)),
    );
    return (index) => groups.get(index)?.map(({ fact }) => fact) ?? [];
  };
  const nearest = (offset: number): number => Math.max(0, lastHeading(facts, offset));
  const decisions = byItem(lists.decisions, nearest);
  const votes = byItem(lists.votes, nearest);
  const attachments = byItem(lists.attachments, (offset) => itemAt(facts, offset));
  const items = facts.items.map((item, i) => ({
    ...item,
    decisions: numbered(linked(decisions(i), votes(i), `${item.id}.v`), `${item.id}.d`),
    votes: numbered(votes(i), `${item.id}.v`),
    attachments: numbered(attachments(i), `${item.id}.a`),
  }));
  return {
    ...facts,
    items: withConsentVotes(items, facts.segmented.lexicon),
    attachments: numbered(attachments(-1), 'a'),
  };
}

/** The index of the item that holds the offset; -1 in the header and the closing. */
export function itemAt(facts: MinutesFacts, offset: number): number {
  const { tail, items } = facts.segmented;
  return offset < Math.max(tail.start, items.at(-1)?.body.end ?? 0) ? lastHeading(facts, offset) : -1;
}

function lastHeading({ segmented }: MinutesFacts, offset: number): number {
  return segmented.items.findLastIndex(({ heading }) => heading.start <= offset);
}
