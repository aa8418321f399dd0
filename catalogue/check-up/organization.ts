// Limits the doubts of the check-up to one organization, and says whose each of them is.
import type { DatabaseSync } from 'node:sqlite';
import { organizationField, organizationTest } from '../organizations.ts';
import type { Doubt } from './schema.ts';

export function doubtsOfOrganization(db: DatabaseSync, doubts: readonly Doubt[], organization?: string): Doubt[] {
  const [isOwn, fieldOf] = [organizationTest(db, organization), organizationField(db)];
  return doubts.flatMap((doubt) => {
    const ids = [...doubt.subjects, ...doubt.documents.map(({ id }) => id)];
    return organization === undefined || ids.some(isOwn) ? { ...doubt, ...fieldOf(ids[0]) } : [];
  });
}
