// Turns the decisions and attachments of a model's answer into annotations.

import type { AttachmentAnnotation, DecisionAnnotation, VoteAnnotation } from '#extractors/annotations/annotation.ts';
import { textKey, withPunctuation } from '#extractors/annotations/quotes.ts';
import {
  byStart,
  disjoint,
  factSpan,
  hull,
  itemIndexAt,
  overlap,
  sameSpan,
  sharedLength,
  spanDice,
} from '#extractors/annotations/spans.ts';
import type { Draft } from '#extractors/assemble/draft.ts';
import { untalliedMovers } from '#extractors/parse/votes/untallied.ts';
import { type Span, sliceOf, spanKey } from '#extractors/text/span.ts';
import type { AnsweredItem } from '#schemas/assist/model.ts';
import { extentOf } from './extent.ts';
import { crossesHeading, type Pointers } from './pointers.ts';
import { fromModel } from './source.ts';
import { namedVote, type PlacedVote } from './votes.ts';

/** Span similarity from which the rules found the same decision. */
const sameDecision = 0.75;

/**
 * The decisions and votes of an item. `all` are the votes of the whole answer. In an answer that names no votes, a vote
 * stays linked to the decision from whose text it was taken out.
 */
export function motionsOf(
  item: AnsweredItem,
  own: readonly PlacedVote[],
  all: readonly PlacedVote[],
  draft: Draft,
  pointers: Pointers,
): (DecisionAnnotation | VoteAnnotation)[] {
  const texts = item.decisions.map(({ text }) => {
    const found = text.flatMap((pointer) => pointers.resolve(pointer) ?? []);
    // Part of a decision could say the opposite of the whole.
    const isWhole = found.length === text.length;
    return isWhole ? disjoint(found.map((span) => withPunctuation(draft.segmented.layout.text, span))) : [];
  });
  const votes = own.map(({ vote }) => vote);
  const decisions = item.decisions.flatMap((decision, i) => {
    const pointed = texts[i] ?? [];
    if (pointed.length === 0) return [];
    const others = texts.filter((other) => other.length > 0 && !sameSpan(hull(other), hull(pointed)));
    const passages = extentOf(pointed, others.flat(), decision.outcome === 'adopted-amended', draft);
    const found = decisionOf(decision, passages, draft, pointers);
    const named = decision.votedAt?.map((at) => namedVote(at, all, pointers)).findLast(Boolean);
    if (named) return [{ ...found, vote: hull([named]) }];
    const at = votes.findLastIndex((vote) => overlap(vote, found) === 0 && sharedLength([vote], pointed) > 0);
    const vote = votes[at];
    if (vote) votes[at] = { ...vote, link: spanKey(found) };
    return [vote ? { ...found, link: spanKey(found) } : found];
  });
  const { body } = draft.segmented.items[itemIndexAt(draft.segmented, decisions[0]?.start ?? -1)] ?? {};
  // The earlier prompts ask only for votes that have a tally or a result.
  const moved = untalliedMovers(decisions.toSorted(byStart), votes.toSorted(byStart), body?.end ?? 0, draft);
  return [...decisions, ...votes, ...moved.map((span): VoteAnnotation => ({ ...fromModel(span), role: 'vote' }))];
}

function decisionOf(
  { kind, topic, outcome, operative, amounts }: AnsweredItem['decisions'][number],
  passages: readonly Span[],
  { segmented: { layout }, items }: Draft,
  pointers: Pointers,
): DecisionAnnotation {
  const span = hull(passages);
  const referred = operative?.flatMap((pointer) => pointers.resolve(pointer) ?? []);
  const figures: Span[] = [];
  const sums = amounts?.flatMap(({ at, kind: sumKind, payee }) => {
    const name = payee?.length === 1 ? payee[0] : undefined;
    const figure = pointers.resolve(at, [...passages, ...(referred ?? [])], figures);
    if (!figure) return [];
    figures.push(figure);
    return { ...figure, kind: sumKind, ...(payee && { payee: name ? pointers.resolve(name, [figure]) : null }) };
  });
  const values = {
    role: 'decision',
    outcome,
    ...(kind && { kind }),
    ...(topic && topic !== 'none' && { topic }),
    ...(referred &&
      referred.length === operative?.length && {
        operative: disjoint(referred.map((each) => withPunctuation(layout.text, each))),
      }),
    ...(sums && { amounts: sums }),
  } as const;
  const ruled = items.flatMap((item) => item.decisions).find((each) => spanDice(factSpan(each), span) >= sameDecision);
  if (ruled && textKey(ruled.text) === textKey(passages.map((each) => sliceOf(layout.text, each)).join(' ')))
    return { ...fromModel(factSpan(ruled)), ...values };
  return { ...fromModel(span), ...values, passages };
}

export function attachmentOf(pointer: string, facts: Draft, pointers: Pointers): AttachmentAnnotation | null {
  const span = pointers.resolve(pointer);
  if (!span) return null;
  if (crossesHeading(span, facts.segmented)) return pointers.counted<never>(null);
  const name = textKey(sliceOf(facts.segmented.layout.text, span));
  const ruled = [facts, ...facts.items]
    .flatMap(({ attachments }) => attachments)
    .find((each) => overlap(factSpan(each), span) > 0 && textKey(each.name) === name);
  return { ...fromModel(ruled ? factSpan(ruled) : span), role: 'attachment' };
}
