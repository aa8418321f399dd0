// Detects statement forms that add nothing to the wording of a motion: label lines, lone outcomes and tally leads.
import { decisionThresholds as t } from '#extractors/parse/decisions/thresholds.ts';
import type { Statement } from '#extractors/parse/statements/statements.ts';

/** "Seconded: Cllr Holm": a label and a name, not part of the motion. */
export function isLabelLine({ first, folded }: Statement['unit']): boolean {
  return first && /^[\p{L}\s]{2,24}:/u.test(folded);
}

export function isLone({ unit }: Statement): boolean {
  return unit.words <= t.subjectlessWords && !unit.first;
}

/**
 * "Holm seconded the motion and on roll call the following voted aye: Ek, Holm": the vote, not part of the
 * motion.
 */
export function leadsTally({ unit, vote }: Statement): boolean {
  return unit.folded.endsWith(':') || vote.ballots.length > 0;
}
