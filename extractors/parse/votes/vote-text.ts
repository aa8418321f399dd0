// Parses a vote from its passages and the motion before them.
//
//   Ek moved to sell the boat. Holm seconded. Motion carried 5-0.
//   ~~                         ~~~~           ^^^^^^^^^^^^^^^^^^^

import { countedOptions, passagesOf, ruleOf, type VoteAnnotation } from '#extractors/annotations/annotation.ts';
import { hull, itemIndexAt, lastHeadingAt, overlap, sharedLength } from '#extractors/annotations/spans.ts';
import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import { sliceOf } from '#extractors/text/span.ts';
import type { Vote } from '#schemas/record.ts';
import type { Scope } from '../context.ts';
import { resultMatchers, rulingIn } from '../decisions/rulings.ts';
import type { Statement } from '../statements/statements.ts';
import { statementsIn } from '../statements/text-statements.ts';
import { hasBothSides, numberOf, type VoteCounts } from './counts.ts';
import { withProposer } from './proposers.ts';
import { joinedFacts, namesSupporters, noVote, type VoteFacts, voteFactsIn } from './vote-facts.ts';
import { countVote, voteOf } from './votes.ts';

/** Sentences before a vote without a motion in which its movers are looked for. */
const moverReach = 4;

/** What an annotation does not locate is read from its text. */
export function voteAt(annotation: VoteAnnotation, scope: Scope): Vote {
  const { segmented } = scope;
  const item = segmented.items[itemIndexAt(segmented, annotation.start)];
  // What an annotation has inherited from an earlier item could be closed text.
  const earlier = {
    start: 0,
    end: Math.min(annotation.start, segmented.items[lastHeadingAt(segmented, annotation.start)]?.heading.start ?? 0),
  };
  const isInherited = (span: Span): boolean =>
    overlap(span, earlier) > 0 && sharedLength([span], passagesOf(annotation)) > 0;
  const parts = Object.fromEntries(Object.entries(annotation.parts ?? {}).filter(([, span]) => !isInherited(span)));
  const passages = passagesOf(annotation)
    .map(({ start, end }) => ({ start: Math.max(start, earlier.end), end }))
    .filter(({ start, end }) => start < end);
  const located = sharedLength(annotation.motion ?? [], [earlier]) === 0 ? annotation.motion : undefined;
  const { found, motion } =
    (located && (parts.mover || annotation.source === 'rules')) || !item
      ? { found: { ...factsIn(passages, scope), spans: passages }, motion: [] }
      : withSurroundings(passages, item, scope, annotation.ballots);
  const counts = withMarkedCounts(found.counts, parts, segmented);
  const { result = null } = annotation;
  // "Motion carried 2-5" failed, and its words show the contradiction.
  const isPrinted = result === null || result === found.result || result === countVote(found, null, scope).result;
  const facts: VoteFacts = {
    ...found,
    counts,
    ballots: annotation.ballots ?? found.ballots,
    sided: found.sided && !parts.yes,
    mover: parts.mover ?? found.mover,
    seconder: parts.seconder ?? found.seconder,
    result: result ?? found.result,
    resultSpan: isPrinted ? found.resultSpan : null,
    spans: [...found.spans, ...Object.values(parts)],
  };
  const frame = {
    motion: located?.length ? located : motion,
    result,
    rule: ruleOf(annotation),
    confidence: annotation.confidence,
  };
  return { ...voteOf(withRequiredMajority(facts, segmented), frame, scope), ...annotation.settled };
}

export function withMarkedCounts(parsed: VoteCounts, parts: VoteAnnotation['parts'], segmented: Segmented): VoteCounts {
  const counts = { ...parsed };
  for (const option of countedOptions) if (parts?.[option]) counts[option] = countAt(segmented, parts[option]);
  return counts;
}

/** "4 to 3, short of the two-thirds needed" fails with more votes for than against, and a casting vote breaks a tie. */
function withRequiredMajority(facts: VoteFacts, { folded, lexicon }: Segmented): VoteFacts {
  const text = facts.spans.map((span) => sliceOf(folded, span)).join(' ');
  const ruling = rulingIn(text, lexicon)?.meaning;
  if (ruling === 'casting-for' || ruling === 'casting-against') return { ...facts, majority: 'casting-vote' };
  const hasFailed = facts.result === 'fail' && (facts.counts.yes ?? 0) > (facts.counts.no ?? 0);
  const isShort = hasFailed && (ruling === 'short' || hasPhrase(resultMatchers(lexicon).thresholds, text));
  return isShort ? { ...facts, majority: 'qualified', sided: false } : facts;
}

