// Checks the facts of a meeting against each other, whichever reader found them. Each finding is a warning with its reason.
// Before this, `corrections.ts` has settled what has one possible reading. After it, `marks.ts` marks the facts.

import type { MinutesFacts } from '#extractors/assemble/facts.ts';
import type { Issue } from '#schemas/codes.ts';
import { outcomeIssues } from './outcomes.ts';
import { absenteeIssues, peopleIssues } from './people.ts';
import { contradictionIssues } from './resolved.ts';

export function crossCheckIssues(facts: MinutesFacts): Issue[] {
  const found = [...outcomeIssues(facts.items, facts.segmented.lexicon), ...peopleIssues(facts)];
  if (facts.corrections?.status === 'reviewed') return found;
  return [...found, ...absenteeIssues(facts), ...contradictionIssues(facts, found)];
}
