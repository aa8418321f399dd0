// Finds the neighbouring matter whose spans a statement extends.
//
//   Ek moved to adopt the plan.  /  (discussion)  /  Carried.     the motion still open

import { decisionThresholds as t } from '#extractors/parse/decisions/thresholds.ts';
import type { Statement, StatementKind } from '#extractors/parse/statements/statements.ts';
import { hasVoteDetails, type Matter, type MatterText } from './matters.ts';

/** The nearest motion above, if no result has followed it. Which motion a later result is on, only `resolve` says. */
export function pendingMotion(matters: readonly Matter[]): Matter | undefined {
  const last = matters.findLast(({ kind, open }) => open || kind === 'motion' || kind === 'tally');
  return last?.open ? last : undefined;
}

/** The last matter, if it is close enough. */
export function recent(matters: readonly Matter[], at: number, within: number = t.reach): Matter | undefined {
  const last = matters.at(-1);
  return last && at - last.at <= within ? last : undefined;
}

/** A motion whose tally is printed a few lines below its result. */
export function motionAbove(matters: readonly Matter[], at: number): Matter | undefined {
  const last = recent(matters, at, t.tallyReach);
  return last?.kind === 'motion' ? last : undefined;
}

/** "Moved by: Ek", "Be it resolved that …", and below it "Carried": what was moved or voted on, its result still to come. */
export function awaitsResult({ kind, vote }: Matter): boolean {
  if (vote.result !== null) return false;
  return kind === 'resolution' || kind === 'tally' || (kind === 'motion' && hasVoteDetails(vote));
}

/** A motion that was carried, or a vote reported just before, is the vote on the resolution printed after it. */
export function precedes(before: Matter, at: number): boolean {
  if (before.kind === 'motion') return before.open || before.vote.result === 'pass';
  return before.kind === 'formal' && before.vote.held && at - before.at <= t.resolutionReach;
}

/**
 * "Motion to approve the budget." or "The budget was approved." above "Moved by Ek, seconded by Holm.": a
 * motion or outcome still without its movers.
 */
export function isUnmoved({ kind, open: isOpen, vote }: Matter): boolean {
  const decided = kind === 'formal' || kind === 'bare' || kind === 'resolution';
  return (decided || (kind === 'motion' && isOpen)) && vote.mover === null && vote.seconder === null;
}

/** `Vote: unanimous.` on the line below a decision that has no vote yet and is not a list entry. */
export function isVoteOn({ kind, vote, texts, deciding }: Matter, { unit, vote: stated }: Statement): boolean {
  const isAlone = unit.first && unit.words <= t.majorityWords && (texts.length > 1 || !deciding?.listed || unit.listed);
  return kind === 'formal' && !vote.held && stated.held && isAlone;
}

/** A result that names another motion than the nearest, or follows that one's while an earlier motion has none. */
export function isVoteApart(matters: readonly Matter[], statement: Statement, text: MatterText): boolean {
  const last = matters.at(-1);
  const nearest = pendingMotion(matters) ?? (last?.kind === 'tally' ? undefined : last);
  if (!statement.vote.held || statement.kind === 'motion' || !last) return false;
  if (nearest && (nearest.open || statement.kind === 'tally') && text.isOnAnother(nearest.texts, statement))
    return true;
  const isSecond = statement.vote.result !== null && last.vote.result !== null && !nearest?.open;
  return (
    isSecond &&
    resultKinds.has(statement.kind) &&
    matters.some((each) => each.open || (each.vote.mover && !each.vote.held))
  );
}

const resultKinds: ReadonlySet<StatementKind> = new Set(['result', 'verdict', 'tally']);

/** Characters before the first voter that leave room for a matter, and not only for the name of a motion. */
const minMatterChars = 200;

/** "Ek made resolution 7, to amend the zoning ordinance so that …, roll call: Ek yes, …" is more than a vote. */
export function hasOwnMatter({ unit, vote }: Statement): boolean {
  return (vote.ballots[0]?.name.start ?? unit.start) - unit.start >= minMatterChars;
}
