// Constraints for text that mentions the sides of a vote without counting them.
import { carried } from '#extractors/annotations/proposal.ts';
import { disjoint, hull, sharedLength, united, withinLine } from '#extractors/annotations/spans.ts';
import { hasGrounds } from '#extractors/parse/decisions/grounds.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { resultMatchers } from '#extractors/parse/decisions/rulings.ts';
import { neither, nothing, opensEmptyField } from '#extractors/parse/empty-fields.ts';
import type { Statement } from '#extractors/parse/statements/statements.ts';
import { hasBothSides } from '#extractors/parse/votes/counts.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { namesSupporters } from '#extractors/parse/votes/vote-facts.ts';
import { yesOrNo } from '#extractors/text/international.ts';
import { findPhrases, firstPhrase, hasPhrase, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import { itemAround, reportedOutcome } from '../decisions/context.ts';
import {
  isCounted,
  outside,
  read,
  sizeOfBody,
  statementsAround,
  textOf,
  type Vote,
  type VoteContext,
  wordsOf,
} from './context.ts';

/** Sentences before a tally that may hold its key. */
const keyReach = 5;

/** Characters after a vote that may say how the others voted. */
const restReach = 80;

/** Up to this many named voters are taken for a minority when their share is unknown. */
const minority = { people: 6, parties: 2 } as const;

/** "A yes vote is for the proposal, a no vote for Ek's motion." explains the tally after it, and names no voters. */
export function keyIsNoVote(votes: readonly Vote[], context: VoteContext): Vote[] {
  const keys = [...new Set(votes.map((vote) => statementsAround(vote, context)))].flatMap((statements) => {
    return statements.flatMap(({ vote }, i) =>
      isCounted(vote) ? keyIn(statements.slice(Math.max(0, i - keyReach), i), context) : [],
    );
  });
  return votes.flatMap((vote) => {
    if (sharedLength(textOf(vote), keys) === 0) return vote;
    const passages = textOf(vote).flatMap((span) => outside(span, keys));
    if (passages.length === 0) return [];
    const rest = { ...vote, ...hull(passages), passages, candidate: undefined, result: null };
    return isCounted(read(rest, context).facts) ? rest : [];
  });
}

/** A key has both answers, no figures, and no name or one for each answer. */
function keyIn(before: readonly Statement[], { rules }: VoteContext): Span[] {
  const { sides, others } = voteMatchers(rules.segmented.lexicon);
  const last = before.findLastIndex(
    ({ kind, unit, vote }) =>
      kind === 'motion' || (vote.counts.yes ?? vote.counts.no) !== null || hasPhrase(others, unit.folded),
  );
  const parts = before.slice(last + 1).flatMap(({ unit, vote }) => {
    const span = hull([unit, ...vote.spans]);
    const words = sliceOf(rules.segmented.folded, span);
    const answers = findPhrases(sides, words).filter(({ start, end }) => yesOrNo.test(words.slice(start, end)));
    return answers.length > 0 && vote.majority === null ? { span, answers, ballots: vote.ballots } : [];
  });
  const named = parts.flatMap(({ ballots }) => ballots.map(({ option }) => option)).sort();
  const answers = new Set(parts.flatMap((part) => part.answers.map(({ meaning }) => meaning === 'yes')));
  return answers.size === 2 && ['', 'no,yes'].includes(named.join()) ? [hull(parts.map(({ span }) => span))] : [];
}

/** "Ek and Holm voted for, the rest against." has a result without counts. */
export function restIsOtherSide(vote: Vote, context: VoteContext, votes: readonly Vote[]): Vote {
  const { folded, lexicon } = context.rules.segmented;
  const { sides, others } = voteMatchers(lexicon);
  const { facts, counts } = read(vote, context);
  const voters = (side: 'yes' | 'no' | 'abstain'): number =>
    counts[side] ?? facts.ballots.filter(({ option }) => option === side).length;
  if (hasBothSides(counts) || voters('yes') > 0 === voters('no') > 0) return vote;
  const [named, unnamed] = voters('yes') > 0 ? (['yes', 'no'] as const) : (['no', 'yes'] as const);
  const next = votes.find((other) => other.start >= vote.end && read(other, context).facts.ballots.length > 0);
  const end = Math.min(vote.end + restReach, next?.start ?? Infinity, itemAround(vote, context).end);
  const words = folded.slice(vote.start, end);
  const mentions = findPhrases(sides, words);
  const isOpposed = findPhrases(others, words).some((rest) => {
    const gap = (side: Span): string => words.slice(Math.min(side.end, rest.end), Math.max(side.start, rest.start));
    return mentions.some((side) => side.meaning === unnamed && /^[^.,;]{0,40}$/u.test(gap(side)));
  });
  if (!isOpposed) return vote;
  const { listed, tallied } = sizeOfBody(vote, votes, context);
  const lead = 2 * voters(named) + voters('abstain') - (tallied || listed || Infinity);
  const areParties = counts[named] === null && facts.ballots.some(({ heads }) => heads === 'unknown');
  if (voters(named) > (areParties ? minority.parties : tallied || listed || minority.people)) return vote;
  const counted = lead > 0 === (named === 'yes') ? 'pass' : 'fail';
  // The attendance may include staff, so the words about the proposal decide unless the count is clear.
  const isClear = !areParties && 3 * voters(named) <= (tallied || listed);
  const stated = isClear ? undefined : statedResult({ start: vote.start, end }, context);
  const result = stated ?? (lead === 0 ? null : counted);
  return result === vote.result ? vote : { ...vote, result, settled: { ...vote.settled, result } };
}

/** "The amendment was adopted." states it; an approved recommendation is the next matter. */
function statedResult(span: Span, context: VoteContext): Vote['result'] {
  const { segmented } = context.rules;
  const { results, proposals } = voteMatchers(segmented.lexicon);
  return statementsAround(span, context).flatMap(({ unit, vote }) => {
    if (!overlaps(unit, span) || vote.ballots.length > 0) return [];
    const outcome = hasPhrase(proposals, unit.folded) && outcomeIn(segmented, [unit])?.outcome;
    if (outcome === 'rejected' || outcome === 'adopted') return outcome === 'rejected' ? 'fail' : 'pass';
    return firstPhrase(results, unit.folded)?.meaning ?? [];
  })[0];
}

/** "Nays all": a wording that the parser does not know, and that mentions only those against, is no sign of a pass. */
export function oppositionIsNoPass(vote: Vote, context: VoteContext): Vote {
  if (vote.result !== 'pass' || context.isAdapted || read(vote, context).facts.held) return vote;
  const { lexicon } = context.rules.segmented;
  const words = wordsOf(vote, context);
  const sides = findPhrases(voteMatchers(lexicon).sides, words);
  const isNegated =
    /^no \p{L}/u.test(words) ||
    hasPhrase(resultMatchers(lexicon).negations, words) ||
    words.split(/\P{L}/u).some((word) => lexicon.language.general.none.includes(word));
  const isAgainst = sides.length > 0 && sides.every(({ meaning }) => meaning === 'no') && !isNegated;
  const rest = words.slice(sides[0]?.end).replace(/[ .:-]/gu, '');
  if (isAgainst && sides[0]?.start === 0 && lexicon.language.decisions.everybody.includes(rest))
    return { ...vote, result: 'fail' };
  return isAgainst && /^(?:\S{1,30} ){0,3}\S{1,30}$/u.test(words) ? { ...vote, result: null } : vote;
}

/** "Against: Ek, Holm." names a minority. Without words of defeat, it does not say that the motion was lost. */
export function opponentsAreNoDefeat(vote: Vote, context: VoteContext, votes: readonly Vote[]): Vote {
  const { facts, counts, result } = read(vote, context);
  if (result !== 'fail' || facts.result !== null || counts.yes !== null || !counts.no || facts.sided) return vote;
  if (vote.settled?.result || facts.ballots.length === 0 || facts.ballots.some(({ option }) => option === 'yes'))
    return vote;
  const { listed, tallied } = sizeOfBody(vote, votes, context);
  const item = itemAround(vote, context);
  const near = { start: Math.max(item.start, vote.start - restReach), end: Math.min(item.end, vote.end + restReach) };
  const isMinority = 2 * counts.no < (tallied || listed);
  const isOpen = vote.result
    ? isMinority && !hasGrounds('rejected', outside(near, [vote]), context.rules.segmented)
    : true;
  const isRefused = outcomeIn(context.rules.segmented, textOf(vote))?.outcome === 'rejected';
  return isOpen && !isRefused ? { ...vote, result: null, settled: { ...vote.settled, result: null } } : vote;
}

/** A defeat needs its own figures or words. "Carried 5 to 0" is none, whatever the title or the text above it rejects. */
export function defeatHasVerdict(vote: Vote, context: VoteContext): Vote {
  const { segmented } = context.rules;
  const { layout, folded, lexicon } = segmented;
  const { facts, result } = read(vote, context);
  const [yes, no] = [facts.counts.yes ?? 0, facts.counts.no ?? 0];
  const isLost = (vote.result ?? result) === 'fail';
  if (!isLost || vote.settled?.result || facts.majority === 'qualified' || (no > 0 && no >= yes)) return vote;
  if (hasPhrase(resultMatchers(lexicon).rulings, wordsOf(vote, context))) return vote;
  const { carried: results, verdicts } = voteMatchers(lexicon);
  const own = textOf(vote).flatMap((span) => outside(span, context.headings));
  const sentences = own.flatMap((span) => sentencesIn(layout.text, span, lexicon));
  const namesDefeat = (span: Span): boolean =>
    findPhrases(verdicts, sliceOf(folded, span)).some(({ meaning }) => meaning === 'fail');
  const empty = sentences.filter((each) => opensEmptyField(layout.text, each, lexicon));
  // The vote's own words may begin after the negation: "was not ~carried~".
  const isNegated = ({ start }: Span): boolean =>
    hasPhrase(
      resultMatchers(lexicon).negations,
      /\p{L}{1,20} $/u.exec(layout.text.slice(Math.max(0, start - 21), start))?.[0] ?? '',
    );
  const rejects = (span: Span): boolean =>
    isNegated(span) ||
    outcomeIn(segmented, [span])?.outcome === 'rejected' ||
    (namesDefeat(span) && !empty.includes(span));
  const last = sentences.findLastIndex((each) => hasPhrase(results, sliceOf(folded, each)));
  // A bare "DEFEATED" is a verdict, and what is carried after it is another motion.
  const isBare = (span: Span): boolean => rejects(span) && /^\p{L}{1,30}\.?$/u.test(sliceOf(folded, span));
  if (facts.result === 'fail' && sentences.some(isBare)) return vote;
  if (last >= 0 && !sentences.slice(last).some(rejects)) {
    const passages = sentences.filter((each) => !rejects(each));
    return { ...vote, ...(passages.length < sentences.length && { ...hull(passages), passages }), result: 'pass' };
  }
  const isGrounded = hasGrounds('rejected', outside(itemAround(vote, context), context.headings), segmented);
  const isWon = carried.has(outcomeIn(segmented, own)?.outcome) || (yes > 0 && no === 0) || facts.majority !== null;
  // "Rejected: 0" is the vote's only word of defeat.
  const isLabel = (span: Span): boolean =>
    namesDefeat(span) ||
    findPhrases(decisionMatchers(lexicon).outcomes, sliceOf(folded, span)).some(
      ({ meaning }) => meaning === 'rejected',
    );
  const isMisread = empty.some(isLabel) && !sentences.some(rejects);
  if (!isMisread && (isGrounded || facts.result === 'fail')) return vote;
  if (isWon) return { ...vote, result: 'pass' };
  return empty.length > 0 ? { ...vote, result: null, settled: { ...vote.settled, result: null } } : vote;
}

/**
 * A voter against needs an answer, and a vote that leaves room for it. A list or a roll call that contradicts the
 * figures is reported instead.
 *
 *   MAYOR EK: Opposed, nay.        Against: None. Ek was away.        Neither Ek nor Holm voted against.
 */
export function opponentsFitVote(vote: Vote, context: VoteContext): Vote {
  const { layout, folded, lexicon } = context.rules.segmented;
  const { facts, printed, result } = read(vote, context);
  if (!facts.ballots.some(({ option }) => option === 'no')) return vote;
  const { except, itemWords } = resultMatchers(lexicon);
  const { sides } = voteMatchers(lexicon);
  const isUnopposed =
    (vote.result ?? result) === 'pass' &&
    (printed.no ?? (facts.majority === 'unanimous' ? 0 : null)) === 0 &&
    !namesSupporters(facts) &&
    ![except, itemWords].some((each) => hasPhrase(each, wordsOf(vote, context)));
  const isCall = ({ end }: Span): boolean => {
    const [, speech = '', stop] = /^: ([^.;:?\n\t]{1,80})([.?\n])/u.exec(folded.slice(end, end + restReach + 3)) ?? [];
    const isNamed = /\s\p{Lu}\p{Ll}/u.test(layout.text.slice(end + 2, end + 2 + speech.length));
    return stop === '?' || (!isNamed && disjoint(findPhrases(sides, speech)).length > 1);
  };
  const isListed = ({ start }: Span): boolean =>
    /:[^.]{0,200}$/u.test(folded.slice(Math.max(vote.start, start - 200), start));
  const isDenied = (name: Span): boolean => {
    const line = withinLine(layout.text, name, restReach);
    const lead = folded.slice(line.start, name.start);
    const label = findPhrases(sides, lead).findLast(({ meaning }) => meaning === 'no');
    const [, value] = /^[^:]{0,20}:\s*([^.:]{1,30})[.:]\s*$/u.exec(label ? lead.slice(label.end) : '') ?? [];
    const isOther = value !== undefined && (wholeIn(nothing(lexicon), value) ?? wholeIn(sides, value)) !== null;
    return isOther || hasPhrase(neither(lexicon), lead.split('. ').at(-1) ?? '');
  };
  const ballots = facts.ballots.filter(
    ({ name, option }) => !isCall(name) && !(option === 'no' && (isDenied(name) || (isUnopposed && !isListed(name)))),
  );
  return ballots.length < facts.ballots.length ? { ...vote, ballots } : vote;
}

/** "For: 4. Against: 4. It was adopted on the chair's casting vote." */
export function castingVoteBreaksTie(vote: Vote, context: VoteContext, votes: readonly Vote[]): Vote {
  if (vote.result !== 'tied') return vote;
  const { segmented } = context.rules;
  const casting = statementsAround(vote, context).find(
    ({ unit }) =>
      unit.end > vote.start &&
      unit.start < vote.end + restReach &&
      firstPhrase(voteMatchers(segmented.lexicon).majorities, unit.folded)?.meaning === 'casting-vote',
  )?.unit;
  if (!casting || votes.some(({ start }) => start >= vote.end && start < casting.end)) return vote;
  const outcome = reportedOutcome(casting, segmented);
  if (outcome !== 'adopted' && outcome !== 'rejected') return vote;
  const passages = united([...textOf(vote), hull([casting])]);
  return { ...vote, ...hull(passages), passages, result: outcome === 'adopted' ? 'pass' : 'fail' };
}
