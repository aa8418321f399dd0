// Turns the decisions, votes and attachments of a model's answer into annotations.

import type { AnsweredItem, AnsweredVote } from '../../../schemas/assist/model.ts';
import type { NamedVote } from '../../annotations/annotation.ts';
import {
  type AttachmentAnnotation,
  countedOptions,
  type DecisionAnnotation,
  type VoteAnnotation,
  type VotePart,
} from '../../annotations/annotation.ts';
import { textKey, tokensOf, withPunctuation } from '../../annotations/quotes.ts';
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
  spansIn,
} from '../../annotations/spans.ts';
import type { Draft } from '../../assemble/draft.ts';
import { untalliedMovers } from '../../parse/votes/untallied.ts';
import { countAt } from '../../parse/votes/vote-text.ts';
import { type Span, sliceOf, spanKey } from '../../text/span.ts';
import { parseVote } from '../contribution.ts';
import { extentOf } from './extent.ts';
import { crossesHeading, findWords, type Pointers } from './pointers.ts';
import { fromModel } from './source.ts';

/** Span similarity from which the rules found the same decision. */
const sameDecision = 0.75;

/** A vote of an answer, with the passage at which the answer points. */
export interface PlacedVote {
  readonly pointed: Span;
  readonly vote: VoteAnnotation;
}

export function votesOf(item: AnsweredItem, draft: Draft, pointers: Pointers): PlacedVote[] {
  return item.votes.flatMap((vote) => {
    const pointed = pointers.resolve(vote.at);
    if (!pointed) return [];
    const settled = item.decisions.findLast(({ votedAt }) => votedAt?.includes(vote.at));
    const motion = settled?.text.flatMap((pointer) => pointers.locate(pointer) ?? []);
    return { pointed, vote: voteOf(vote, pointed, motion ?? [], draft, pointers) };
  });
}

/** The vote that a decision names: the one whose passage is most alike. */
function namedVote(at: string, votes: readonly PlacedVote[], pointers: Pointers): VoteAnnotation | undefined {
  const span = pointers.locate(at);
  if (!span) return undefined;
  const alike = votes.filter(({ pointed }) => overlap(pointed, span) > 0);
  return alike.sort((a, b) => spanDice(b.pointed, span) - spanDice(a.pointed, span))[0]?.vote;
}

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

/** A count is used only if that number is printed in the vote's passage, and a voter only if the name is. */
function voteOf(
  vote: AnsweredVote,
  span: Span,
  motion: readonly Span[],
  facts: Draft,
  pointers: Pointers,
): VoteAnnotation {
  const ballots = ballotsIn(span, vote, facts, pointers);
  const stated = countedOptions.filter((option) => typeof vote.counts?.[option] === 'number');
  const ruled = facts.items
    .flatMap(({ votes }) => votes)
    .filter(({ evidence }) => evidence.some((entry) => overlap(entry, span) > 0))
    .find(
      ({ counts, ballots: named }) =>
        named.length === ballots.length && stated.every((option) => counts[option] === vote.counts?.[option]),
    );
  const located: VoteAnnotation = {
    ...fromModel(ruled ? factSpan(ruled) : span),
    role: 'vote',
    result: vote.result,
    ...(ballots.length > 0 && { ballots }),
  };
  // Where the model reads no voter, parsed names count only if one of them attended.
  const hasVoters = vote.voters.length > 0 || parseVote(located, facts).ballots.some(({ person }) => person);
  const annotation = hasVoters ? located : { ...located, ballots: [] };
  const parsed = parseVote(annotation, facts);
  const parts: Partial<Record<VotePart, Span>> = {};
  for (const option of stated.filter((each) => parsed.counts[each] !== vote.counts?.[each])) {
    const printed = numbersIn(span, facts).filter((each) => countAt(facts.segmented, each) === vote.counts?.[option]);
    const number = pointers.counted(firstUnused(printed, Object.values(parts)) ?? printed[0]);
    if (number) parts[option] = number;
  }
  for (const part of ['mover', 'seconder'] as const) {
    const name = vote[part] === null ? null : pointers.resolve(vote[part], motion.length > 0 ? motion : [span]);
    if (name && sliceOf(facts.segmented.layout.text, name) !== parsed[part]) parts[part] = name;
  }
  const { majority = 'unstated' } = vote;
  const isSplit = Boolean(parsed.counts.yes && parsed.counts.no);
  const isAdded = majority !== 'unstated' && parsed.majority === null && !(majority === 'unanimous' && isSplit);
  return { ...annotation, parts, ...(isAdded && { settled: { majority } }) };
}

/** Words and pairs of words, since "1 200" and "twenty-one" are two. */
function numbersIn(span: Span, { segmented }: Draft): Span[] {
  const tokens = spansIn(tokensOf(segmented.layout), span);
  return [...tokens, ...tokens.slice(1).map((_, i) => hull(tokens.slice(i, i + 2)))];
}

function ballotsIn(span: Span, { voters }: AnsweredVote, { segmented }: Draft, pointers: Pointers): NamedVote[] {
  const ballots: NamedVote[] = [];
  const named = voters.flatMap(({ option, names }) =>
    // The mover is named before the roll call too.
    names.map((quoted) => ({ option, mentions: findWords(segmented.layout, span, quoted).toReversed() })),
  );
  const all = named.flatMap(({ mentions }) => mentions);
  // "Ek" is also found in the name of "Ek-Holm".
  const isWhole = (name: Span): boolean =>
    !all.some((other) => other.start <= name.start && name.end <= other.end && !sameSpan(other, name));
  for (const { option, mentions } of named) {
    const used = ballots.map(({ name }) => name);
    const name = pointers.counted(firstUnused(mentions.some(isWhole) ? mentions.filter(isWhole) : mentions, used));
    if (name) ballots.push({ name, option, party: null, heads: 'one-if-known' });
  }
  return ballots.sort((a, b) => byStart(a.name, b.name));
}

function firstUnused(spans: readonly Span[], used: readonly Span[]): Span | undefined {
  return spans.find((span) => !used.some((other) => overlap(span, other) > 0));
}
