// Finds all doubts about a catalogue, and counts what it holds.
import type { DatabaseSync } from 'node:sqlite';
import type { RecurringDoubt } from '#schemas/edits/look-alikes.ts';
import { archiveCountsOf } from '../counts.ts';
import { oncePerGeneration } from '../database.ts';
import { slug } from '../links/names.ts';
import { textOrNull } from '../links/values.ts';
import { recurringDoubts } from '../look-alikes/doubts.ts';
import { withinOrganization } from '../organizations.ts';
import { bodyDoubts } from './bodies.ts';
import { dateDoubts } from './dates.ts';
import { kindDoubts } from './kinds.ts';
import { missingDoubts } from './missing/doubts.ts';
import { chairDoubts, officeDoubts } from './offices.ts';
import { peopleDoubts } from './people.ts';
import { heldMeetings, rowsOf } from './rows.ts';
import type { CheckUp, Finding } from './schema.ts';

/** They depend on the catalogue's tables alone, and include what was dismissed. */
export interface Findings {
  readonly counts: Omit<CheckUp, 'doubts' | `${string}Doubts`>;
  readonly doubts: readonly Finding[];
  readonly recurring: readonly RecurringDoubt[];
}

function findingsOf(db: DatabaseSync): Findings {
  return {
    counts: countsOf(db),
    doubts: [
      ...bodyDoubts(db),
      ...peopleDoubts(db),
      ...dateDoubts(db),
      ...missingDoubts(db),
      ...officeDoubts(db),
      ...chairDoubts(db),
      ...kindDoubts(db),
    ].map((finding) => withPaths(db, finding)),
    recurring: recurringDoubts(db),
  };
}

/** Files of one name are told apart by their folders. */
function withPaths(db: DatabaseSync, finding: Finding): Finding {
  const { documents = [] } = finding;
  if (new Set(documents.map(({ name }) => name)).size === documents.length) return finding;
  const path = db.prepare('SELECT coalesce(path, name) AS path FROM documents WHERE id = ?');
  return { ...finding, documents: documents.map((one) => ({ ...one, path: String(path.get(one.id)?.path) })) };
}

/** Of the full catalogue. */
export const readFindings = oncePerGeneration(findingsOf);

/** Bodies that a user gave one organization count as one. */
export function countsOf(db: DatabaseSync, chosen?: string): Findings['counts'] {
  const within = withinOrganization(db, chosen);
  const organization = 'coalesce(b.organization, b.organization_key) AS organization';
  const hasMet = `b.id IN (SELECT m.body_id FROM ${heldMeetings})`;
  const bodies = rowsOf<{ organization: string }>(db, `${within}SELECT ${organization} FROM bodies b WHERE ${hasMet}`);
  const dates = db.prepare(`${within}SELECT min(m.date) AS first, max(m.date) AS last FROM ${heldMeetings}`).get();
  const { minutes, papers, meetings, members } = archiveCountsOf(db, chosen);
  return {
    minutes,
    papers,
    organizations: new Set(bodies.map((body) => slug(body.organization))).size,
    bodies: bodies.length,
    meetings,
    firstDate: textOrNull(dates?.first),
    lastDate: textOrNull(dates?.last),
    members,
  };
}
