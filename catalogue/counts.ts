// Counts the rows of each catalogue table, and what the archive holds.

import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { withinOrganization } from './organizations.ts';
import { meetingViews } from './tables/meeting-views.ts';
import { tables } from './tables/tables.ts';
import { isMeeting } from './tables/views.ts';

/** By table, in the order of `tables`. */
export function rowCounts(db: DatabaseSync): Readonly<Record<string, number>> {
  return Object.fromEntries(
    tables.map(({ name }) => [name, Number(db.prepare(`SELECT count(*) AS n FROM ${name}`).get()?.n ?? 0)]),
  );
}

const superseded = 'meeting IN (SELECT id FROM meetings WHERE NOT preferred)';
const supersededItem = `item IN (SELECT id FROM items WHERE ${superseded})`;

/** Conditions for the rows that repeat another document, by the column that names their owner. */
const repeated: Readonly<Record<string, string>> = {
  meeting_key: `(${isMeeting('meetings')}) IS NOT TRUE`,
  meeting: superseded,
  item: supersededItem,
  decision: `decision IN (SELECT id FROM decisions WHERE ${supersededItem})`,
  vote: `vote IN (SELECT id FROM votes WHERE ${supersededItem})`,
};

/** Likewise, conditions for the rows that belong to the tables of `withinOrganization`. */
const owned: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    ['document', 'meeting', 'item', 'decision', 'vote'].map((column) => [
      column,
      `substr(${column}, 1, 64) IN (SELECT id FROM meetings)`,
    ]),
  ),
  person: 'person IN (SELECT id FROM people)',
};

/** The same, with each meeting counted once and without the facts of superseded versions. */
export function preferredCounts(db: DatabaseSync, organization?: string): Readonly<Record<string, number>> {
  const within = withinOrganization(db, organization);
  const counts = tables.map(({ name, columns }) => {
    const among = (conditions: typeof owned): string[] =>
      Object.entries(conditions)
        .find(([column]) => columns[column]?.nullable === false)
        ?.slice(1) ?? [];
    const count = (where: readonly string[]): number =>
      Number(
        db
          .prepare(
            `${within}SELECT count(*) AS n FROM ${name} ${where.length > 0 ? 'WHERE' : ''} ${where.join(' AND ')}`,
          )
          .get()?.n,
      );
    const [own, repeats] = [within ? among(owned) : [], among(repeated)];
    return [name, count(own) - (repeats.length > 0 ? count([...own, ...repeats]) : 0)];
  });
  return Object.fromEntries(counts);
}

export const archiveCounts = z.object({
  meetings: z.int().describe('that were held; versions and extracts of one meeting count once'),
  minutes: z.int().describe('documents, with all versions and extracts'),
  papers: z.int().describe('documents that are not minutes'),
  members: z.int().describe('people with a term in any body, each once'),
});
export type ArchiveCounts = z.infer<typeof archiveCounts>;

export function archiveCountsOf(db: DatabaseSync, organization?: string): ArchiveCounts {
  const view = meetingViews.find(({ name }) => name === 'archive_counts')?.sql;
  const sql = `${withinOrganization(db, organization)}SELECT meetings, minutes, papers, members FROM (${view})`;
  return archiveCounts.parse(db.prepare(sql).get());
}
