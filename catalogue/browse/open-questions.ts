// Counts what waits for the archivist's answer, in each step of a delivery.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { standingOf } from '#pipeline/public/standing.ts';
import { type PublicationAnswer, publicationAnswer } from '#schemas/edits/publication-answer.ts';
import { openDoubts } from '../check-up/check-up.ts';
import { readFindings } from '../check-up/findings.ts';
import { rowsOf } from '../check-up/rows.ts';
import { questionsAboutSite } from '../check-up/site-names.ts';
import { isMeeting } from '../tables/views.ts';

export const openQuestions = z.object({
  failed: z.int().describe('files that could not be read'),
  answers: z
    .object({ 'already-public': z.int(), 'needs-approval': z.int(), 'by-wording': z.int(), none: z.int() })
    .describe('files that were read, by the answer to whether the public may see them'),
  unanswered: z.int().describe('files that have neither that answer nor an approval'),
  defaultAnswer: publicationAnswer.optional().describe('what the server stores for an upload that gives none'),
  kinds: z.int().describe('files that may be wrongly taken for minutes or for papers'),
  organizations: z.int().describe('those that nobody has confirmed'),
  doubts: z.int().describe('the other doubts of the check-up'),
  siteNames: z
    .int()
    .describe('those of `doubts` that are about the names of organizations and bodies with approved meetings'),
  wordings: z.int().describe('those of `doubts` that are about wording, and need no answer'),
});
export type OpenQuestions = z.infer<typeof openQuestions>;

/** Beside the largest organization, one with fewer meetings is not asked about. */
const minMeetings = 3;

export function countOpenQuestions(db: DatabaseSync, dismissed: ReadonlySet<string>): OpenQuestions {
  const doubts = openDoubts(db, dismissed);
  const kinds = doubts.filter(({ action }) => action === 'kind').length;
  const wordings = readFindings(db).recurring.filter(({ id }) => !dismissed.has(id)).length;
  const rows = rowsOf<{ file: string; answer: PublicationAnswer | null; cleared: number; withheld: number }>(
    db,
    `SELECT file_id AS file, publication_answer AS answer, cleared, withheld
      FROM documents WHERE status IN ('read', 'partly-read')`,
  );
  const files = (wanted: (row: (typeof rows)[number]) => boolean): number =>
    new Set(rows.filter(wanted).map(({ file }) => file)).size;
  const organizations = rowsOf<{ meetings: number; confirmed: number }>(
    db,
    `SELECT total(${isMeeting('m')}) AS meetings, count(z.answer) AS confirmed
      FROM meetings m JOIN link_signatures z ON z.meeting = m.id GROUP BY m.scope ORDER BY meetings DESC`,
  );
  const approved = rowsOf<{ id: string }>(db, 'SELECT id FROM documents WHERE cleared');
  return openQuestions.parse({
    failed: db.prepare('SELECT count(*) AS n FROM failures').get()?.n,
    answers: Object.fromEntries(
      [...publicationAnswer.options, null].map((each) => [each ?? 'none', files(({ answer }) => answer === each)]),
    ),
    unanswered: files(
      (row) => standingOf(row, { isApproved: !!row.cleared, isClosed: !!row.withheld }).reason === 'unanswered',
    ),
    kinds,
    organizations: organizations.filter(
      ({ meetings, confirmed }, at) => !confirmed && (at === 0 || meetings >= minMeetings),
    ).length,
    doubts: doubts.length - kinds + wordings,
    siteNames: questionsAboutSite(
      db,
      doubts,
      approved.map(({ id }) => id),
    ).length,
    wordings,
  });
}
