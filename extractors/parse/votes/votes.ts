// Builds the vote of the record, with its result and whether counts and names agree.

import type { NamedVote } from '#extractors/annotations/annotation.ts';
import { united } from '#extractors/annotations/spans.ts';
import { evidenceOf } from '#extractors/layout/evidence.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { hasPhrase, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Ballot, Vote } from '#schemas/record.ts';
import { attendeeKey, type FactContext, type Scope } from '../context.ts';
import { decisionMatchers } from '../decisions/matchers.ts';
import { noCounts, numberOf, type VoteCounts } from './counts.ts';
import { voteMatchers } from './matchers.ts';
import { followsTitle, isTitle } from './names.ts';
import { countedAs } from './options.ts';
import { withSeparatedNames } from './run-on-names.ts';
import { withThirdFigure } from './third-figure.ts';
import type { VoteFacts } from './vote-facts.ts';

interface VoteFrame {
  /** The spans of the motion voted on. */
  readonly motion: readonly Span[];
  /** Parsed if null. */
  readonly result: Vote['result'];
  readonly rule: string;
  readonly confidence: number;
}

/** Given what was found, returns the vote. Numbers that are not printed follow from listed names, else stay null. */
export function voteOf(found: VoteFacts, frame: VoteFrame, scope: Scope): Vote {
  const { segmented, context } = scope;
  const { text } = segmented.layout;
  const { facts, printed, countable, counts, result: parsed } = countVote(found, frame.result, scope);
  const result = frame.result ?? parsed;
  return {
    id: '',
    motion: frame.motion.map((span) => sliceOf(text, span)).join(' ') || null,
    mover: facts.mover ? sliceOf(text, facts.mover) : null,
    seconder: facts.seconder ? sliceOf(text, facts.seconder) : null,
    method: facts.method ?? (facts.ballots.length > 1 ? 'roll-call' : null),
    counts,
    majority: facts.majority,
    result,
    resultVerbatim: facts.resultSpan ? sliceOf(text, facts.resultSpan) : null,
    ballots: facts.ballots.map((ballot) => ballotOf(segmented, ballot, context)),
    appliesTo: [],
    reconciliation: reconciled(printed, countable, facts.majority === 'qualified' ? null : result),
    confidence: frame.confidence,
    evidence: votePassages(facts).flatMap((span) => evidenceOf(segmented.layout, span, frame.rule)),
  };
}

/** The sentences of a vote, and the names of its movers. */
export function votePassages({ spans, mover, seconder }: VoteFacts): Span[] {
  return united([...spans, ...[mover, seconder].filter((span) => span !== null)]);
}

export interface CountedVote {
  readonly facts: VoteFacts;
  /** The counts that are printed as numbers, and the ballots from which the others follow. */
  readonly printed: VoteCounts;
  readonly countable: readonly NamedVote[];
  readonly counts: VoteCounts;
  readonly result: Vote['result'];
}

/** `stated` is what the decision's own words say of the result. */
export function countVote(found: VoteFacts, stated: Vote['result'], { segmented, context }: Scope): CountedVote {
  const { text } = segmented.layout;
  const named = withSeparatedNames(withInvertedNames(found.ballots, text, context), { segmented, context });
  const ballots = confirmed(withoutLatecomers(named, found), { segmented, context });
  const facts = withoutNumbers({ ...found, counts: withThirdFigure(found, segmented), ballots }, segmented, context);
  const fallen = (facts.result ?? stated) === 'fail';
  const printed = (facts.sided || opensWithOpponents(facts)) && fallen ? againstMatter(facts.counts) : facts.counts;
  const countable = facts.ballots.every((ballot) => isOneHead(ballot, text, context)) ? facts.ballots : [];
  const counts = countsFrom(printed, countable);
  const reported = isOutvoted(counts, stated) || turnedDown(segmented, facts, stated) ? 'fail' : facts.result;
  const result = reported ?? (outweighs(counts, facts) ? null : stated) ?? resultFrom(counts, facts);
  return { facts, printed, countable, counts, result };
}

/** "In favour: 3. Against: 8.": the motion failed whatever the wording, unless the outcome says that it was carried. */
function isOutvoted({ yes, no }: VoteCounts, stated: Vote['result']): boolean {
  return stated !== 'pass' && yes !== null && no !== null && yes < no;
}

