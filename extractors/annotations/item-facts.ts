// Places annotated decisions, votes and attachments under their items, numbers them and links votes to decisions.
import type { Decision, Item, Vote } from '../../schemas/record.ts';
import type { MinutesFacts } from '../facts/facts.ts';
import { withConsentVotes } from '../facts/votes/consent.ts';
import type { Span } from '../text/span.ts';
import type { Annotation, FactAnnotation, ItemSpan } from './annotation.ts';
import { attachmentAt, decisionAt, voteAt } from './parsed-facts.ts';
import { mergeFacts } from './precedence.ts';
import { factSpan, itemSpan, overlap } from './spans.ts';

/** The item index of facts that belong to the whole document. */
const wholeDocument = -1;

/** Characters between a decision and a vote beyond which they are not linked. */
export const maxLinkDistance = 400;

export function withItemFacts(facts: MinutesFacts, annotations: readonly Annotation[]): MinutesFacts {
  const byItem = <Role extends 'decision' | 'vote' | 'attachment', Fact extends { evidence: readonly Span[] }>(
    role: Role,
    lists: readonly (readonly Fact[])[],
    parse: (annotation: FactAnnotation & { role: Role }, confirmed: Fact | undefined, facts: MinutesFacts) => Fact,
  ): ((item: number) => Fact[]) => {
    const merged = mergeFacts(annotations, {
      role,
      ruleFacts: lists.flatMap((list, i) => list.map((fact) => ({ fact, item: facts.items[i] ? i : wholeDocument }))),
      spanOf: ({ fact }) => factSpan(fact),
      build: (annotation, confirmed) => ({
        fact: parse(annotation, confirmed?.fact, facts),
        item: itemIndex(annotation, confirmed?.item, facts),
      }),
    });
    const groups = Map.groupBy(merged, ({ item }) => item);
    return (item) => groups.get(item)?.map(({ fact }) => fact) ?? [];
  };
  const listsOf = <Key extends keyof Item>(key: Key): Item[Key][] => facts.items.map((item) => item[key]);
  const decisions = byItem('decision', listsOf('decisions'), decisionAt);
  const votes = byItem('vote', listsOf('votes'), voteAt);
  const attachments = byItem('attachment', [...listsOf('attachments'), facts.attachments], attachmentAt);
  const closed = annotations.filter(({ role }) => role === 'closed');
  const isClosed = facts.segmented.items.map((item) => closed.some((span) => overlap(span, itemSpan(item)) > 0));
  const items = facts.items.map((item, i) => ({
    ...item,
    public: isClosed[i] ? false : item.public,
    decisions: numbered(linked(decisions(i), votes(i), `${item.id}.v`), `${item.id}.d`),
    votes: numbered(votes(i), `${item.id}.v`),
    attachments: numbered(attachments(i), `${item.id}.a`),
  }));
  const decides = facts.kind === 'agenda' && items.some((item) => item.decisions.length > 0);
  return {
    ...facts,
    kind: decides ? 'minutes' : facts.kind,
    items: withConsentVotes(items, facts.segmented.lexicon),
    attachments: numbered(attachments(wholeDocument), 'a'),
  };
}

/** Outside the items, an attachment belongs to the document, and a decision or vote to the nearest item. */
function itemIndex(
  { role, under, start }: ItemSpan & { role: string },
  confirmed: number | undefined,
  { segmented }: MinutesFacts,
): number {
  if (under === undefined && confirmed !== undefined) return confirmed;
  const offset = under ?? start;
  const index = segmented.items.findLastIndex(({ heading }) => heading.start <= offset);
  if (role !== 'attachment') return Math.max(0, index);
  return under === null || offset >= segmented.tail.start ? wholeDocument : index;
}

export function numbered<Fact extends { id: string }>(facts: readonly Fact[], prefix: string): Fact[] {
  return facts.map((fact, i) => ({ ...fact, id: `${prefix}${i + 1}` }));
}

/** Keeps the links of the rules. Where either side is new, a vote goes to the nearest decision that has none. */
export function linked(decisions: readonly Decision[], votes: readonly Vote[], prefix: string): Decision[] {
  const owners = votes.map((vote) => decisions.find((decision) => decision.votes.includes(vote.id)));
  for (const [i, vote] of votes.entries()) {
    const distance = (decision: Decision): number => voteDistance(factSpan(decision), factSpan(vote));
    owners[i] ??= decisions
      .filter((decision) => (decision.id === '' || vote.id === '') && !owners.includes(decision))
      .filter((decision) => distance(decision) <= maxLinkDistance)
      .sort((a, b) => distance(a) - distance(b))[0];
  }
  return decisions.map((decision) => ({
    ...decision,
    votes: owners.flatMap((owner, i) => (owner === decision ? [`${prefix}${i + 1}`] : [])),
  }));
}

/** In characters. A vote usually follows its decision, so one that precedes it counts as further away. */
export function voteDistance(decision: Span, vote: Span): number {
  if (vote.end <= decision.start) return maxLinkDistance / 2 + decision.start - vote.end;
  return Math.max(0, vote.start - decision.end);
}
