// Finds the names and roles that no example corrects. Learning those could only rename a body, or give seats to guests.
import { samePerson } from '#evaluation/person.ts';
import { textKey } from '#extractors/annotations/quotes.ts';
import { isVisitor } from '#extractors/annotators/profile/roles.ts';
import type { Example } from './example.ts';

export function confirmedBy(examples: readonly Example[]): string[] {
  const names = (['organization', 'body'] as const).filter((field) =>
    examples.every(
      ({ gold, untaught }) => textKey(gold.meeting?.[field] ?? '') === textKey(untaught.meeting[field] ?? ''),
    ),
  );
  const corrected = examples.flatMap(({ gold: { attendance = [] }, untaught }) =>
    attendance.flatMap(({ name, role }) => {
      const read = untaught.attendance.filter((each) => samePerson(each.name, name)).map((each) => each.role);
      return read.length === 0 || read.includes(role) ? [] : { from: read[0], to: role };
    }),
  );
  const givesSeat = corrected.some(({ from, to }) => isVisitor(from) && (to === 'member' || to === 'unknown'));
  return [...names, ...(corrected.length > 0 ? [] : ['roles']), ...(givesSeat ? [] : ['visitors'])];
}