/** "Der Antrag wurde mit großer Mehrheit abgelehnt": against the proposal; "The permit is refused unanimously." was carried. */
function turnedDown({ folded, lexicon }: Segmented, facts: VoteFacts, stated: Vote['result']): boolean {
  if (stated !== 'fail' || facts.majority === null || facts.result !== 'pass' || facts.counts.yes !== facts.counts.no)
    return false;
  return facts.spans.some(({ start, end }) => hasPhrase(voteMatchers(lexicon).proposals, folded.slice(start, end)));
}

/** "Failed 4-2, with Ek and Holm in favour": the names show that the first figure counts those against. */
function opensWithOpponents({ counts: { yes, no }, ballots }: VoteFacts): boolean {
  const named = (side: NamedVote['option']): number => ballots.filter(({ option }) => option === side).length;
  const [supporters, opponents] = [named('yes'), named('no')];
  return supporters + opponents > 0 && (supporters || no) === no && (opponents || yes) === yes;
}

/** "Rejected with 38 votes against 12": the 38 voted against the matter. */
function againstMatter({ yes, no, ...others }: VoteCounts): VoteCounts {
  return yes === null || no === null
    ? { yes, no, ...others }
    : { yes: Math.min(yes, no), no: Math.max(yes, no), ...others };
}

/** "Holm, Per", "Holm, P": two entries are one voter if together they name an attendee, and neither names another. */
function withInvertedNames(ballots: readonly NamedVote[], text: string, context: FactContext): NamedVote[] {
  const out: NamedVote[] = [];
  for (const ballot of ballots) {
    const last = out.at(-1);
    const name = { start: last?.name.start ?? ballot.name.start, end: ballot.name.end };
    const words = /^([^\s,]{2,40}), ([^\s,]{1,40})$/u.exec(text.slice(name.start, name.end));
    const person = words && !ballot.isWhole && attendeeKey(context, words[0]);
    if (last && person && words.slice(1).every((word) => (attendeeKey(context, word) ?? person) === person))
      out[out.length - 1] = { ...last, name };
    else out.push(ballot);
  }
  return out;
}

/** "… Failed 2-4. The mayor voted yes for the record.": nobody is added to sides that the figures show to be complete. */
function withoutLatecomers(ballots: readonly NamedVote[], { counts, resultSpan }: VoteFacts): readonly NamedVote[] {
  const isLate = ({ name, option }: NamedVote): boolean =>
    (option === 'yes' || option === 'no') && name.start > (resultSpan?.end ?? Infinity);
  const kept = ballots.filter((ballot) => !isLate(ballot));
  const named = ['yes', 'no'].map((side) => kept.filter(({ option }) => option === side).length);
  const isComplete = [named.join(), named.toReversed().join()].includes(`${counts.yes},${counts.no}`);
  return isComplete ? kept : ballots;
}

/** "AYES: ALL" names nobody, and a doubtful name stands only if at least half of its side attend. */
function confirmed(ballots: readonly NamedVote[], scope: Scope): NamedVote[] {
  const { folded, lexicon } = scope.segmented;
  const sides = Map.groupBy(ballots, ({ option }) => option);
  return ballots
    .filter(({ name }) => !wholeIn(decisionMatchers(lexicon).everybody, sliceOf(folded, name)))
    .filter((ballot) => !sides.get(ballot.option)?.some((other) => isRecalled(other, ballot, scope.segmented)))
    .filter(({ isDoubtful, option }) => !isDoubtful || mostlyAttend(sides.get(option) ?? [], scope));
}

/** A remark names a voter again. Within one list, equal names are namesakes. */
function isRecalled(
  { name: first }: NamedVote,
  { name }: NamedVote,
  { layout: { text }, lexicon }: Segmented,
): boolean {
  if (first.end > name.start || sliceOf(text, first) !== sliceOf(text, name)) return false;
  const clauses = text.slice(first.end, name.start).match(/(?<= )\p{Ll}{4,20}(?= \p{Ll})/gu) ?? [];
  return clauses.some((word) => !isTitle(word, lexicon));
}

export function mostlyAttend(ballots: readonly NamedVote[], { segmented, context }: Scope): boolean {
  const known = ballots.filter(({ name }) => attendeeKey(context, sliceOf(segmented.layout.text, name)) !== null);
  return 2 * known.length >= ballots.length;
}

