// Builds votes from annotations. What the rules read at the same place completes what the span itself says.
import type { FactValues } from '../../schemas/correction.ts';
import type { Evidence } from '../../schemas/evidence.ts';
import type { Ballot, Vote } from '../../schemas/record.ts';
import { countedOptions, type VoteAnnotation } from '../annotations/annotation.ts';
import { byStart, disjoint, factSpan, firstOffset, itemIndexAt, sameSpan, sharedLength } from '../annotations/spans.ts';
import { type ParsedVote, voteInText } from '../parse/votes/vote-text.ts';
import { reconciled } from '../parse/votes/votes.ts';
import type { ItemSegment } from '../segment/model.ts';
import { decisionsOf } from '../sources/rules/decisions/decisions.ts';
import type { Span } from '../text/span.ts';
import type { Builder, Known } from './build.ts';
import type { Scope } from './draft.ts';
import type { MinutesFacts } from './facts.ts';
import { valuesOf } from './typed-values.ts';

/** `relinked` updates the person ids of a vote of the rules. `isUnread` tests for an item in which they found nothing. */
export function voteBuilder(
  scope: Scope,
  relinked: (vote: Vote) => Vote,
  isUnread: (item: ItemSegment) => boolean,
): Builder<'vote', Vote> {
  const { segmented, context } = scope;
  const read = new Map<ItemSegment, Vote[]>();
  const readNow = (span: Span): Known<Vote> | undefined => {
    const item = segmented.items[itemIndexAt(segmented, span.start)];
    if (!item) return undefined;
    const votes = read.get(item) ?? (isUnread(item) ? decisionsOf(item, segmented, context).votes : []);
    const known = knownAt(span, votes);
    read.set(
      item,
      votes.filter((vote) => vote !== known?.fact),
    );
    return known && { ...known, fact: { ...known.fact, id: '' } };
  };
  return {
    role: 'vote',
    ruled: ({ parsed }) => parsed && relinked(parsed),
    parse: (annotation, known) => voteAt(annotation, known ?? readNow(annotation), scope),
    valuesOf: valuesOf.vote,
    retype: (vote, changed) => retyped(vote, changed, scope),
  };
}

/** The vote that an annotation would give on top of a draft. */
export function parseVote(annotation: VoteAnnotation, facts: MinutesFacts): Vote {
  const near = facts.items.flatMap(({ votes }) => votes);
  return voteAt(annotation, knownAt(annotation, near), facts);
}

function knownAt(span: Span, votes: readonly Vote[]): Known<Vote> | undefined {
  const same = votes.find((vote) => sameSpan(factSpan(vote), span));
  const fact = same ?? votes.find(({ evidence }) => sharedLength(evidence, [span]) > 0);
  return fact && { fact, isSame: fact === same };
}

function voteAt(annotation: VoteAnnotation, known: Known<Vote> | undefined, scope: Scope): Vote {
  const { confidence, parts = {} } = annotation;
  if (known?.isSame && Object.keys(parts).length === 0)
    return withResult({ ...known.fact, confidence }, annotation.result);
  // A motion from another item could be closed text.
  const itemAt = (offset: number): number => itemIndexAt(scope.segmented, offset);
  const near = known && itemAt(firstOffset(known.fact.evidence)) === itemAt(annotation.start) ? known.fact : undefined;
  const own = voteInText(annotation, scope, !near);
  return withResult(near ? completed(own, near, annotation) : own.vote, annotation.result);
}

function completed({ vote, printed }: ParsedVote, near: Vote, { parts = {}, ballots: listed }: VoteAnnotation): Vote {
  // Which side a number counts for may depend on words outside the span.
  const sides = ({ yes, no }: Vote['counts']): string => [yes, no].sort().join();
  const isComplete = [printed, near.counts].every(({ yes, no }) => yes !== null && no !== null);
  const differs = isComplete && sides(printed) !== sides(near.counts);
  const [first, second] = differs ? [vote, near] : [near, vote];
  const counts = { ...first.counts };
  for (const option of countedOptions)
    counts[option] = parts[option] || listed ? (vote.counts[option] ?? counts[option]) : counts[option];
  if (counts.yes === null && counts.no === null) Object.assign(counts, second.counts, withoutNulls(counts));
  const ballots = listed || (!differs && near.ballots.length === 0) ? vote.ballots : first.ballots;
  const result = first.result ?? second.result;
  const isUnchanged = ballots.length === near.ballots.length && JSON.stringify(counts) === JSON.stringify(near.counts);
  return {
    ...near,
    motion: near.motion,
    mover: parts.mover ? vote.mover : (near.mover ?? vote.mover),
    seconder: parts.seconder ? vote.seconder : (near.seconder ?? vote.seconder),
    method: first.method ?? second.method,
    counts,
    majority: differs ? vote.majority : (near.majority ?? vote.majority),
    result,
    resultVerbatim:
      [first, second].find((each) => each.result === result && each.resultVerbatim)?.resultVerbatim ?? null,
    ballots,
    reconciliation: isUnchanged ? near.reconciliation : reconciled(counts, ballots, result),
    confidence: vote.confidence,
    evidence: joinedEvidence(near.evidence, vote.evidence),
  };
}

function withoutNulls(counts: Vote['counts']): object {
  return Object.fromEntries(Object.entries(counts).filter(([, count]) => count !== null));
}

/** Drops the entries that lie within another. */
function joinedEvidence(one: readonly Evidence[], other: readonly Evidence[]): Evidence[] {
  const all = [...one, ...other].sort((a, b) => b.end - b.start - (a.end - a.start));
  const apart = disjoint(all);
  const rest = all.filter((entry) => sharedLength([entry], apart) < entry.end - entry.start);
  return [...apart, ...rest].sort(byStart);
}

function withResult(vote: Vote, result: Vote['result'] | undefined): Vote {
  if (!result || result === vote.result) return vote;
  const reconciliation = reconciled(vote.counts, vote.ballots, vote.majority === 'qualified' ? null : result);
  return { ...vote, result, resultVerbatim: null, reconciliation };
}

function retyped(vote: Vote, changed: FactValues, { context }: Scope): Vote {
  const { result = vote.result, mover = vote.mover, seconder = vote.seconder, ballots: named, ...tally } = changed;
  const counts = Object.assign({ ...vote.counts }, tally);
  const ballots =
    named?.map(({ name, option }): Ballot => {
      const { party = null, evidence = [] } = vote.ballots.find((ballot) => ballot.name === name) ?? {};
      return { name, person: context.personId(name), party, option, basis: 'explicit', evidence };
    }) ?? vote.ballots;
  const resultVerbatim = result === vote.result ? vote.resultVerbatim : null;
  const reconciliation = reconciled(counts, ballots, result);
  return { ...vote, counts, result, resultVerbatim, mover, seconder, ballots, reconciliation };
}
