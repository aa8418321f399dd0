// Places decisions, votes and attachments under their items, links votes to decisions, and numbers them all.

import type { Attachment, Decision, Item, Vote } from '#schemas/record.ts';
import type {
  AttachmentAnnotation,
  DecisionAnnotation,
  FactAnnotation,
  VoteAnnotation,
} from '../annotations/annotation.ts';
import { originalOf } from '../annotations/annotation.ts';
import { factSpan, firstOffset, hull, itemIndexAt, lastHeadingAt, sameSpan } from '../annotations/spans.ts';
import type { Segmented } from '../outline/model.ts';
import { overlaps, type Span } from '../text/span.ts';
import type { Built } from './build.ts';

type ItemAnnotation = DecisionAnnotation | VoteAnnotation | AttachmentAnnotation;
type ItemRole = ItemAnnotation['role'];

interface ItemFacts {
  readonly decisions: readonly Built<'decision', Decision>[];
  readonly votes: readonly Built<'vote', Vote>[];
  readonly attachments: readonly Built<'attachment', Attachment>[];
}

interface Placed<Fact> {
  readonly annotation: FactAnnotation;
  readonly fact: Fact;
  /** The index of its item. */
  readonly home: number;
  readonly link: number | undefined;
  /** The rules found it, and have set all the links that they see. */
  readonly isRuled: boolean;
  /** A language model or a reviewer has moved it to the item above the sub-item in which it is printed. */
  readonly ofParent: boolean;
  id: string;
}

/** The item index of facts that belong to the whole document. */
const wholeDocument = -1;

/** Characters between a decision and a vote beyond which they are not linked. */
export const maxLinkDistance = 400;

/** Returns the items with their facts, the attachments of the document, and the annotation of each fact by id. */
export function placeFacts(
  items: readonly Item[],
  facts: ItemFacts,
  segmented: Segmented,
): { items: Item[]; attachments: Attachment[]; origins: [string, FactAnnotation][] } {
  const decisions = facts.decisions.map((built) => placed(built, segmented));
  const votes = facts.votes.map((built) => placed(built, segmented));
  const attachments = facts.attachments.map((built) => placed(built, segmented));
  const [decisionsAt, votesAt] = [byHome(decisions), byHome(votes)];
  const owners = new Map(items.flatMap((_, i) => [...ownersOf(votesAt(i), decisionsAt(i))]));

  const decisionsOf = numbered(decisions, items, 'd');
  const votesOf = numbered(votes, items, 'v');
  const attachmentsOf = numbered(attachments, items, 'a');
  const withId = <Fact>({ fact, id }: Placed<Fact>): Fact => ({ ...fact, id });
  return {
    items: items.map((item) => ({
      ...item,
      decisions: decisionsOf(item.id).map((decision) => ({
        ...withId(decision),
        votes: votesOf(item.id).flatMap((vote) =>
          sharesVerdict(owners.get(vote), decision) || isAnsweredAt(decision, vote) ? [vote.id] : [],
        ),
      })),
      votes: votesOf(item.id).map((vote) => ({
        ...withId(vote),
        appliesTo: (
          answeredItems(vote.annotation)?.flatMap((offset) => items[itemAt('vote', offset, segmented)] ?? []) ??
          items.filter(({ parent }) => vote.ofParent && parent === item.id)
        ).map(({ id }) => id),
      })),
      attachments: attachmentsOf(item.id).map(withId),
    })),
    attachments: attachmentsOf(null).map(withId),
    origins: [...decisions, ...votes, ...attachments].map(({ id, annotation }) => [id, annotation]),
  };
}

/** It is the owner of a vote, or another row of the same verdict. */
function sharesVerdict(owner: Placed<Decision> | undefined, decision: Placed<Decision>): boolean {
  const [one, other] = [owner, decision].map((each) => {
    const original = each && originalOf(each.annotation);
    return original?.role === 'decision' ? original.answer : undefined;
  });
  return owner === decision || (one !== undefined && other !== undefined && sameSpan(one, other));
}

/** One motion may settle several decisions of an item, which only a language model can tell. */
function isAnsweredAt(decision: Placed<Decision>, vote: Placed<Vote>): boolean {
  const original = originalOf(decision.annotation);
  const named = original.role === 'decision' && original.source === 'model' ? original.vote : undefined;
  return named !== undefined && sameSpan(named, originalOf(vote.annotation));
}

