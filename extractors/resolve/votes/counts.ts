// Constraints on the counts of votes: they agree with the voters' names, the size of the body and the result.
import { countedOptions } from '../../annotations/annotation.ts';
import { textKey } from '../../annotations/quotes.ts';
import { spansIn } from '../../annotations/spans.ts';
import { outcomeIn } from '../../parse/decisions/outcome.ts';
import { hasBothSides, noCounts, unassignedCounts, type VoteCounts } from '../../parse/votes/counts.ts';
import { voteMatchers } from '../../parse/votes/matchers.ts';
import { factsIn, withMarkedCounts } from '../../parse/votes/vote-text.ts';
import { type CountedVote, countVote, reconciled } from '../../parse/votes/votes.ts';
import { accepted } from '../../sources/tagger/decode/choice.ts';
import { firstPhrase } from '../../text/phrases/matcher.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { scopeOf, textOf } from './extent.ts';
import type { VoteContext, VoteReading } from './votes.ts';

/** Votes for each one present or counted elsewhere, above which figures are no tally. Proxies may double them. */
const maxVotesPerMember = 3;

function read(vote: VoteReading, context: VoteContext): CountedVote {
  const [spans, scope] = [textOf(vote), scopeOf(context)];
  const facts = factsIn(spans, scope);
  const counts = withMarkedCounts(facts.counts, vote.parts, scope.segmented);
  const counted = countVote({ ...facts, counts, spans }, vote.result ?? null, scope);
  return { ...counted, counts: vote.settled?.counts ?? counted.counts };
}

function total({ yes, no, abstain }: VoteCounts): number {
  return (yes ?? 0) + (no ?? 0) + (abstain ?? 0);
}

function settled(vote: VoteReading, values: VoteReading['settled'], message?: string): VoteReading {
  const contradiction = message
    ? { code: 'VOTE_TALLY_MISMATCH' as const, message: `${message} Check the vote.` }
    : vote.contradiction;
  return { ...vote, settled: { ...vote.settled, ...values }, contradiction };
}

/** The number present, and the totals of the other votes. */
function sizesBeside(vote: CountedVote, all: readonly CountedVote[], { attendees }: VoteContext): number[] {
  const present = attendees.filter(({ status }) => !['absent', 'excused', 'substituted'].includes(status));
  const others = all.filter((other) => other !== vote && !other.facts.alternative && other.counts.yes !== null);
  return [present.length, ...others.map(({ counts }) => total(counts))].filter((size) => size > 0);
}

/** "Re-elected with 13 votes": the parser finds a number of votes, and the network only says whose they are. */
export function networkAssignsCounts(votes: readonly VoteReading[], context: VoteContext): VoteReading[] {
  const { folded, lexicon } = context.rules.segmented;
  const marked = countedOptions.map((option) => ({ option, spans: accepted(context, option) }));
  return votes.map((vote) => {
    const { counts } = read(vote, context);
    const free = unassignedCounts(sliceOf(folded, vote), lexicon).map(({ start, end }) => ({
      start: vote.start + start,
      end: vote.start + end,
    }));
    const parts = marked.flatMap(({ option, spans }) => {
      const at = counts[option] === null ? free.findIndex((number) => spansIn(spans, number).length > 0) : -1;
      return at < 0 ? [] : free.splice(at, 1).map((number) => [option, number] as const);
    });
    return parts.length > 0 ? { ...vote, parts: { ...vote.parts, ...Object.fromEntries(parts) } } : vote;
  });
}

/** "For stemte: Venstre, Dansk Folkeparti": names that are mostly not those of the attendees give no count. */
export function partiesAreNoHeads(votes: readonly VoteReading[], context: VoteContext): VoteReading[] {
  const wordsOf = (name: Span): string[] => textKey(sliceOf(context.rules.segmented.layout.text, name)).split(' ');
  const known = new Set(context.attendees.flatMap(wordsOf));
  return votes.map((vote) => {
    const { printed, countable, counts } = read(vote, context);
    const strangers = countable.filter(({ name }) => !wordsOf(name).some((word) => known.has(word)));
    const areParties = strangers.length * 2 > countable.length && context.attendees.length > countable.length;
    return areParties && total(counts) > total(printed) ? settled(vote, { counts: printed }) : vote;
  });
}