/** For a vote of which only the result is located: adds the motion before it, and the movers and tallies after it. */
function withSurroundings(
  passages: readonly Span[],
  item: ItemSegment,
  scope: Scope,
  ballots: VoteAnnotation['ballots'],
): { found: VoteFacts; motion: Span[] } {
  const { segmented, context } = scope;
  const span = hull(passages);
  const all = statementsIn(item.body, segmented, context);
  const inside = statementsAt(passages, scope);
  const lead = inside.some(({ kind, vote }) => kind === 'motion' && vote.mover) ? [] : motionBefore(span, all);
  const touched = all.filter(({ unit }) => overlap(unit, span) > 0);
  const after = statementsBelow(span, all);
  const own = factsIn(passages, scope);
  const below = talliesBelow(own, span, all);
  // Where the ballots are settled, a tally without figures or any of their names is that of the next vote.
  const names = ballots?.map(({ name }) => name);
  const isOwn =
    !names?.length ||
    Object.values(below.counts).some((count) => count !== null) ||
    sharedLength(below.spans, names) > 0;
  const tallies = isOwn ? below : noVote;
  const stated = joinedFacts(own, tallies);
  const { mover, seconder } = joined([...inside, ...lead, ...touched, ...after]);
  const near = joined(touched);
  const found = {
    ...stated,
    mover,
    seconder,
    majority: stated.majority ?? near.majority,
    method: stated.method ?? near.method,
    spans: [...passages, ...tallies.spans],
  };
  return { found: withProposer(found, item, segmented), motion: motionIn([...inside, ...lead], segmented) };
}

function statementsBelow(vote: Span, statements: readonly Statement[]): Statement[] {
  const later = statements.filter(({ unit }) => unit.start >= vote.end);
  const end = later.findIndex(({ kind }) => kind !== 'tally' && kind !== 'seconding');
  return end < 0 ? later : later.slice(0, end);
}

/** What the tallies directly below a vote add to its `own` facts, given the statements of its item. */
export function talliesBelow(own: VoteFacts, vote: Span, statements: readonly Statement[]): VoteFacts {
  const tallies = statementsBelow(vote, statements).filter(({ kind }) => kind === 'tally');
  // Another list or count of those in favour opens the next vote.
  const lists = tallies.filter((each) => namesSupporters(each.vote));
  const next = lists[namesSupporters(own) ? 0 : 1];
  const below = joined(next ? tallies.slice(0, tallies.indexOf(next)) : tallies);
  const isNext = hasBothSides(own.counts) && !own.sided && (below.counts.yes ?? own.counts.yes) !== own.counts.yes;
  return isNext && own.ballots.length > 0 ? noVote : below;
}

/** What the passages of a vote say, with the counts in columns beside the text. */
export function factsIn(passages: readonly Span[], scope: Scope): VoteFacts {
  const { layout, folded, lexicon } = scope.segmented;
  const statements = statementsAt(passages, scope);
  // Within a vote, a sentence that would be discussion elsewhere may give a count: "There were 16 votes in favour."
  const silent = statements.filter(({ kind, vote }) => !vote.held && (kind === 'other' || kind === 'soft'));
  const facts = silent
    .map(({ unit }) =>
      voteFactsIn(layout.text, folded, unit, lexicon, {
        movers: false,
        verdicts: 'none',
        tallies: [],
        keys: unit.keys,
      }),
    )
    .reduce(
      (all, { counts, sided, ballots }) => joinedFacts(all, { ...noVote, counts, sided, ballots }),
      joined(statements),
    );
  // Several rows in one vote are those of its parties, which the table has added up.
  const [beside, more] =
    scope.context.voteColumns?.votes.filter(({ spans }) => sharedLength(spans, passages) > 0) ?? [];
  return beside && !(more && hasBothSides(facts.counts)) ? { ...facts, counts: beside.counts } : facts;
}

function statementsAt(passages: readonly Span[], { segmented, context }: Scope): Statement[] {
  return passages.flatMap((span) => statementsIn(span, segmented, context));
}

/** The first motion, with the next sentence if it ends in a colon. */
function motionIn(statements: readonly Statement[], { layout }: Segmented): Span[] {
  const at = statements.findIndex(({ kind }) => kind === 'motion');
  const units = at < 0 ? [] : statements.slice(at, at + 2).map(({ unit }) => unit);
  if (units[0] && layout.text[units[0].end - 1] === ':') return units;
  return namesOnlyMovers(units.slice(0, 1), statements[at]?.vote ?? noVote) ? [] : units.slice(0, 1);
}

/** Characters that join a mover to a seconder: ", and ". */
const maxJoinLength = 7;

/** "Moved by: Councillor Ek⏎Seconded by: Councillor Holm" says nothing of the motion. */
export function namesOnlyMovers(spans: readonly Span[], { moverSpans }: VoteFacts): boolean {
  const length = sharedLength(spans, spans);
  return moverSpans.length > 0 && length - sharedLength(spans, moverSpans) <= maxJoinLength;
}

function joined(statements: readonly Statement[]): VoteFacts {
  return statements.reduce((all, { vote }) => joinedFacts(all, vote), noVote);
}

/** The sentences from the last motion up to the vote, unless another vote lies between. */
function motionBefore(span: Span, statements: readonly Statement[]): Statement[] {
  const all = statements.filter(({ unit }) => unit.start < span.start);
  // A tally directly above a result belongs to it.
  const before = all.slice(0, all.findLastIndex(({ kind }) => kind !== 'tally') + 1);
  const open = before.slice(before.findLastIndex(({ unit, vote }) => vote.held && overlap(unit, span) === 0) + 1);
  const motion = open.findLastIndex(({ kind }) => kind === 'motion');
  return open.slice(motion < 0 ? -moverReach : motion);
}

/** A number of votes in digits or words. */
export function countAt({ folded, lexicon }: Segmented, { start, end }: Span): number | null {
  return numberOf(folded.slice(start, end), lexicon)?.value ?? null;
}
