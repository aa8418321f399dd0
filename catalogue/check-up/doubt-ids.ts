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

/** A doubt stays dismissed if one of its bodies had another id at that time. */
export function dismissalTest(db: DatabaseSync, dismissed: ReadonlySet<string>): (finding: Finding) => boolean {
  if (dismissed.size === 0) return () => false;
  const present = new Set(rowsOf<{ id: string }>(db, 'SELECT id FROM bodies').map(({ id }) => id));
  const formerIdsOf = memoised((body) => formerBodyIds(db, body).filter((id) => !present.has(id)));
  const isDismissed = (finding: Finding): boolean => {
    const identity = identityOf(finding);
    const bodies = new Set(identity.map((part) => bodyPrefix.exec(part)?.[0])).intersection(present);
    const earlier = [...bodies].flatMap((body) =>
      formerIdsOf(body).map((former) => identity.map((part) => withFormerId(part, body, former))),
    );
    return [identity, ...earlier].some((each) => dismissed.has(doubtId(finding, each)));
  };
  return (finding) =>
    isDismissed(finding) ||
    !!finding.replaces?.every((ids) => isDismissed({ ...finding, kind: 'duplicate-person', subjects: [...ids] }));
}

/** The bodies of a doubt are of one organization, so its part changes in all of their ids. */
function withFormerId(subject: string, body: string, former: string): string {
  const [scope] = former.split('/');
  return subject.replace(bodyPrefix, (own) => (own === body ? former : scope + own.slice(own.indexOf('/'))));
}
