// Turns the votes of a model's answer into annotations, with their counts and voters.

import {
  countedOptions,
  type NamedVote,
  type VoteAnnotation,
  type VotePart,
} from '#extractors/annotations/annotation.ts';
import { textKey, tokensOf } from '#extractors/annotations/quotes.ts';
import { byStart, factSpan, hull, overlap, sameSpan, spanDice, spansIn } from '#extractors/annotations/spans.ts';
import { isParty } from '#extractors/assemble/details/parties.ts';
import type { Draft } from '#extractors/assemble/draft.ts';
import { countAt } from '#extractors/parse/votes/vote-text.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { AnsweredItem, AnsweredVote } from '#schemas/assist/model.ts';
import { parseVote } from '../contribution.ts';
import { findWords, type Pointers } from './pointers.ts';
import { fromModel } from './source.ts';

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
export function namedVote(at: string, votes: readonly PlacedVote[], pointers: Pointers): VoteAnnotation | undefined {
  const span = pointers.locate(at);
  if (!span) return undefined;
  const alike = votes.filter(({ pointed }) => overlap(pointed, span) > 0);
  return alike.sort((a, b) => spanDice(b.pointed, span) - spanDice(a.pointed, span))[0]?.vote;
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
    const found = firstUnused(printed, Object.values(parts)) ?? printed[0];
    // "Nay:" with no name after it is not misquoted as 0.
    const number = vote.counts?.[option] === 0 ? found : pointers.counted(found);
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

function ballotsIn(span: Span, { voters }: AnsweredVote, draft: Draft, pointers: Pointers): NamedVote[] {
  const { segmented } = draft;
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
    if (name) ballots.push({ name, option, party: null, heads: 'one-if-known', isWhole: true });
  }
  return withHeads(ballots, draft).sort((a, b) => byStart(a.name, b.name));
}

/** Where most voters attended, each is one person, even if a name is shared with a guest or is a nickname. A party is not. */
function withHeads(ballots: readonly NamedVote[], draft: Draft): NamedVote[] {
  const nameOf = ({ name }: NamedVote): string => sliceOf(draft.segmented.layout.text, name);
  const attended = new Set(draft.attendance.flatMap(({ name }) => textKey(name).split(' ')));
  const known = ballots.filter((ballot) =>
    textKey(nameOf(ballot))
      .split(' ')
      .some((word) => word.length > 2 && attended.has(word)),
  );
  const isPerson = (ballot: NamedVote): boolean =>
    /^\p{Lu}.{0,40}\p{Ll}/u.test(nameOf(ballot)) && !isParty(nameOf(ballot), draft);
  return ballots.map((ballot) =>
    2 * known.length > ballots.length && isPerson(ballot) ? { ...ballot, heads: 'one' } : ballot,
  );
}

function firstUnused(spans: readonly Span[], used: readonly Span[]): Span | undefined {
  return spans.find((span) => !used.some((other) => overlap(span, other) > 0));
}
