// Checks the facts of a meeting against each other, whichever reader found them. Each finding is a warning with its reason.
import type { Issue } from '../../../schemas/codes.ts';
import type { MinutesFacts } from '../../assemble/facts.ts';
import { absenteeIssues } from './absentees.ts';
import { outcomeIssues } from './outcomes.ts';
import { peopleIssues } from './people.ts';
import { contradictionIssues } from './resolved.ts';

export function crossCheckIssues(facts: MinutesFacts): Issue[] {
  const found = [
    ...outcomeIssues(facts.items, facts.segmented.lexicon),
    ...peopleIssues(facts.items, facts.attendance),
  ];
  if (facts.corrections?.status === 'reviewed') return found;
  return [...found, ...absenteeIssues(facts), ...contradictionIssues(facts, found)];
}
