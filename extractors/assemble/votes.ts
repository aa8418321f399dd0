// Builds votes from annotations.

import type { FactValues } from '#schemas/edits/correction.ts';
import type { Ballot, Vote } from '#schemas/record.ts';
import type { Scope } from '../parse/context.ts';
import { voteAt } from '../parse/votes/vote-text.ts';
import { reconciled } from '../parse/votes/votes.ts';
import type { Builder } from './build.ts';
import { valuesOf } from './typed-values.ts';

export function voteBuilder(scope: Scope): Builder<'vote', Vote> {
  return {
    role: 'vote',
    parse: (annotation) => voteAt(annotation, scope),
    valuesOf: valuesOf.vote,
    retype: (vote, changed, typed) => retyped(vote, changed, typed, scope),
  };
}

function retyped(vote: Vote, changed: FactValues, typed: FactValues, { context }: Scope): Vote {
  const { result: _result, mover = vote.mover, seconder = vote.seconder, ballots: named, ...tally } = changed;
  const counts = Object.assign({ ...vote.counts }, tally);
  // A result that only the counts gave follows them.
  const isCounted =
    vote.resultVerbatim === null && vote.majority !== 'qualified' && vote.result === byMajority(vote.counts);
  const { result = (isCounted && byMajority(counts)) || vote.result } = typed;
  const ballots =
    named?.map(({ name, option }): Ballot => {
      const { party = null, evidence = [] } = vote.ballots.find((ballot) => ballot.name === name) ?? {};
      return { name, person: context.personId(name), party, option, basis: 'explicit', evidence };
    }) ?? vote.ballots;
  const resultVerbatim = result === vote.result ? vote.resultVerbatim : null;
  const isSameTally = Object.keys(tally).length === 0 && !named && result === vote.result;
  const reconciliation = isSameTally ? vote.reconciliation : reconciled(counts, ballots, result);
  return { ...vote, counts, result, resultVerbatim, mover, seconder, ballots, reconciliation };
}

function byMajority({ yes, no }: Vote['counts']): Vote['result'] {
  if (yes === null || no === null) return null;
  if (yes === no) return 'tied';
  return yes > no ? 'pass' : 'fail';
}
