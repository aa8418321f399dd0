// Joins clauses that each start with an uppercase verb, and their lists, into one decision.
//
//   Le conseil municipal, après en avoir délibéré,
//   APPROUVE le plan de financement ;              ← a verb known to decide
//   NOMME Maître Ek notaire.                       ← any other, set the same
//   AUTORISE le maire à signer :
//   - la convention                                ← a list that a colon opens

import { decisionThresholds as t } from '../decisions/thresholds.ts';
import { endsWithColon } from './lists.ts';
import type { Passage, Statement } from './statements.ts';

/** The clause at an index with its neighbours; null if it is not such a clause or is alone. */
export function capitalClauses(text: string, statements: readonly Statement[], at: number): Passage | null {
  if (!isCapitalClause(text, statements[at])) return null;
  let first = at;
  while (isCapitalClause(text, statements[first - 1])) first--;
  const run: number[] = [first];
  for (let i = first + 1; i < statements.length && run.length < t.entries; i++) {
    if (!isCapitalClause(text, statements[i]) && !isListed(statements, i)) break;
    run.push(i);
  }
  if (run.length === 1) return null;
  return { texts: run.flatMap((i) => statements[i]?.unit ?? []), takes: run.filter((i) => i !== at) };
}

/** Reclassifies uppercase clauses that complete an open sentence as decisions, whatever their verb. */
export function withOpenClauses(text: string, statements: readonly Statement[]): readonly Statement[] {
  return statements.map((statement, at) => {
    const isOther = statement.kind === 'other' && !statement.unit.listed && isCapitalClause(text, statement);
    if (!isOther) return statement;
    const above = statements.slice(Math.max(0, at - t.tallyReach), at).findLast(({ unit }) => !isNumber(unit.folded));
    return above && isLeftOpen(above) ? { ...statement, kind: 'formal' } : statement;
  });
}

/** `Après en avoir délibéré,` */
function isLeftOpen({ unit }: Statement): boolean {
  return unit.last && !unit.listed && unit.words >= t.openSentence && /,\s?$/u.test(unit.folded);
}

/** `POUR 21`: the vote, printed between the sentence and its clauses. */
function isNumber(folded: string): boolean {
  return /\d(?:\s?\([^()]{2,300}\))?\s?$/u.test(folded);
}

/**
 * `AUTORISE le maire …`, not `AUTORISATION DE SIGNER` or `POUR 21`: one word in capitals, and a sentence
 * after it.
 */
function isCapitalClause(text: string, statement: Statement | undefined): boolean {
  if (!statement?.unit.first || statement.vote.held || !clauseKinds.has(statement.kind)) return false;
  const { start, end, words } = statement.unit;
  return (
    words >= t.capitalClause &&
    /^\p{Lu}{4,20}(?:\s:)?\s(?:\p{Lu}{2,3}\s)?[\p{L}'’]{0,3}\p{Ll}/u.test(text.slice(start, Math.min(end, start + 40)))
  );
}

const clauseKinds: ReadonlySet<Statement['kind']> = new Set(['formal', 'bare', 'other']);

/** An entry below a clause that ends with a colon, or below another such entry. */
function isListed(statements: readonly Statement[], at: number): boolean {
  const [before, entry] = [statements[at - 1]?.unit, statements[at]];
  if (!before || !entry?.unit.first || !entry.unit.listed || entry.kind !== 'other') return false;
  return endsWithColon(before) || before.listed;
}
