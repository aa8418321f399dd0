// Groups the statements that report counts or voters, and the result next to them, into votes.
//
//   For: 7  /  Against: 2  /  Carried.        The amendment fell by 2 votes to 7.
//   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
import { hull } from '#extractors/annotations/spans.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Scope } from '../context.ts';
import { decisionThresholds as t } from '../decisions/thresholds.ts';
import type { Statement, StatementKind } from '../statements/statements.ts';
import { statementsIn } from '../statements/text-statements.ts';
import { voteMatchers } from './matchers.ts';
import { joinedFacts, namesSupporters, type VoteFacts } from './vote-facts.ts';
import { factsIn } from './vote-text.ts';

export interface PrintedVote extends Span {
  readonly facts: VoteFacts;
}

/** They report a vote and decide nothing. */
const reporting: ReadonlySet<StatementKind> = new Set(['tally', 'result', 'verdict', 'other']);

export function printedVotesIn(span: Span, { segmented, context }: Scope): PrintedVote[] {
  const votes: VoteFacts[] = [];
  let isOpen = false;
  const statements = statementsIn(span, segmented, context);
  for (const [i, statement] of statements.entries()) {
    const { kind, unit, vote } = asRow(statement, { segmented, context });
    const last = votes.at(-1);
    // "Played 8, won 5, for 22, against 18" has no word of voting.
    const opens = vote.held && (kind !== 'other' || hasPhrase(voteMatchers(segmented.lexicon).held, unit.folded));
    const continues: boolean =
      vote.held &&
      isOpen &&
      reporting.has(kind) &&
      !isAnother(last ?? vote, vote) &&
      !headsNext(last ?? vote, i, statements);
    if (last && continues) votes[votes.length - 1] = joinedFacts(last, vote);
    else if (opens) votes.push(vote);
    isOpen = opens || continues || (isOpen && (kind === 'tally' || (unit.labelled && unit.words <= t.mereMover)));
  }
  return votes.filter(hasFigures).map((facts) => ({ ...hull(facts.spans), facts }));
}

/** "Aye: …⏎Passed as amended⏎Aye: …": a result between two tallies is that of the second, if that has none of its own. */
function headsNext(last: VoteFacts, at: number, statements: readonly Statement[]): boolean {
  const [own, next] = [statements[at], statements[at + 1]];
  if (!own || hasFigures(own.vote) || next?.kind !== 'tally' || !isAnother(last, next.vote)) return false;
  const below = statements.slice(at + 1).find(({ kind, vote }) => kind !== 'tally' || vote.result !== null);
  return !below?.vote.result;
}

/** "Against: 8 votes (Ek, Holm, …)" is a row of a tally, however long, if it names as many voters as it counts. */
function asRow(statement: Statement, scope: Scope): Statement {
  const { kind, unit, vote } = statement;
  if (kind !== 'other' || vote.held || !/^[\p{L} ]{2,25}:? \d/u.test(unit.folded)) return statement;
  const facts = factsIn([unit], scope);
  const { yes, no, abstain } = facts.counts;
  const isRow = facts.ballots.length > 0 && facts.ballots.length === (yes ?? no ?? abstain);
  return isRow ? { ...statement, kind: 'tally', vote: { ...facts, held: true, spans: [unit] } } : statement;
}

function hasFigures({ counts, ballots }: VoteFacts): boolean {
  return (counts.yes ?? counts.no ?? counts.abstain) !== null || ballots.length > 0;
}

/** "Ek and Holm voted in favour, and Lund against. Carried 2-1." */
function countsNames({ counts, ballots }: VoteFacts, roll: VoteFacts): boolean {
  const named = (side: 'yes' | 'no'): number => roll.ballots.filter(({ option }) => option === side).length;
  return ballots.length === 0 && counts.yes === named('yes') && counts.no === named('no');
}

/** One vote has one result, and one count and one list for each option. */
function isAnother(one: VoteFacts, other: VoteFacts): boolean {
  const differ = <Value>(a: Value | null, b: Value | null): boolean => a !== null && b !== null && a !== b;
  return (
    (one.result !== null &&
      other.result !== null &&
      (one.result !== other.result || (hasFigures(one) && hasFigures(other) && !countsNames(other, one)))) ||
    (['yes', 'no', 'abstain'] as const).some((key) => differ(one.counts[key], other.counts[key])) ||
    [one, other].every(namesSupporters)
  );
}
