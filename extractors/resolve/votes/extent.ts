// Constraints on where votes are: one for each motion and each tally, and none where no vote was held.
import { passagesOf } from '../../annotations/annotation.ts';
import { hull, indexAfter, overlap, sameSpan, spansIn, united } from '../../annotations/spans.ts';
import type { Scope } from '../../parse/context.ts';
import { decisionMatchers } from '../../parse/decisions/matchers.ts';
import { hasBothSides } from '../../parse/votes/counts.ts';
import { voteMatchers } from '../../parse/votes/matchers.ts';
import { type PrintedVote, printedVotesIn } from '../../parse/votes/printed-votes.ts';
import type { VoteFacts } from '../../parse/votes/vote-facts.ts';
import { factsIn } from '../../parse/votes/vote-text.ts';
import { accepted } from '../../sources/tagger/decode/choice.ts';
import { hasPhrase, wholeIn } from '../../text/phrases/matcher.ts';
import { sentencesIn } from '../../text/sentences.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { quotingRoles } from '../../validation/unexplained.ts';
import { itemAround } from '../decisions/context.ts';
import type { VoteContext, VoteReading } from './votes.ts';

/** From this many ballots on, a roll call has been read. */
const minBallots = 3;

/** The confidence of a vote that only the parser has found. */
const parsedConfidence = 0.7;

/** Nothing but a vote is printed in this way. */
export function isCounted({ counts, ballots }: Pick<VoteFacts, 'counts' | 'ballots'>): boolean {
  return (
    (counts.yes !== null && (counts.no ?? counts.abstain) !== null) ||
    (ballots.length >= minBallots && ballots.some(({ option }) => option === 'yes'))
  );
}

export function scopeOf({ rules }: VoteContext): Scope {
  return { segmented: rules.segmented, context: rules.reading.context };
}

/** The text of the vote, with what the rules have read as part of it. */
export function textOf(vote: VoteReading): Span[] {
  const { agreement, verdict } = vote.candidate ?? {};
  if (vote.passages || !agreement || !verdict) return [...passagesOf(vote)];
  return sameSpan(vote, verdict.entry) ? [...verdict.passages] : united([vote, ...verdict.passages]);
}

/** "Moved by Ek, seconded by Holm. … Carried." may give two candidates. They are joined if the rules read one vote. */
export function oneVotePerMotion(votes: readonly VoteReading[], { headings }: VoteContext): VoteReading[] {
  const kept: VoteReading[] = [];
  for (const vote of votes) {
    const last = kept.at(-1);
    const isSame = last?.candidate?.verdict !== undefined && last.candidate.verdict === vote.candidate?.verdict;
    if (isSame && indexAfter(headings, last.start) === indexAfter(headings, vote.start))
      kept.splice(-1, 1, { ...vote, ...hull([last, vote]), confidence: Math.max(last.confidence, vote.confidence) });
    else kept.push(vote);
  }
  return kept;
}

/** "Ja: 22 Nein: 0" is one whole vote, whether the network marks a part of it, two parts or none. */
export function oneVotePerTally(votes: readonly VoteReading[], context: VoteContext): VoteReading[] {
  const { headings, rules } = context;
  const { layout, appendedFrom = layout.bodyEnd } = rules.segmented;
  const printed = headings.flatMap(({ end }, i) =>
    printedVotesIn({ start: end, end: Math.min(headings[i + 1]?.from ?? Infinity, appendedFrom) }, scopeOf(context)),
  );
  const isQuoted = quotations(context);
  const free = new Set(votes);
  const counted = printed.flatMap((tally): VoteReading[] => {
    const parts = votes.filter((vote) => textOf(vote).some((span) => overlap(span, tally) > 0));
    const own = parts.filter((vote) => free.delete(vote));
    const [best] = own.toSorted((a, b) => (b.candidate?.agreement ?? 0) - (a.candidate?.agreement ?? 0));
    if (!best) {
      const near = tally.facts.result === null ? spansIn(votes, itemAround(tally, context)) : parts;
      const isNew = isCounted(tally.facts) && !isQuoted(tally) && !near.some((vote) => repeats(vote, tally, context));
      const { start, end } = tally;
      return isNew
        ? [{ start, end, source: 'tagger', confidence: parsedConfidence, role: 'vote', passages: [{ start, end }] }]
        : [];
    }
    const others = printed.filter(
      (other) => other !== tally && isCounted(other.facts) && !repeats(best, other, context),
    );
    const passages = united([tally, ...own.flatMap(textOf).flatMap((span) => outside(span, others))]);
    const isWhole = own.length === 1 && JSON.stringify(passages) === JSON.stringify(united(textOf(best)));
    return [isWhole ? best : { ...best, ...hull(passages), passages }];
  });
  return [...free, ...counted];
}

/** "Carried 4-2." and, further down, the names of the four and the two. */
function repeats(vote: VoteReading, { facts }: PrintedVote, context: VoteContext): boolean {
  const { counts } = factsIn(textOf(vote), scopeOf(context));
  const shared = (['yes', 'no'] as const).filter((key) => counts[key] !== null && facts.counts[key] !== null);
  return shared.every((key) => counts[key] === facts.counts[key]) && (shared.length > 0 || !hasBothSides(facts.counts));
}

function outside({ start, end }: Span, others: readonly Span[]): Span[] {
  const cuts = spansIn(others, { start, end });
  return [start, ...cuts.map((cut) => cut.end + 1)]
    .map((from, i) => ({ start: from, end: cuts[i] ? cuts[i].start - 1 : end }))
    .filter((span) => span.start < span.end);
}

/** Tells the tallies of other meetings: in the background of a case, in an earlier decision, or with words for another time. */
function quotations(context: VoteContext): (span: Span) => boolean {
  const { items, folded, lexicon } = context.rules.segmented;
  const sections = items
    .flatMap((item) => item.sections)
    .filter(({ role, heading }) => heading && quotingRoles.has(role));
  const quoted = [...accepted(context, 'earlierDecision'), ...sections.map(({ body }) => body)];
  return (span) =>
    quoted.some((other) => overlap(other, span) > 0) ||
    hasPhrase(decisionMatchers(lexicon).otherTimes, sliceOf(folded, span));
}

/** "No vote was taken." reports none, and "Afstemning:" only announces one. */
export function voteWasHeld(votes: readonly VoteReading[], context: VoteContext): VoteReading[] {
  const { folded, lexicon } = context.rules.segmented;
  const { headings, tallyLeads, unvoted } = voteMatchers(lexicon);
  return votes.filter((vote) => {
    const words = textOf(vote)
      .map((span) => sliceOf(folded, span))
      .join(' ')
      .replace(/ ?:$/u, '');
    if (wholeIn(headings, words) ?? wholeIn(tallyLeads, words)) return (vote.candidate?.agreement ?? 0) > 0;
    const { start, end } = hull(spansIn(context.rules.segmented.layout.blocks, vote));
    const sentences = sentencesIn(context.rules.segmented.layout.text, { start, end }, lexicon);
    if (!spansIn(sentences, vote).some((span) => hasPhrase(unvoted, sliceOf(folded, span)))) return true;
    const facts = factsIn(textOf(vote), scopeOf(context));
    return isCounted(facts) || facts.majority !== null;
  });
}
