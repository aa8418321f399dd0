// Keeps the roles that a profile was not taught to change, because its attendees skip the tagger's checks of roles.

import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { merge } from '#extractors/annotations/merge.ts';
import { overlapIndex } from '#extractors/annotations/spans.ts';
import type { Draft } from '#extractors/assemble/draft.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import { occurrences } from './features/listed.ts';
import { isConfirmed } from './residual/targets.ts';

export const isVisitor = (role: string | undefined): boolean => role === 'guest' || role === 'staff';

/** A visitor becomes a member only if the examples have such a correction, and list this person. */
export function keepingRoles(
  found: readonly AttendeeAnnotation[],
  draft: Draft,
  profile: Profile,
): AttendeeAnnotation[] {
  const taggedAt = overlapIndex(merge(draft.input.annotations, 'attendee'));
  const listedAt = overlapIndex(occurrences(draft.segmented.layout, profile.roster));
  return found.map((person) => {
    const [{ office } = person] = taggedAt(person);
    const gainsSeat = isVisitor(office) && (person.office === 'member' || person.office === 'unknown');
    const isTaught = !isConfirmed(profile, 'visitors') && listedAt(person).length > 0;
    return isConfirmed(profile, 'roles') || (gainsSeat && !isTaught) ? { ...person, office } : person;
  });
}
