// Constraints on the values of a vote: its counts agree with the names, the size of the body and the result.

import { countedOptions } from '#extractors/annotations/annotation.ts';
import { carried } from '#extractors/annotations/proposal.ts';
import { textKey } from '#extractors/annotations/quotes.ts';
import { hull, spansIn } from '#extractors/annotations/spans.ts';
import { isParty } from '#extractors/assemble/details/parties.ts';
import { hasGrounds } from '#extractors/parse/decisions/grounds.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { isNegated } from '#extractors/parse/empty-fields.ts';
import { hasBothSides, unassignedCounts, type VoteCounts } from '#extractors/parse/votes/counts.ts';
import { countAt } from '#extractors/parse/votes/vote-text.ts';
import { countVote, reconciled } from '#extractors/parse/votes/votes.ts';
import { accepted } from '#extractors/tagger/decode/choice.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { wholeNumberOf } from '#extractors/text/whole-numbers.ts';
import { itemAround } from '../decisions/context.ts';
import {
  isCounted,
  minListed,
  read,
  sizeOfBody,
  total,
  type Vote,
  type VoteContext,
  withheld,
  wordsOf,
} from './context.ts';

/** From this probability, the network's result needs no known word. */
const sureResult = 0.8;

/** Characters after a vote that may state its result. */
const resultReach = 80;

/** Two to four numbers that end a vote, after a colon or on their own. */
const figure = String.raw`\d{1,3}(?:[.,]\d{3}){0,2}`;
const figures = new RegExp(
  String.raw`(?<=^|: |\()(${figure})[ :/-]{1,3}(${figure})(?:[ :/-]{1,3}${figure}){0,2}\)?\.?$`,
  'u',
);

/** "Re-elected with 13 votes": the parser finds a number of votes, and the network only says whose they are. */
export function networkAssignsCounts(vote: Vote, context: VoteContext): Vote {
  const { segmented } = context.rules;
  // A profile has learned its template's labels, which the parser may not know.
  const taught = countedOptions.flatMap((option) =>
    context.isAdapted ? spansIn(accepted(context, option), vote) : [],
  );
  const free =
    taught.length > 0
      ? taught.flatMap(({ start, end }) => (countAt(segmented, { start, end }) === null ? [] : { start, end }))
      : unassignedCounts(vote, segmented);
  const parts = (free.length > 0 ? countedOptions : []).flatMap((option) => {
    const at = free.findIndex((number) => spansIn(accepted(context, option), number).length > 0);
    return at < 0 || read(vote, context).counts[option] !== null ? [] : [[option, free.splice(at, 1)[0]] as const];
  });
  const assigned = { ...vote, parts: { ...vote.parts, ...Object.fromEntries(parts) } };
  // A carried vote with none in favour shows that the side was guessed wrongly.
  return parts.length > 0 && (context.isAdapted || vote.result !== 'pass' || read(assigned, context).counts.yes)
    ? assigned
    : vote;
}

/** "Ek, Ulla⏎Brink, Holm": a page break cuts a name in two, which shows as one voter too many or as an attendee. */
export function brokenNameIsOneVoter(vote: Vote, context: VoteContext): Vote {
  const { facts, printed } = read(vote, context);
  const { text } = context.rules.segmented.layout;
  const ballots = [...facts.ballots];
  for (const option of countedOptions) {
    const side = ballots.filter((each) => each.option === option);
    const [cut, another] = side.flatMap((tail, i) => {
      const head = side[i - 1];
      return head && text.slice(head.name.end, tail.name.start) === '\n' ? { head, tail } : [];
    });
    if (!cut || another) continue;
    const name = hull([cut.head.name, cut.tail.name]);
    const key = textKey(sliceOf(text, name));
    const isAttendee = context.attendees.some((each) => textKey(sliceOf(text, each)).includes(key));
    const hasLoneWord = [cut.head, cut.tail].some((each) => !sliceOf(text, each.name).includes(' '));
    if (isAttendee || (hasLoneWord && side.length > 2 && printed[option] === side.length - 1))
      ballots.splice(ballots.indexOf(cut.head), 2, { ...cut.tail, name });
  }
  return ballots.length < facts.ballots.length ? { ...vote, ballots } : vote;
}

/** "For stemte: Venstre, Dansk Folkeparti": names that are mostly those of parties, or not of attendees, give no count. */
export function partiesAreNoHeads(vote: Vote, context: VoteContext): Vote {
  const { countable } = read(vote, context);
  const { segmented, reading } = context.rules;
  const scope = { segmented, context: reading.context, attendance: [] };
  const hasList = context.attendees.length >= Math.max(minListed, countable.length);
  const namesIn = (name: Span): string[] => textKey(sliceOf(segmented.layout.text, name)).split(' ');
  const known = new Set(context.attendees.flatMap(namesIn));
  const strangers = countable.filter(({ name }) =>
    hasList ? !namesIn(name).some((word) => known.has(word)) : isParty(sliceOf(segmented.layout.text, name), scope),
  );
  const ballots = countable.map((ballot) => ({ ...ballot, heads: 'unknown' as const }));
  return strangers.length * 2 > countable.length ? { ...vote, ballots } : vote;
}

