// Finds labelled votes. They have no text, so their counts, voting words and decisions locate them.
import { countedOptions, type VoteAnnotation, type VotePart } from '#extractors/annotations/annotation.ts';
import { findQuote, type Token, tokensOf } from '#extractors/annotations/quotes.ts';
import { factSpan, hull, overlap, sharedLength, spansIn } from '#extractors/annotations/spans.ts';
import type { MinutesFacts } from '#extractors/assemble/facts.ts';
import { voteDistance } from '#extractors/assemble/placement.ts';
import { statementsIn } from '#extractors/parse/statements/text-statements.ts';
import { countAt } from '#extractors/parse/votes/vote-text.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import type { Span } from '#extractors/text/span.ts';
import type { GoldVote } from '#schemas/learning/gold.ts';
import type { Vote } from '#schemas/record.ts';
import { bestOf, labelledSpan, type Scored, alignmentThresholds as t } from './candidates.ts';
import type { AlignedItem } from './headings.ts';

type Parts = Partial<Record<VotePart, Span>>;

interface Candidate extends Scored {
  readonly parts?: Parts;
}

const weights = { rules: 3, counts: 3, votingWords: 2, decisionEnd: 0.5, nearDecision: 2, subItem: -2 } as const;

/** Characters over which the parts of a vote and its decision are usually spread. */
const reach = 300;

export function alignVotes(item: AlignedItem, decisions: readonly Span[], facts: MinutesFacts): VoteAnnotation[] {
  if (!item.gold.votes?.length) return [];
  const { segmented, context } = facts;
  const { layout, lexicon } = segmented;
  const tokens = spansIn(tokensOf(layout), { start: item.heading.start, end: item.whole.end });
  const ruled = facts.items.flatMap(({ votes }) => votes).filter((vote) => overlap(factSpan(vote), item.whole) > 0);
  const sentences = [
    ...statementsIn(item.own, segmented, context)
      .filter(({ vote }) => vote.held)
      .map(({ vote }) => ({ ...hull(vote.spans), score: weights.votingWords + Number(vote.result !== null) / 2 })),
    ...decisions
      .flatMap((span) => sentencesIn(layout.text, span, lexicon).slice(-1))
      .map((span) => ({ ...span, score: weights.decisionEnd })),
  ];
  const found: VoteAnnotation[] = [];
  for (const [i, gold] of item.gold.votes.entries()) {
    const near = decisions.length === item.gold.votes.length ? decisions.slice(i, i + 1) : decisions;
    const candidates: Candidate[] = [...agreeing(gold, ruled), ...tallies(gold, tokens, facts), ...sentences];
    const ranked = candidates.map((span) => {
      const distance = Math.min(reach, ...near.map((decision) => voteDistance(decision, span)));
      const bonus =
        weights.nearDecision * (1 - distance / reach) + weights.subItem * Number(span.start >= item.own.end);
      return { ...span, score: span.score + bonus };
    });
    const best = bestOf(ranked, found);
    if (!best) continue;
    const parts = { ...best.parts, ...proposers(gold, best, tokens, facts, item.own) };
    found.push({ ...labelledSpan(best), role: 'vote', parts, result: gold.result, under: item.heading.start });
  }
  return found;
}

function agreeing({ counts }: GoldVote, votes: readonly Vote[]): Candidate[] {
  const printed = countedOptions.filter((option) => counts[option] !== null);
  const score = weights.rules + (printed.length > 0 ? weights.counts : 0);
  return votes
    .filter((vote) => printed.every((option) => vote.counts[option] === counts[option]))
    .map((vote) => ({ ...factSpan(vote), score }));
}

/** Places where the labelled counts are printed close together, preferably in the order yes, no, abstain. */
function tallies({ counts }: GoldVote, tokens: readonly Token[], { segmented }: MinutesFacts): Candidate[] {
  const [first, ...others] = countedOptions.filter((option) => counts[option] !== null);
  if (!first) return [];
  const numbers = Map.groupBy(tokens, (token) => countAt(segmented, token));
  return (numbers.get(counts[first]) ?? []).map((anchor) => {
    const parts: Parts = { [first]: anchor };
    for (const option of others) {
      const near = (numbers.get(counts[option]) ?? []).map((span) => ({ ...span, score: -voteDistance(anchor, span) }));
      const next = bestOf(near, Object.values(parts));
      if (next && -next.score < reach) parts[option] = next;
    }
    const span = hull(Object.values(parts));
    const share = Object.keys(parts).length / (others.length + 1);
    return { ...span, parts, score: weights.votingWords + weights.counts * share - (span.end - span.start) / reach };
  });
}

/** The mover and seconder nearest to the vote. They are often named in its roll call too, which is nearer still. */
function proposers(gold: GoldVote, vote: Candidate, tokens: readonly Token[], facts: MinutesFacts, item: Span): Parts {
  const read = statementsIn(item, facts.segmented, facts.context).map((statement) => statement.vote);
  const ballots = read.flatMap((each) => each.ballots.map(({ name }) => name));
  const parts: Parts = {};
  for (const part of ['mover', 'seconder'] as const) {
    const name = gold[part];
    if (name === null) continue;
    const ruled = read.flatMap((each) => each[part] ?? []);
    const mentions = findQuote(tokens, name, t.quote).map((span) => {
      const rank = Number(sharedLength([span], ruled) > 0) / 2 - Number(sharedLength([span], ballots) > 0);
      return { ...span, score: (span.similarity + rank) * reach - voteDistance(span, vote) };
    });
    const best = bestOf(mentions, Object.values(parts));
    if (best) parts[part] = best;
  }
  return parts;
}
