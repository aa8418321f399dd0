// Joins the deciding clauses that complete an open sentence into one decision.
//
//   Le conseil municipal, après en avoir délibéré :      ← says who decides, but not what
//   approuve les statuts                                 ← lowercase, with a verb for that sentence
//   • désigne M. Ek                                      ← with a bullet, or one that OCR missed
import type { Lexicon } from '../../../../languages/lexicon.ts';
import { decisionMatchers, matchesExcept } from '../../../../parse/decisions/matchers.ts';
import { decisionThresholds as t } from '../../../../parse/decisions/thresholds.ts';
import type { Passage, Statement } from '../../../../parse/statements/statements.ts';

/**
 * Given the index of an open sentence, or of the first clause below one, returns the clauses; null where
 * there are none.
 */
export function clausesOfSentence(statements: readonly Statement[], at: number, lexicon: Lexicon): Passage | null {
  const isOpener = isOpen(statements[at]);
  const first = isOpener ? at + 1 : at;
  if (!isOpen(statements[first - 1]) || !isVerbFirst(statements[first], lexicon) || !statements[first]?.unit.lowercase)
    return null;
  const run: number[] = [first];
  for (let i = first + 1; i < statements.length && run.length < t.entries; i++) {
    if (!continues(statements[i - 1], statements[i], lexicon)) break;
    run.push(i);
  }
  if (!isOpener && run.length === 1) return null;
  return { texts: run.flatMap((i) => statements[i]?.unit ?? []), takes: run.filter((i) => i !== at) };
}

/** A line of its own that ends with a colon or without punctuation, and is not a list entry. */
function isOpen(statement: Statement | undefined): boolean {
  if (!statement?.unit.last || statement.unit.listed || statement.unit.lowercase) return false;
  return statement.unit.words >= t.openSentence && /[\p{L}\p{N}):,]\s*$/u.test(statement.unit.folded);
}

/** `approves the plan`: the clause starts with a deciding verb. */
function isVerbFirst(statement: Statement | undefined, lexicon: Lexicon): boolean {
  if (!statement?.unit.first || statement.vote.held || !(statement.kind === 'formal' || statement.kind === 'bare'))
    return false;
  const { formal, bare, void: exclusions } = decisionMatchers(lexicon);
  const { folded, keys } = statement.unit;
  return [formal, bare].some((matcher) =>
    matchesExcept(matcher, exclusions, folded, keys).some(({ start }) => start === 0),
  );
}

/** A further clause, one whose verb is not known, or the rest of a line that was broken. */
function continues(before: Statement | undefined, next: Statement | undefined, lexicon: Lexicon): boolean {
  if (!before || !next || next.vote.held) return false;
  return (
    isVerbFirst(next, lexicon) || (next.kind === 'other' && next.unit.lowercase && !/[.!?]$/u.test(before.unit.folded))
  );
}
