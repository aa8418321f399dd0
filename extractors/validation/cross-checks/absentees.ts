// Reports people who are absent, although they preside, or move or second a motion. `people.ts` reports those who vote.

import type { Issue } from '../../../schemas/codes.ts';
import { isConfirmed } from '../../../schemas/confirmation.ts';
import type { MinutesFacts } from '../../assemble/facts.ts';
import { issueOf } from '../../assemble/issues.ts';
import { personFinder } from '../../parse/people/person-finder.ts';
import { presidingIn } from '../../parse/people/presiding.ts';

export function absenteeIssues({ attendance, items, segmented }: MinutesFacts): Issue[] {
  const absent = attendance.filter(
    (each) => ['absent', 'excused', 'substituted'].includes(each.status) && !isConfirmed(each, ['status']),
  );
  if (absent.length === 0) return [];
  const personId = personFinder(attendance);
  const acts = [
    ...presidingIn(segmented).map((name) => ({ name, act: 'presides' })),
    ...items.flatMap(({ votes }) =>
      votes.flatMap(({ mover, seconder }) => [
        { name: mover, act: 'moves a motion' },
        { name: seconder, act: 'seconds a motion' },
      ]),
    ),
  ];
  return absent.flatMap((person) => {
    const found = acts.find(({ name }) => name !== null && personId(name) === person.id);
    if (!found) return [];
    const message = `${person.name} ${found.act}, but is listed as ${person.status}.`;
    return issueOf(
      'ATTENDANCE_CONTRADICTION',
      'warning',
      `/attendance/${attendance.indexOf(person)}`,
      message,
      person.evidence,
    );
  });
}