/** "Two opposed" counts voters. "Mr Six opposed" names one, and so does the name of an attendee. */
function withoutNumbers(facts: VoteFacts, { layout, folded, lexicon }: Segmented, context: FactContext): VoteFacts {
  const counts = { ...facts.counts };
  const ballots = facts.ballots.filter(({ name, option }) => {
    const number = numberOf(folded.slice(name.start, name.end), lexicon);
    if (number?.start !== 0 || attendeeKey(context, sliceOf(layout.text, name)) !== null) return true;
    const before = layout.text.slice(Math.max(0, name.start - maxTitleLength), name.start);
    if (/\p{Lu}\p{L}{1,20}\.? $/u.test(before) && followsTitle(layout.text, name, lexicon)) return true;
    const key = countedAs(option);
    if (key) counts[key] ??= number.value;
    return false;
  });
  return { ...facts, counts, ballots };
}

/** In characters: "Councilwoman ". */
const maxTitleLength = 24;

/** Only a named voter gets a ballot, even in a unanimous vote, because attendance does not show who could vote. */
function ballotOf(segmented: Segmented, vote: NamedVote, context: FactContext): Ballot {
  const name = sliceOf(segmented.layout.text, vote.name).replaceAll('\n', ' ');
  const evidence = evidenceOf(segmented.layout, vote.name, 'ballot');
  const named = context.personId(name);
  // "Holm (P.)", "Holm (Per)": the bracket distinguishes namesakes. A bare letter is a party.
  const isGivenName = /^\p{Lu}(?:\.|\p{Ll}{1,20})(?:[ -]?\p{Lu}(?:\.|\p{Ll}{1,20}))?$/u.test(vote.party ?? '');
  const namesake = named === null && isGivenName ? context.personId(`${vote.party} ${name}`) : null;
  const person = named ?? namesake;
  const party = namesake !== null || (person !== null && vote.party === name) ? null : vote.party;
  return { name, person, party, option: vote.option, basis: 'explicit', evidence };
}

/** Listed people are counted; a party's name gives no count. */
function isOneHead({ heads, name }: NamedVote, text: string, context: FactContext): boolean {
  return heads === 'one' || (heads === 'one-if-known' && attendeeKey(context, sliceOf(text, name)) !== null);
}

function countsFrom(printed: VoteCounts, ballots: readonly NamedVote[]): VoteCounts {
  const listed = (option: NamedVote['option']) =>
    ballots.filter((ballot) => countedAs(ballot.option) === option).length || null;
  return {
    ...noCounts,
    yes: printed.yes ?? listed('yes'),
    no: printed.no ?? listed('no'),
    abstain: printed.abstain ?? listed('abstain'),
    absent: printed.absent ?? listed('absent'),
  };
}

/** "The permit is refused. 4 : 2": the numbers say that this decision was carried, whatever it refuses. */
function outweighs({ yes, no }: VoteCounts, { sided, majority }: VoteFacts): boolean {
  return yes !== null && no !== null && !sided && majority !== 'qualified';
}

/** Where no result is printed: what the numbers or a unanimous vote say. */
function resultFrom(counts: VoteCounts, facts: VoteFacts): Vote['result'] {
  const [yes, no] = [counts.yes ?? 0, counts.no ?? 0];
  if (facts.majority !== null && (yes === 0 || yes !== no)) return 'pass';
  if (yes > no) return 'pass';
  if (no > yes) return 'fail';
  return yes > 0 ? 'tied' : null;
}

export function reconciled(
  counts: VoteCounts,
  ballots: readonly Pick<NamedVote, 'option'>[],
  result: Vote['result'],
): Vote['reconciliation'] {
  const against = (['yes', 'no', 'abstain'] as const).flatMap((option) => {
    const named = ballots.filter((ballot) => countedAs(ballot.option) === option).length;
    const printed = counts[option];
    return printed !== null && named > 0 && named !== printed ? [`${printed} ${option} printed, ${named} named`] : [];
  });
  if (counts.yes !== null && counts.no !== null && result === 'pass' && counts.yes < counts.no)
    against.push('carried with fewer votes for than against');
  if (counts.yes !== null && counts.no !== null && result === 'fail' && counts.yes > counts.no)
    against.push('lost with more votes for than against');
  if (against.length) return { status: 'mismatch', notes: against.join('; ') };
  const complete = counts.yes !== null && (ballots.length > 0 || counts.no !== null);
  return { status: complete ? 'consistent' : 'incomplete', notes: null };
}
