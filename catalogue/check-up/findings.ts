// Finds all doubts about a catalogue, and counts what it holds. Each update stores the result, which the start page shows.
import type { DatabaseSync } from 'node:sqlite';
import type { RecurringDoubt } from '../../schemas/edits/look-alikes.ts';
import { nameForm } from '../links/name-forms.ts';
import { slug } from '../links/names.ts';
import { textOrNull } from '../links/values.ts';
import { recurringDoubts } from '../look-alikes/doubts.ts';
import { isHeld } from '../tables/views.ts';
import { bodyDoubts } from './bodies.ts';
import { dateDoubts } from './dates.ts';
import { kindDoubts } from './kinds.ts';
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

export function findingsOf(db: DatabaseSync): Findings {
  return {
    counts: countsOf(db),
    doubts: [
      ...bodyDoubts(db),
      ...peopleDoubts(db),
      ...dateDoubts(db),
      ...officeDoubts(db),
      ...chairDoubts(db),
      ...kindDoubts(db),
    ],
    recurring: recurringDoubts(db),
  };
}

/** Call it when the links are written. */
export function writeFindings(db: DatabaseSync): void {
  db.prepare("INSERT OR REPLACE INTO catalogue_info VALUES ('findings', ?)").run(JSON.stringify(findingsOf(db)));
}

/** Only the full catalogue has them. */
export function readFindings(db: DatabaseSync): Findings {
  return JSON.parse(String(db.prepare("SELECT value FROM catalogue_info WHERE key = 'findings'").get()?.value));
}

/** Bodies that a user gave one organization count as one, and so does a member of several of its bodies. */
function countsOf(db: DatabaseSync): Findings['counts'] {
  const organization = 'coalesce(b.organization, b.organization_key) AS organization';
  const hasMet = `b.id IN (SELECT m.body_id FROM ${heldMeetings})`;
  const bodies = rowsOf<{ organization: string }>(db, `SELECT ${organization} FROM bodies b WHERE ${hasMet}`);
  const members = rowsOf<{ organization: string; name: string }>(
    db,
    `SELECT ${organization}, p.name FROM people p JOIN bodies b ON b.id = p.body_id WHERE p.member AND ${hasMet}`,
  );
  const held = db
    .prepare(`SELECT count(*) AS count, min(m.date) AS first, max(m.date) AS last FROM ${heldMeetings}`)
    .get();
  const documents = db
    .prepare(`SELECT total(${isHeld('d')}) AS minutes, total(NOT ${isHeld('d')}) AS papers FROM documents d`)
    .get();
  return {
    minutes: Number(documents?.minutes),
    papers: Number(documents?.papers),
    organizations: new Set(bodies.map((body) => slug(body.organization))).size,
    bodies: bodies.length,
    meetings: Number(held?.count),
    firstDate: textOrNull(held?.first),
    lastDate: textOrNull(held?.last),
    members: new Set(members.map((one) => `${slug(one.organization)} ${nameForm(one.name)?.key}`)).size,
  };
}
