// Counts the documents of an archive, and its meetings per body and year.

import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { archiveCounts, archiveCountsOf } from '../counts.ts';
import { withinOrganization } from '../organizations.ts';
import { isGraded, isMeeting } from '../tables/views.ts';
import { grade } from './documents.ts';
import { optionalText } from './parameters.ts';

const bodyCoverage = z.object({
  id: z.string().describe('`none` for meetings without a body'),
  name: optionalText,
  organization: optionalText,
  meetings: z.int().describe('that were held; versions and extracts of one meeting count once'),
  years: z.record(z.string(), z.int()).describe('meetings by year; `none` for those without a date'),
  jointYears: z
    .record(z.string(), z.int())
    .optional()
    .describe('the same for joint meetings that count for another body'),
  withJoint: z
    .object({ meetings: z.int(), years: z.record(z.string(), z.int()) })
    .optional()
    .describe('`meetings` and `years` with those added'),
});
export type BodyCoverage = z.infer<typeof bodyCoverage>;

export const overview = z.object({
  documents: z.int().describe('documents with a record'),
  counts: archiveCounts,
  waiting: z.int().describe('documents with no result yet; 0 for a public key'),
  failed: z.int().describe('0 for a public key'),
  grades: z.partialRecord(grade, z.int()),
  bodies: z.array(bodyCoverage).describe('those with the most meetings first'),
});
export type Overview = z.infer<typeof overview>;

export function overviewOf(db: DatabaseSync, isPublic: boolean, organization?: string): Overview {
  const within = withinOrganization(db, organization);
  const count = (rows: string, prefix = ''): unknown =>
    db.prepare(`${prefix}SELECT count(*) AS n FROM ${rows}`).get()?.n;
  const grades = db
    .prepare(
      `${within}SELECT grade, count(*) AS n FROM documents d WHERE grade IS NOT NULL AND ${isGraded('d')} GROUP BY grade`,
    )
    .all();
  const bodies = db.prepare(
    `${within}SELECT coalesce(b.id, 'none') AS id, b.name, b.organization, sum(n) AS meetings,
        json_group_object(coalesce(year, 'none'), n) AS years
      FROM (SELECT body_id, substr(date, 1, 4) AS year, count(*) AS n FROM meetings m WHERE ${isMeeting('m')} GROUP BY 1, 2)
      LEFT JOIN bodies b ON b.id = body_id GROUP BY body_id ORDER BY meetings DESC, body_id`,
  );
  const joint = db.prepare(
    `SELECT body_id, json_group_object(coalesce(year, 'none'), n) AS years
      FROM (SELECT j.body_id, substr(m.date, 1, 4) AS year, count(*) AS n FROM meeting_bodies j CROSS JOIN meetings m ON m.id = j.meeting
        WHERE j.position > 1 AND ${isMeeting('m')} GROUP BY 1, 2) GROUP BY body_id`,
  );
  const jointYears = new Map(joint.all().map((row) => [row.body_id, JSON.parse(String(row.years))]));
  return overview.parse({
    documents: count('meetings', within),
    counts: archiveCountsOf(db, organization),
    // The public catalogue lists withheld documents as unread.
    waiting: isPublic ? 0 : count("documents WHERE status = 'unread'"),
    failed: isPublic ? 0 : count('failures'),
    grades: Object.fromEntries(grades.map(({ grade, n }) => [grade, n])),
    bodies: bodies
      .all()
      .map((row) => ({ ...row, ...withJoint(JSON.parse(String(row.years)), jointYears.get(row.id)) })),
  });
}

type Years = BodyCoverage['years'];

function withJoint(own: Years, jointYears?: Years): Pick<BodyCoverage, 'years' | 'jointYears' | 'withJoint'> {
  if (jointYears === undefined) return { years: own };
  const years = { ...own };
  for (const [year, count] of Object.entries(jointYears)) years[year] = count + (own[year] ?? 0);
  const meetings = Object.values(years).reduce((sum, count) => sum + count, 0);
  return { years: own, jointYears, withJoint: { meetings, years } };
}