/**
 * "3 Ja 11 Nein 4" has two readings. The one is kept that agrees with the names and the result, and is nearer to the size
 * of the body. "Ayes (2): Ek, Holm, Lund" has none.
 */
export function tallyAddsUp(votes: readonly VoteReading[], context: VoteContext): VoteReading[] {
  const all = votes.map((vote) => read(vote, context));
  return votes.map((vote, i) => {
    const own = all[i];
    if (!own) return vote;
    const { facts, countable, printed } = own;
    const sizes = sizesBeside(own, all, context);
    const distance = (counts: VoteCounts): number =>
      Math.min(...sizes.map((size) => Math.abs(size - total(counts))), Number.MAX_SAFE_INTEGER);
    const [best = printed] = (facts.alternative ? [printed, facts.alternative] : [])
      .filter((counts) => reconciled(counts, countable, facts.result).status !== 'mismatch')
      .sort((a, b) => distance(a) - distance(b));
    if (best !== printed)
      return settled(vote, {
        counts: best,
        result: countVote({ ...facts, counts: best }, null, scopeOf(context)).result,
      });
    const exceeded = countedOptions.filter(
      (key) => countable.filter(({ option }) => option === key).length > (printed[key] ?? Infinity),
    );
    const counts = { ...own.counts, ...Object.fromEntries(exceeded.map((key) => [key, null])) };
    return exceeded.length > 0 ? settled(vote, { counts }, 'More voters are named than counted.') : vote;
  });
}

/** "Approved 301-15" in a council of seven: figures without labels may be the number of a bill. */
export function figuresFitTheBody(votes: readonly VoteReading[], context: VoteContext): VoteReading[] {
  const all = votes.map((vote) => read(vote, context));
  return votes.map((vote, i) => {
    const own = all[i];
    if (!own || !hasBothSides(own.counts)) return vote;
    const figures = new RegExp(String.raw`(?<!\d)${own.counts.yes} ?[-:/] ?${own.counts.no}(?!\d)`, 'u');
    const size = Math.max(0, ...sizesBeside(own, all, context));
    const isTooLarge = size > 0 && total(own.counts) > maxVotesPerMember * size;
    if (!isTooLarge || !own.facts.spans.some((span) => figures.test(sliceOf(context.rules.segmented.folded, span))))
      return vote;
    const message = `${own.counts.yes} for and ${own.counts.no} against are too many for a body of ${size}.`;
    return settled(vote, { counts: noCounts, result: own.facts.result }, message);
  });
}

/** "For: 3. Against: 8." failed, whatever the network says. With "The motion carried." its result is unknown. */
export function resultAgreesWithCounts(votes: readonly VoteReading[], context: VoteContext): VoteReading[] {
  const { segmented } = context.rules;
  return votes.map((vote) => {
    const { counts, facts } = read(vote, context);
    if (!hasBothSides(counts) || vote.settled?.result !== undefined) return vote;
    const words = facts.spans.map((span) => sliceOf(segmented.folded, span)).join(' ');
    const isCarried = firstPhrase(voteMatchers(segmented.lexicon).results, words)?.meaning === 'pass';
    const isOutvoted = !facts.sided && (counts.yes ?? 0) < (counts.no ?? 0);
    if (isOutvoted && !isCarried) return vote.result === 'fail' ? vote : { ...vote, result: 'fail' };
    if (isOutvoted)
      return settled(
        vote,
        { result: null },
        `The motion is said to be carried with ${counts.yes} for and ${counts.no} against.`,
      );
    if (vote.candidate?.agreement && vote.candidate.verdict?.vote?.counts.yes === counts.yes) return vote;
    const outcome = outcomeIn(segmented, facts.spans)?.outcome;
    const stated = outcome === undefined ? (vote.result ?? null) : outcome === 'rejected' ? 'fail' : 'pass';
    const { result } = countVote(facts, stated, scopeOf(context));
    return result === vote.result ? vote : { ...vote, result };
  });
}
