// Constraints on ballots: everybody who is named as voting has one, and no ordinary word has.

import type { NamedVote } from '#extractors/annotations/annotation.ts';
import { byStart, disjoint, hull, overlap, sharedLength, united } from '#extractors/annotations/spans.ts';
import { namesIn } from '#extractors/assemble/details/names.ts';
import { isParty } from '#extractors/assemble/details/parties.ts';
import { cuesIn, detailWords, hasCue } from '#extractors/assemble/details/words.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { lacksSubject } from '#extractors/parse/decisions/subjectless.ts';
import { listsIn } from '#extractors/parse/votes/labelled-lists.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { followsTitle } from '#extractors/parse/votes/names.ts';
import { countedAs, totalsOf } from '#extractors/parse/votes/options.ts';
import { proseVoters } from '#extractors/parse/votes/prose-voters.ts';
import { talliesBelow } from '#extractors/parse/votes/vote-text.ts';
import type { VoterList } from '#extractors/parse/votes/voters.ts';
import { mostlyAttend } from '#extractors/parse/votes/votes.ts';
import { firstPhrase } from '#extractors/text/phrases/matcher.ts';
import { outside, type Span, sliceOf } from '#extractors/text/span.ts';
import { isCounted, read, scopeOf, statementsAround, textOf, type Vote, type VoteContext, wordsOf } from './context.ts';
import { isQuoted, parsedConfidence } from './extent.ts';

/** Characters between two parts of one vote. */
const maxGap = 120;
/** Characters from a vote to a list of voters that has as many names as the vote counts. */
const countedReach = 400;
/** Characters of a resolution between the words "by a majority" and its list of voters. */
const resolutionReach = 2500;

/** The lists of one vote. */
interface Roll extends Span {
  readonly lists: readonly VoterList[];
}

/** With those of the tallies below it, which the record's vote will include. */
function ballotsOf(vote: Vote, context: VoteContext): readonly NamedVote[] {
  if (vote.ballots) return vote.ballots;
  const { facts } = read(vote, context);
  return [...facts.ballots, ...talliesBelow(facts, hull(textOf(vote)), statementsAround(vote, context)).ballots];
}

