// The identity of a confirmed organization, which all answers about it share, whatever its name and its meetings become.
import type { AreSeparated } from '../bodies/delivery.ts';
import { nameOfOrganization } from '../bodies/organization-names.ts';
import type { Signature } from '../signature.ts';
import { digestOf, documentAnchor, type LinkEdit, type Numbered, type OrganizationEdit } from './repository.ts';

export type Confirmation = Numbered<OrganizationEdit>;

export const confirmationsIn = (edits: readonly LinkEdit[]): Confirmation[] =>
  edits.flatMap((edit) => (edit.subject === 'organization' && edit.action === 'confirm' ? edit : []));

/** An answer of format 3 has its own, which later answers take over. */
export const identityOf = ({ identity, number }: Confirmation): string => identity ?? digestOf(`answer ${number}`);

/** All answers about the organization of this one, oldest first. */
export const answersAbout = (edit: Confirmation, edits: readonly LinkEdit[]): Confirmation[] =>
  confirmationsIn(edits).filter((other) => identityOf(other) === identityOf(edit));

/** The documents that are stored as those of the answer's organization. */
export function documentsOf(edit: Confirmation, edits: readonly LinkEdit[]): Set<string> {
  const followers = confirmationsIn(edits).flatMap((other) => other.followers?.[identityOf(edit)] ?? []);
  return new Set([...answersAbout(edit, edits).flatMap(({ targets }) => targets[0]?.documents ?? []), ...followers]);
}

/** Returns a test of whether a user has said that two groups of meetings are not of one organization. */
export function separationTest(edits: readonly LinkEdit[]): AreSeparated {
  const answers = confirmationsIn(edits).map((edit) => ({
    own: documentsOf(edit, edits),
    others: new Set(edit.others),
    // Format 3 lists no organization with a name among the others, because a delivery did not yet join them.
    excludesNamed: edit.identity === undefined,
  }));
  const has = (documents: ReadonlySet<string>, meetings: readonly Signature[]): boolean =>
    documents.size > 0 && meetings.some(({ id }) => documents.has(documentAnchor(id)));
  return (one, other, byDefault = false) => {
    const [first = [], second = []] = [one, other].map((meetings) => answers.filter(({ own }) => has(own, meetings)));
    if (first.length > 0 && second.length > 0) return !first.some((answer) => second.includes(answer));
    const isNamed = (meetings: readonly Signature[]): boolean => nameOfOrganization(meetings).name !== null;
    // A name that a user gave to unnamed minutes must not replace the one that others print.
    const leaveOut = (own: typeof answers, confirmed: readonly Signature[], meetings: readonly Signature[]): boolean =>
      own.some(({ others }) => has(others, meetings)) ||
      (byDefault && own.some(({ excludesNamed }) => (excludesNamed || !isNamed(confirmed)) && isNamed(meetings)));
    return leaveOut(first, one, other) || leaveOut(second, other, one);
  };
}
