// Lists the meetings that have a warning of lost text or about privacy, by the kind of warning.

import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { issueCode, lossAndPrivacyCodes } from '#schemas/codes.ts';
import { organizationFilter } from '#schemas/organization.ts';
import { rowsOf } from '../check-up/rows.ts';
import { inOrganization } from '../organizations.ts';
import { optionalText } from './parameters.ts';

const warnedMeeting = z.object({
  id: z.string(),
  name: z.string(),
  date: optionalText,
  position: z.int().describe('of its first such warning among the issues of the record, from 1'),
});

export const warningList = z.object({
  warnings: z.array(z.object({ code: issueCode, documents: z.array(warnedMeeting).describe('oldest first') })),
});
export type WarningList = z.infer<typeof warningList>;

export const warningsQuery = z.strictObject({ organization: organizationFilter });

export function listWarnings(db: DatabaseSync, { organization }: z.infer<typeof warningsQuery> = {}): WarningList {
  const rows = rowsOf<{ code: string }>(
    db,
    `SELECT x.code, d.id, d.name, m.date, min(x.position) AS position FROM issues x JOIN documents d ON d.id = x.document
      JOIN meetings m ON m.id = d.id WHERE x.severity <> 'info' AND x.code IN (SELECT value FROM json_each(?))
      AND ${inOrganization(db, organization)} GROUP BY x.code, d.id ORDER BY m.date, d.id`,
    JSON.stringify(lossAndPrivacyCodes),
  );
  const byCode = Map.groupBy(rows, ({ code }) => code);
  const warnings = lossAndPrivacyCodes.flatMap((code) =>
    byCode.has(code) ? { code, documents: byCode.get(code) } : [],
  );
  return warningList.parse({ warnings });
}
