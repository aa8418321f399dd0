// Groups the vote sentences under one label into rounds: amendments first, the main motion last.
//
//   The amendment was lost by 8 votes to 31. The motion was then carried by 33 votes to 6.
//   ^ round                                  ^ round
import { joinedFacts, noVote, type VoteFacts } from '#extractors/parse/votes/vote-facts.ts';
import { sliceOf } from '#extractors/text/span.ts';

/** Merges the facts of consecutive sentences into one entry per vote; never empty. */
export function roundsOf(reported: readonly VoteFacts[], text: string): readonly [VoteFacts, ...VoteFacts[]] {
  const rounds: [VoteFacts, ...VoteFacts[]] = [noVote];
  for (const facts of reported) {
    const last = rounds.at(-1) ?? noVote;
    if (isWhole(last) && isWhole(facts) && !isRepeat(last, facts) && !isTallyOf(last, facts)) rounds.push(facts);
    else if (last.result === 'fail' && facts.result === 'pass' && facts.counts.no !== null && !isWhole(last))
      rounds.push(facts);
    else if (isWhole(last) && isOnBothSides(last, facts, text)) rounds.push(facts);
    else rounds[rounds.length - 1] = joinedFacts(last, facts);
  }
  return rounds;
}

/** It has the counts of both sides, or a result with a count or voters. */
function isWhole({ result, counts, majority, ballots }: VoteFacts): boolean {
  if (counts.yes !== null && counts.no !== null) return true;
  return result !== null && (counts.yes !== null || counts.no !== null || majority !== null || ballots.length > 0);
}

/** "The motion was rejected for want of a majority." / "For: 7, against: 5": the numbers of the result before. */
function isTallyOf({ counts, ballots }: VoteFacts, next: VoteFacts): boolean {
  return counts.yes === null && counts.no === null && ballots.length === 0 && next.result === null;
}

/** "For: V, C. Against: A. … V voted against.": nobody votes both ways on one motion. */
function isOnBothSides(a: VoteFacts, b: VoteFacts, text: string): boolean {
  return a.ballots.some((one) =>
    b.ballots.some(({ name, option }) => option !== one.option && sliceOf(text, name) === sliceOf(text, one.name)),
  );
}

function isRepeat(a: VoteFacts, b: VoteFacts): boolean {
  return (
    (a.result === b.result || a.result === null || b.result === null) &&
    a.counts.yes === b.counts.yes &&
    a.counts.no === b.counts.no
  );
}
