// Recomputes the bodies, versions, papers, people, cases and sums that a change affects.
import type { DatabaseSync } from 'node:sqlite';
import type { Checked } from '#pipeline/public/protected-store.ts';
import { fullBodyNames, writeApprovals } from '../check-up/missing/approval-writing.ts';
import { writeVersions } from '../versions/writing.ts';
import { withSignatures } from './bodies/kept.ts';
import { type Placement, writeBodies } from './bodies/writing.ts';
import { relinkBusiness } from './business/relinking.ts';
import { noteRenamed, readBodyNames } from './business/routes.ts';
import { writeDates } from './dates/writing.ts';
import { fileMeetings } from './edits/bodies.ts';
import { writePayees } from './edits/payees.ts';
import { changedCopies, changedEdits, isOfBodies, reachOf } from './edits/reach.ts';
import type { LinkEdit } from './edits/repository.ts';
import { type KeptLinks, nothingKept } from './kept-links.ts';
import { writePaperLinks } from './papers/writing.ts';
import { linkAcrossBodies } from './people/across-bodies.ts';
import { writeOffices } from './people/office-writing.ts';
import { writePeople } from './people/writing.ts';
import { textOrNull } from './values.ts';

interface RelinkOptions {
  /** For public output, whose meetings also move when the full catalogue files them elsewhere. */
  readonly checked?: Checked | undefined;
  /** From `keepLinks`. */
  readonly kept?: KeptLinks;
}

/**
 * Links depend only on the documents and the edits, never on the order or number of updates. `stale` lists where
 * meetings were deleted; new and moved meetings, and changed edits, are detected here.
 */
export function relink(
  db: DatabaseSync,
  edits: readonly LinkEdit[],
  stale: readonly Placement[] = [],
  { kept = nothingKept, checked }: RelinkOptions = {},
): void {
  const changed = changedEdits(db, edits);
  const [bodiesBefore, namesBefore, fullNamesBefore] = [bodyRows(db), readBodyNames(db), fullBodyNames(db)];
  kept.restoreBusiness();
  const hasNewMeetings = db.prepare(`${notedSql} WHERE body_reason IS NULL`).get() !== undefined;
  const copies = changedCopies(db, changed);
  const mayMove =
    stale.length + copies.length > 0 || hasNewMeetings || changed.some(isOfBodies) || checked !== undefined;
  const dated = mayMove && !kept.restoreDates() ? writeDates(db, stale, checked) : [];
  const isFiled = kept.restoreFiling(dated);
  const moved = [...stale, ...copies, ...dated];
  // A build moves more meetings than a call takes arguments.
  for (const each of isFiled ? db.prepare(notedSql).all() : mayMove ? refile(db, edits, checked) : []) moved.push(each);
  unlinkMoved(db, distinct(moved, 'id'));
  moved.push(...writeVersions(db, moved, edits, checked, isFiled && kept.hasSameCandidates()));
  if (mayMove || changed.some(({ subject }) => subject === 'paper')) writePaperLinks(db, edits, checked);
  const renamed = Array.from(bodyRows(db).symmetricDifference(bodiesBefore), (row): Placement => JSON.parse(row));
  const changedMeetings = [...moved, ...db.prepare(notedSql).all()];
  relinkPeople(
    db,
    [...(kept.restorePeople(changedMeetings) ? [] : changedMeetings), ...renamed, ...reachOf(db, changed)],
    edits,
  );
  writeApprovals(db, fullNamesBefore);
  noteRenamed(db, namesBefore);
  writePayees(db, edits);
  relinkBusiness(db, edits);
}

/** They include those that have only gained or lost a version. */
const notedSql = 'SELECT id, scope, body_id, date FROM link_changes CROSS JOIN meetings ON id = meeting';

function refile(db: DatabaseSync, edits: readonly LinkEdit[], checked?: Checked): Placement[] {
  return withSignatures(db, edits.filter(isOfBodies), (signatures, recall) =>
    writeBodies(db, fileMeetings(signatures, edits, checked, recall), recall),
  );
}

const distinct = (places: readonly Placement[], column: string): string[] =>
  [...new Set(places.flatMap((row) => textOrNull(row[column]) ?? []))].sort();

/** Each as JSON, with the columns of a `Placement` and all that later steps read of a body. */
function bodyRows(db: DatabaseSync): Set<string> {
  const rows = db.prepare('SELECT * FROM bodies').all();
  return new Set(rows.map(({ id, ...columns }) => JSON.stringify({ ...columns, body_id: id })));
}

function relinkPeople(db: DatabaseSync, affected: readonly Placement[], edits: readonly LinkEdit[]): void {
  const bodiless = db.prepare(
    'SELECT id FROM meetings WHERE +body_id IS NULL AND id IN (SELECT value FROM json_each(?))',
  );
  const groups = [
    ...distinct(affected, 'body_id').map((id) => ({ body_id: id, only_meeting: null })),
    ...bodiless
      .all(JSON.stringify(distinct(affected, 'id')))
      .map(({ id }) => ({ body_id: null, only_meeting: String(id) })),
  ];
  for (const group of groups) writePeople(db, group, edits);
  writeOffices(db, groups, distinct(affected, 'scope'), edits);
  for (const scope of distinct(affected, 'scope')) linkAcrossBodies(db, scope);
}

/** No later step visits the people of a meeting that has gained a body. */
function unlinkMoved(db: DatabaseSync, meetings: readonly string[]): void {
  db.prepare(
    `DELETE FROM people WHERE only_meeting IN
      (SELECT id FROM meetings WHERE +body_id IS NOT NULL AND id IN (SELECT value FROM json_each(?)))`,
  ).run(JSON.stringify(meetings));
}