/** "3 Ja 11 Nein 4" has two readings. The one is kept that agrees with the names and the result, and best fits the body. */
export function tallyAddsUp(vote: Vote, context: VoteContext, votes: readonly Vote[]): Vote {
  const { facts, countable, printed } = read(vote, context);
  if (!facts.alternative) return vote;
  const { listed, tallied } = sizeOfBody(vote, votes, context);
  const distance = (counts: VoteCounts): number => (tallied || listed) && Math.abs((tallied || listed) - total(counts));
  const [counts = printed] = [printed, facts.alternative]
    .filter((each) => reconciled(each, countable, facts.result).status !== 'mismatch')
    .sort((a, b) => distance(a) - distance(b));
  return counts === printed ? vote : { ...vote, settled: { counts } };
}

/** "The motion was lost.", "Postponed by 7 votes to 2.": the network gives only a result that words and counts leave open. */
export function wordsStateResult(vote: Vote, context: VoteContext): Vote {
  const { facts, counts } = read(vote, context);
  const { segmented, reading } = context.rules;
  const verdict = vote.candidate?.verdict;
  const isRuled = verdict?.vote && isCounted(verdict.vote) && verdict.vote.counts.yes === counts.yes;
  const isOtherTally = verdict?.vote && isCounted(verdict.vote) && hasBothSides(counts);
  const ruled = (['fail', 'tied', 'pass'] as const).find(
    (each) => each === verdict?.result && (isRuled || (each !== 'pass' && !context.isAdapted && !isOtherTally)),
  );
  const outcome = outcomeIn(segmented, facts.spans)?.outcome;
  const stated = outcome === undefined ? (vote.result ?? null) : outcome === 'rejected' ? 'fail' : 'pass';
  const counted =
    hasBothSides(counts) && countVote({ ...facts, counts }, stated, { segmented, context: reading.context }).result;
  // A pass overrules the network only with words of adoption, and without a negation.
  const paragraphs = sliceOf(segmented.folded, hull(spansIn(segmented.layout.blocks, vote)));
  const isPlain = carried.has(outcome) && !isNegated(paragraphs, segmented.lexicon);
  const worded = facts.result === 'pass' && !isPlain ? null : facts.result;
  const result = ruled ?? (counted || worded) ?? vote.result ?? null;
  return result === vote.result ? vote : { ...vote, result };
}

/** The network's result gives way to the words around it: "Deferred unanimously." passed, and "… It was refused." did not. */
export function resultHasGrounds(vote: Vote, context: VoteContext): Vote {
  const { segmented } = context.rules;
  const { facts, counts } = read(vote, context);
  if (!vote.result || hasBothSides(counts) || [facts.result, vote.candidate?.verdict?.result].includes(vote.result))
    return vote;
  const end = Math.min(vote.end + resultReach, itemAround(vote, context).end, segmented.layout.bodyEnd);
  const near = [hull(spansIn(segmented.layout.blocks, vote)), { start: vote.end, end }];
  if (vote.result === 'fail') {
    if (hasGrounds('rejected', near, segmented)) return vote;
    const outcome = outcomeIn(segmented, near.slice(0, 1))?.outcome;
    if (carried.has(outcome) || (facts.majority && outcome)) return { ...vote, result: 'pass' };
    // A majority alone does not say for what.
    const isSure = context.isAdapted || Math.max(...(vote.candidate?.values.result ?? [])) >= sureResult;
    return facts.majority && !isSure ? { ...vote, result: null, settled: { ...vote.settled, result: null } } : vote;
  }
  const isDenied = vote.result === 'pass' && !facts.majority && outcomeIn(segmented, near)?.outcome === 'rejected';
  if (isDenied) return { ...vote, result: null };
  const isGuess = vote.result === 'pass' && !facts.majority && !outcomeIn(segmented, facts.spans);
  return isGuess && counts.yes === null && mayBeLostTally(wordsOf(vote, context))
    ? withheld({ ...vote, result: null }, { result: null }, 'Its figures could not be read as a tally.')
    : vote;
}

/** "Vote: 1/4": the first of some adjacent numbers is not the higher one. The network cannot compare numbers. */
function mayBeLostTally(words: string): boolean {
  const [, first, second] = figures.exec(words) ?? [];
  return first !== undefined && (wholeNumberOf(first) ?? 0) <= (wholeNumberOf(second) ?? 0);
}