/** "Nays:⏎Resolution declared adopted.", "Ordinance No. 12": a word of the language that names no attendee. */
export function wordIsNoVoter(vote: Vote, context: VoteContext): Vote {
  const scope = scopeOf(context);
  const { layout, folded, lexicon } = scope.segmented;
  const named = ballotsOf(vote, context);
  const isOfParty = ({ name, party }: NamedVote): boolean =>
    party !== null || isParty(sliceOf(layout.text, name), scope);
  const attends = ({ name }: NamedVote): boolean => scope.context.personId(sliceOf(layout.text, name)) !== null;
  // "No: Ek and Holm⏎Meeting Minutes": where attendees are listed with commas, a line of others is a page header or heading.
  const isBelowList = (at: number): boolean => {
    const last = named.findLastIndex(attends);
    const [above, first] = [named[last], named[last + 1]];
    if (at <= last || !above || above.option !== first?.option || layout.text[above.name.end] !== '\n') return false;
    const isInline = named
      .slice(0, last)
      .some(({ name }, i) => areListed(name, named[i + 1]?.name ?? name, layout.text));
    const count = read(vote, context).printed[countedAs(above.option) ?? 'absent'];
    const isComplete = (count ?? 0) <= named.slice(0, last + 1).filter(({ option }) => option === above.option).length;
    return isInline && isComplete && named[at]?.option === above.option && named.slice(0, last).every(attends);
  };
  const isVoter = (ballot: NamedVote, i: number): boolean => {
    const { name, heads } = ballot;
    const printed = sliceOf(layout.text, name);
    if (isOfParty(ballot) || attends(ballot)) return true;
    if (hasCue(detailWords(lexicon).motions, folded, name) || isBelowList(i)) return false;
    if (/^ no\.? ?#? ?\d/iu.test(layout.text.slice(name.end, name.end + 8))) return false;
    // The name of a party is often made of common words.
    if (heads !== 'one' || named.some(isOfParty)) return true;
    // A surname may be one too, which shows by its title or by the names around it.
    const isInList = [named[i - 1], named[i + 1]].some((other) => other && areListed(name, other.name, layout.text));
    return (
      (isInList && !printed.includes(' ')) ||
      followsTitle(layout.text, name, lexicon) ||
      namesIn(name, [], scope).length > 0
    );
  };
  const ballots = named.filter(isVoter);
  return ballots.length < named.length ? { ...vote, ballots } : vote;
}

/** A comma or "and" stands between them. */
function areListed(one: Span, other: Span, text: string): boolean {
  return /^(?:, |,? \p{Ll}{1,3} )$/u.test(text.slice(Math.min(one.end, other.end), Math.max(one.start, other.start)));
}

/** "Carried.⏎Recorded vote: FOR Holm, Ek AGAINST Lund" is one vote with three ballots, however much of it is marked. */
export function namedVotersAreBallots(votes: readonly Vote[], context: VoteContext): Vote[] {
  const { headings } = context;
  const { layout, appendedFrom } = context.rules.segmented;
  const limit = appendedFrom ?? layout.bodyEnd;
  const items = headings.map(({ from }, i) => ({ start: from, end: Math.min(headings[i + 1]?.from ?? limit, limit) }));
  const isIn = (item: Span, { start }: Span): boolean => item.start <= start && start < item.end;
  return [
    ...votes.filter((vote) => !items.some((item) => isIn(item, vote))),
    ...items.flatMap((item) =>
      rollsIn(item, context).reduce(
        (own, roll) => withRoll(own, roll, context).toSorted((a, b) => a.start - b.start),
        votes.filter((vote) => isIn(item, vote)),
      ),
    ),
  ];
}

/** The lists of attendees who voted one way, including those that are too short to be a tally by themselves. */
function sidesIn(item: Span, context: VoteContext): VoterList[] {
  const scope = scopeOf(context);
  const { layout, folded, lexicon } = scope.segmented;
  const { text } = layout;
  const labelled = listsIn(text, folded, item, lexicon, layout).flatMap(({ span, ballots }): VoterList[] => {
    // "Present" is an option too, but far more often the label of the attendance.
    const isAttendance = totalsOf(lexicon).meaning(sliceOf(folded, span).split(/\P{L}/u, 1)[0] ?? '');
    return ballots[0] && !isAttendance ? [{ ...span, option: ballots[0].option, ballots, form: 'label' }] : [];
  });
  const prose = statementsAround({ ...item, start: item.end - 1 }, context).flatMap(({ unit, vote: { counts } }) =>
    proseVoters({ ...unit, text, folded, lexicon, counts, limit: item.end }).filter(
      ({ form }) => form !== 'verb' || !hasCue(decisionMatchers(lexicon).otherTimes, folded, unit),
    ),
  );
  const isSide = ({ option, ballots, form }: VoterList): boolean =>
    (countedAs(option) ?? 'absent') !== 'absent' &&
    !ballots.some(({ name, heads }) => heads === 'unknown' || isParty(sliceOf(text, name), scope)) &&
    (mostlyAttend(ballots, scope) ||
      (form === 'label' && option !== 'yes' && ballots.some(({ name }) => followsTitle(text, name, lexicon))));
  return disjoint([...labelled, ...prose].filter(isSide)).sort(byStart);
}

function rollsIn(item: Span, context: VoteContext): Roll[] {
  const rolls: Roll[] = [];
  for (const list of item.start < item.end ? sidesIn(item, context) : []) {
    const last = rolls.at(-1);
    const continues = last?.lists.every(({ option }) => option !== list.option) && adjoin(last, list, context);
    if (last && continues) rolls.splice(-1, 1, { ...hull([last, list]), lists: [...last.lists, list] });
    else rolls.push({ ...hull([list]), lists: [list] });
  }
  return rolls;
}

/** Only words of voting stand between them. */
function adjoin(first: Span, second: Span, { rules: { segmented } }: VoteContext): boolean {
  const { folded, lexicon } = segmented;
  const gap = { start: first.end, end: second.start };
  if (gap.end - gap.start > maxGap) return false;
  const { headings, tallyLeads } = voteMatchers(lexicon);
  const cuts = united([headings, tallyLeads].flatMap((matcher) => cuesIn(matcher, folded, gap)));
  return (
    gap.end <= gap.start || outside(gap, cuts, folded).every((each) => lacksSubject(sliceOf(folded, each), lexicon))
  );
}

/** Given the votes of an item, adds the roll to its own, or else as a new one. */
function withRoll(votes: readonly Vote[], roll: Roll, context: VoteContext): readonly Vote[] {
  const within = votes.filter((vote) => sharedLength(textOf(vote), [roll]) > 0);
  const whole = hull([roll, ...within.flatMap(textOf)]);
  const free = votes.filter((vote) => !within.includes(vote) && fits(roll, vote, context));
  const previous = votes.findLast((vote) => !within.includes(vote) && vote.start < whole.start);
  const next = votes.find((vote) => !within.includes(vote) && vote.start >= whole.end);
  const isNear = (vote: Vote): boolean =>
    vote === previous
      ? adjoin(hull(textOf(vote)), whole, context) || announces(vote, roll, context)
      : vote === next && roll.lists.every(({ form }) => form !== 'verb') && adjoin(whole, hull(textOf(vote)), context);
  // A roll that states no result takes that of the vote beside it.
  const statesResult = (vote: Vote): boolean => read(vote, context).facts.result !== null;
  const beside = within.some(statesResult) ? [] : free.filter(isNear).slice(0, 1);
  const parts = [...beside, ...within];
  if (
    within.filter(statesResult).length > 1 ||
    within.filter((vote) => isCounted(read(vote, context).facts)).length > 1
  )
    return votes;
  if (parts.some((part) => isRemark(roll, part, context))) return votes;
  const vote = parts.length > 0 ? joined(parts, roll, context) : newVote(roll, context);
  return vote ? [...votes.filter((each) => !parts.includes(each)), vote] : votes;
}

/** "Ek was opposed because of the cost. The motion was lost, 3 to 4." reports the debate, and lists no side of the vote. */
function isRemark({ lists, end }: Roll, vote: Vote, context: VoteContext): boolean {
  const { printed } = read(vote, context);
  const isTooFew = ({ option, ballots }: VoterList): boolean =>
    ballots.length < (printed[countedAs(option) ?? 'absent'] ?? 0);
  return end < hull(textOf(vote)).end && lists.every((list) => list.form === 'verb' && isTooFew(list));
}

/** The vote names nobody on the roll's sides, and its counts leave room for them. */
function fits({ lists }: Roll, vote: Vote, context: VoteContext): boolean {
  const { facts, printed } = read(vote, context);
  return lists.every(({ option, ballots }) => {
    const count = printed[countedAs(option) ?? 'absent'] ?? Infinity;
    const isUnopposed = option === 'no' && facts.majority === 'unanimous';
    return ballots.length <= count && !isUnopposed && !facts.ballots.some((ballot) => ballot.option === option);
  });
}

/** "Carried 5-2. … Ek and Holm voted against.", "The council resolves by a majority: … Against: Ek" */
function announces(vote: Vote, roll: Roll, context: VoteContext): boolean {
  const { printed, facts } = read(vote, context);
  const between = { start: vote.end, end: roll.start };
  if (
    statementsAround(vote, context).some(
      ({ kind, unit }) => kind === 'motion' && between.start <= unit.start && unit.end <= between.end,
    )
  )
    return false;
  if (roll.lists.every(({ option, ballots }) => printed[countedAs(option) ?? 'absent'] === ballots.length))
    return between.end - between.start <= countedReach;
  if (printed.yes !== null || roll.lists.some(({ form }) => form === 'verb')) return false;
  // A remark may stand between the sides of one vote.
  if (facts.ballots.length > 0)
    return facts.result === null && roll.lists[0]?.form === 'label' && between.end - between.start <= maxGap;
  const { majorities } = voteMatchers(context.rules.segmented.lexicon);
  const majority = firstPhrase(majorities, wordsOf(vote, context))?.meaning;
  // A unanimous vote may have abstentions.
  const isOpen =
    majority === 'majority' ||
    (majority === 'unanimous' && roll.lists.every(({ option }) => countedAs(option) === 'abstain'));
  const opensResolution = /^[^.\n]{0,80}:/u.test(
    context.rules.segmented.layout.text.slice(vote.end - 1, vote.end + 80),
  );
  return isOpen && between.end - between.start <= (opensResolution ? resolutionReach : countedReach);
}

/** Makes one vote of its parts, and adds the sides of the roll on which they name nobody. */
function joined(parts: readonly Vote[], roll: Roll, context: VoteContext): Vote | undefined {
  const [first] = parts;
  if (!first) return undefined;
  const all = parts.flatMap((part) => ballotsOf(part, context));
  const parsed = all.filter(({ name }, i) => all.findIndex((other) => overlap(other.name, name) > 0) === i);
  const { personId } = scopeOf(context).context;
  const personOf = ({ name }: NamedVote): string => {
    const printed = sliceOf(context.rules.segmented.layout.text, name);
    return personId(printed) ?? printed;
  };
  const { printed, facts } = read(first, context);
  const isNew = ({ option, ballots, form, ...span }: VoterList): boolean => {
    const others = parsed.filter(({ name }) => overlap(name, span) === 0);
    return (
      ballots.length <= (printed[countedAs(option) ?? 'absent'] ?? Infinity) &&
      !(form === 'verb' && option === 'no' && facts.majority === 'unanimous') &&
      !others.some((other) => other.option === option || ballots.map(personOf).includes(personOf(other)))
    );
  };
  const added = roll.lists
    .filter(isNew)
    .flatMap((list) => list.ballots.filter(({ name }) => !parsed.some((other) => overlap(other.name, name) > 0)));
  if (added.length === 0 && parts.length === 1) return first;
  const ballots = [...parsed, ...added].sort((a, b) => byStart(a.name, b.name));
  const passages = united([...parts.flatMap(textOf), hull([roll])]);
  const main = parts.find((part) => read(part, context).facts.result !== null) ?? first;
  const confidence = Math.max(...parts.map((part) => part.confidence));
  const named = Object.assign({}, ...parts.map((part) => part.parts));
  return { ...main, ...hull(passages), passages, ballots, confidence, parts: named };
}

/** Without a vote beside it, a roll is one only if a label names attendees who were against. */
function newVote(roll: Roll, context: VoteContext): Vote | undefined {
  const against = roll.lists.find(({ option, form }) => option === 'no' && form !== 'verb');
  if (!against || !mostlyAttend(against.ballots, scopeOf(context)) || isQuoted(roll, context)) return undefined;
  const span = hull([roll]);
  const ballots = roll.lists.flatMap((list) => list.ballots);
  return { ...span, source: 'tagger', confidence: parsedConfidence, role: 'vote', passages: [span], ballots };
}
