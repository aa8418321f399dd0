// Reports decisions whose outcome or wording contradicts their vote.

import { issueOf } from '#extractors/assemble/issues.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { rulingIn } from '#extractors/parse/decisions/rulings.ts';
import { lacksSubject } from '#extractors/parse/decisions/subjectless.ts';
import { fold } from '#extractors/text/folding.ts';
import { firstPhrase } from '#extractors/text/phrases/matcher.ts';
import type { Issue } from '#schemas/codes.ts';
import type { Decision, Item, Outcome, Vote } from '#schemas/record.ts';

export function outcomeIssues(items: readonly Item[], lexicon: Lexicon): Issue[] {
  return items.flatMap((item) =>
    item.decisions.flatMap((decision, i) => {
      const vote = item.votes.findLast(({ id }) => decision.votes.includes(id));
      const problem = vote && contradiction(decision, vote, lexicon);
      if (!problem) return [];
      const path = `/items/${item.order - 1}/decisions/${i}/outcome`;
      const message = `The outcome is "${decision.outcome}", but ${problem}. Check the decision and the vote.`;
      return [issueOf('OUTCOME_CONTRADICTS_VOTE', 'warning', path, message, vote.evidence)];
    }),
  );
}

const approving: ReadonlySet<Outcome | undefined> = new Set(['adopted', 'adopted-amended', 'elected', 'recommended']);

function contradiction({ outcome, outcomeVerbatim, text }: Decision, vote: Vote, lexicon: Lexicon): string | null {
  const {
    counts: { yes, no },
    result,
    majority,
  } = vote;
  const margin = yes === null || no === null ? 0 : yes - no;
  const tally = `the vote was ${yes} for and ${no} against`;
  if (approving.has(outcome)) {
    if (margin < 0) return tally;
    if (result === 'fail') return 'the vote failed';
    return result === 'tied' && majority !== 'casting-vote' ? 'the vote ended in a tie' : null;
  }
  if (outcome !== 'rejected') return null;
  // A motion to refuse something may pass; "Rejected." by itself may not.
  const isDefeated = result === 'fail' || lacksSubject(fold(text), lexicon);
  if (margin > 0) return isDefeated && majority !== 'qualified' ? tally : null;
  const printed = fold(outcomeVerbatim ?? vote.resultVerbatim ?? '');
  const approves = approving.has(firstPhrase(decisionMatchers(lexicon).outcomes, printed)?.meaning);
  return margin < 0 && approves && !rulingIn(printed, lexicon) ? `the text states an approval while ${tally}` : null;
}
