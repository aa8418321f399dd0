// Treats a sentence that names a matter together with its vote counts as a decision, whatever its verb.
//
//   The request to discharge the board is met (15 yes, 0 no, 7 abstentions).

import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { decisionMatchers } from '../decisions/matchers.ts';
import { decisionThresholds as t } from '../decisions/thresholds.ts';
import { countsIn } from '../votes/counts.ts';
import { voteMatchers } from '../votes/matchers.ts';
import type { Statement } from './statements.ts';

/** Reclassifies such sentences, unless a motion or decision nearby is what they count. */
export function withCountedSentences(statements: readonly Statement[], lexicon: Lexicon): readonly Statement[] {
  return statements.map((statement, at) => {
    if (!namesMatter(statement, lexicon)) return statement;
    const near = statements.slice(Math.max(0, at - t.reach), at + t.reach + 1);
    const isAlone = near.every((other) => (other.kind === 'other' && !other.vote.held) || namesMatter(other, lexicon));
    const isMoved = statements.slice(0, at).some(({ kind }) => kind === 'motion');
    return isAlone && !isMoved ? { ...statement, kind: 'formal' } : statement;
  });
}

function namesMatter({ kind, unit, vote: { counts, ballots } }: Statement, lexicon: Lexicon): boolean {
  if ((kind !== 'tally' && kind !== 'other') || counts.yes === null || (counts.no ?? counts.abstain) === null)
    return false;
  const { otherTimes, reported } = decisionMatchers(lexicon);
  const { tallyLeads, held } = voteMatchers(lexicon);
  const lead = unit.folded.slice(0, countsIn(unit.folded, 0, lexicon, unit.keys)?.spans[0]?.start ?? 0);
  if (ballots.length > 0 || [otherTimes, reported, tallyLeads, held].some((matcher) => hasPhrase(matcher, lead)))
    return false;
  return wordCount(lead) > (lead.endsWith('(') ? 1 : t.countingLabel);
}
