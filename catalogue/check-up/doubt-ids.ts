// Identifies a doubt from one check-up to the next, also if the id of its body has changed.
import { hash } from 'node:crypto';
import type { DatabaseSync } from 'node:sqlite';
import { formerBodyIds } from '../links/bodies/former-ids.ts';
import { memoised } from '../memoised.ts';
import { rowsOf } from './rows.ts';
import type { Finding } from './schema.ts';

const idDigits = 10;

/** The id of a body, with which those of its people begin. Without an organization it has three parts. */
const bodyPrefix = /^(?:-\/)?[^/]+\/[^/]+/u;

const identityOf = ({ key, subjects = [] }: Finding): readonly string[] => (key === undefined ? subjects : [key]);

export function doubtId(finding: Finding, identity: readonly string[] = identityOf(finding)): string {
  return hash('sha256', `${finding.kind} ${identity.toSorted().join(' ')}`).slice(0, idDigits);
}

/** Gives the id of a doubt, and those that it had if one of its bodies had another id. */
export function idFinder(db: DatabaseSync): (finding: Finding) => string[] {
  const present = new Set(rowsOf<{ id: string }>(db, 'SELECT id FROM bodies').map(({ id }) => id));
  const formerIdsOf = memoised((body) => formerBodyIds(db, body).filter((id) => !present.has(id)));
  return (finding) => {
    const identity = identityOf(finding);
    const bodies = new Set(identity.map((part) => bodyPrefix.exec(part)?.[0])).intersection(present);
    const earlier = [...bodies].flatMap((body) =>
      formerIdsOf(body).map((former) => identity.map((part) => withFormerId(part, body, former))),
    );
    return [identity, ...earlier].map((each) => doubtId(finding, each));
  };
}

/** The doubts that it asks in one. */
export const replacedBy = (finding: Finding): Finding[] =>
  (finding.replaces ?? []).map((ids) => ({ ...finding, kind: 'duplicate-person', subjects: [...ids] }));

/** A doubt stays dismissed under any of its ids. */
export function dismissalTest(db: DatabaseSync, dismissed: ReadonlySet<string>): (finding: Finding) => boolean {
  if (dismissed.size === 0) return () => false;
  const idsOf = idFinder(db);
  const isDismissed = (finding: Finding): boolean => idsOf(finding).some((id) => dismissed.has(id));
  return (finding) => isDismissed(finding) || (!!finding.replaces && replacedBy(finding).every(isDismissed));
}

/** The bodies of a doubt are of one organization, so its part changes in all of their ids. */
function withFormerId(subject: string, body: string, former: string): string {
  const [scope] = former.split('/');
  return subject.replace(bodyPrefix, (own) => (own === body ? former : scope + own.slice(own.indexOf('/'))));
}