/** An offset in each item that a language model says the vote decides. */
export function answeredItems(annotation: FactAnnotation | undefined): number[] | undefined {
  const offsets = annotation?.role === 'vote' ? originalOf(annotation).appliesTo : undefined;
  return offsets && [...new Set(offsets)];
}

function placed<R extends ItemRole, Fact extends { evidence: Span[] }>(
  { annotation, fact }: Built<R, Fact>,
  segmented: Segmented,
): Placed<Fact> {
  const { items } = segmented;
  const { under, source, role }: ItemAnnotation = annotation;
  const printedIn = itemAt(role, role === 'vote' ? annotation.start : firstOffset(fact.evidence), segmented);
  const item = under === undefined ? printedIn : itemAt(role, under, segmented);
  const isPinned = under !== undefined && (source === 'model' || source === 'correction');
  const ofParent = isPinned && item !== wholeDocument && items[printedIn]?.parent === items[item]?.id;
  const original: ItemAnnotation = originalOf(annotation);
  const link = original.role === 'attachment' ? undefined : original.link;
  const isRuled = original.source === 'rules';
  return { annotation, fact, home: item, link, isRuled, ofParent, id: '' };
}

/** The index of the item at an offset. Outside the items, an attachment belongs to the document, and a decision or vote to the nearest item. */
export function itemAt(role: ItemRole, offset: number | null, segmented: Segmented): number {
  if (offset === null) return wholeDocument;
  return role === 'attachment' ? itemIndexAt(segmented, offset) : Math.max(0, lastHeadingAt(segmented, offset));
}

function byHome<Fact>(entries: readonly Placed<Fact>[]): (home: number) => Placed<Fact>[] {
  const groups = Map.groupBy(entries, ({ home }) => home);
  return (home) => groups.get(home) ?? [];
}

/** Sets the ids, and returns a look-up by item id; null stands for the document. */
function numbered<Fact>(
  entries: readonly Placed<Fact>[],
  items: readonly Item[],
  letter: string,
): (item: string | null) => Placed<Fact>[] {
  const groups = Map.groupBy(entries, ({ home }) => items[home]?.id ?? null);
  for (const [item, group] of groups)
    for (const [i, entry] of group.entries()) entry.id = `${item ? `${item}.` : ''}${letter}${i + 1}`;
  return (item) => groups.get(item) ?? [];
}

/** Keeps the links that were found. Where either side is new, a vote goes to the nearest decision that has none. */
function ownersOf(
  votes: readonly Placed<Vote>[],
  decisions: readonly Placed<Decision>[],
): Map<Placed<Vote>, Placed<Decision> | undefined> {
  const linksOf = ({ annotation }: Placed<Decision>): Pick<DecisionAnnotation, 'vote' | 'otherVotes' | 'answer'> => {
    const original = originalOf(annotation);
    return original.role === 'decision' ? original : {};
  };
  const isAt = ({ annotation }: Placed<Vote>, place?: Span): boolean =>
    place !== undefined && sameSpan(originalOf(annotation), place);
  const possible = (vote: Placed<Vote>): Placed<Decision>[] =>
    decisions.filter((each) => !linksOf(each).otherVotes?.some((place) => isAt(vote, place)));
  const owners = votes.map(
    (vote) =>
      decisions.find((each) => isAt(vote, linksOf(each).vote)) ??
      possible(vote).find((each) => overlaps(linksOf(each).answer ?? hull([]), vote.annotation)) ??
      possible(vote).find(({ link }) => link !== undefined && link === vote.link),
  );
  // A vote within a decision has the first claim to it.
  for (const reach of [0, maxLinkDistance])
    for (const [i, vote] of votes.entries()) {
      const distance = ({ fact }: Placed<Decision>): number => voteDistance(factSpan(fact), factSpan(vote.fact));
      owners[i] ??= possible(vote)
        .filter((decision) => !(decision.isRuled && vote.isRuled) && !owners.includes(decision))
        .filter((decision) => distance(decision) <= reach)
        .sort((a, b) => distance(a) - distance(b))[0];
    }
  return new Map(votes.map((vote, i) => [vote, owners[i]]));
}

/** In characters. A vote usually follows its decision, so one that precedes it counts as further away. */
export function voteDistance(decision: Span, vote: Span): number {
  if (vote.end <= decision.start) return maxLinkDistance / 2 + decision.start - vote.end;
  return Math.max(0, vote.start - decision.end);
}
