// Marks the preferred version of each meeting.
import { hash } from 'node:crypto';
import type { DatabaseSync } from 'node:sqlite';
import type { Checked } from '../../pipeline/public/protected-store.ts';
import { entriesOfMeetings } from '../search/definitions.ts';
import type { Placement } from './bodies/writing.ts';
import { isNamedDraft } from './papers/names.ts';
import { textOrNull } from './values.ts';
import { type Row, type VersionReader, versionReader } from './version-reading.ts';
import { linkVersions } from './versions.ts';

export const statusRank = `10 * (d.kind = 'decision-list') +
  CASE d.approval WHEN 'corrected' THEN 0 WHEN 'approved' THEN 1 WHEN 'provisional' THEN 3 WHEN 'draft' THEN 4 ELSE 2 END`;
export const preference =
  'status_rank, d.failed_pages, 2 * d.ocr_pages > d.pages, d.created_at DESC, d.characters DESC, d.id';

/** A file that is named as a draft follows all others of its kind, whatever its pages say. */
function withDraftNames(rows: readonly Row[], checked?: Checked): Row[] {
  // Public output has no folders, and the website no file names.
  const isDraft = ({ id, path }: Row): boolean =>
    checked ? checked[String(id)]?.isNamedDraft === true : isNamedDraft(String(path));
  return rows.map((row) => (isDraft(row) ? { ...row, status_rank: Number(row.status_rank) + 5 } : row));
}

const sameDayWarning = 'another meeting of the body has the same date, but other business';

/** Relinks the documents of each affected organization and day, and of the days whose standing wording they show. */
export function writeVersions(db: DatabaseSync, affected: readonly Placement[], checked?: Checked): void {
  const documents = db.prepare(
    `SELECT m.id, m.body, m.body_id, m.date, m.start_time, m.number, m.classification, m.previous_meeting, m.end_time,
      m.next_meeting, m.superseded_by, m.meeting_key, m.version_reason, m.version_warning, m.same_day_as,
      d.kind, d.path, d.characters, ${statusRank} AS status_rank
      FROM meetings m JOIN documents d ON d.id = m.id WHERE +m.scope IS ? AND m.date IS ? ORDER BY ${preference}`,
  );
  const update = db.prepare(
    `UPDATE meetings SET preferred = ?1 IS NULL, superseded_by = ?1, meeting_key = ?2, version_reason = ?3,
      same_day_as = ?4, version_warning = ?5 WHERE id = ?6`,
  );
  const updateIndex = db.prepare(
    `UPDATE search_items SET preferred = ?1 IS NULL WHERE item IN (${entriesOfMeetings('m.id = ?2')})`,
  );
  const reader = versionReader(db);
  const write = (rows: readonly Row[], isDated: boolean): void => {
    const links = rows.length > 1 ? linkVersions(withDraftNames(rows, checked).map(reader.versionOf), isDated) : null;
    for (const row of rows) {
      const id = String(row.id);
      const { supersededBy = null, meetingKey = id, reason = null, rival = null } = links?.get(id) ?? {};
      const values = [supersededBy, meetingKey, reason, rival, rival && sameDayWarning];
      const old = [row.superseded_by, row.meeting_key, row.version_reason, row.same_day_as, row.version_warning];
      if (values.every((value, index) => value === old[index])) continue;
      update.run(...values, id);
      updateIndex.run(supersededBy, id);
    }
  };
  for (const [scope, date] of daysOf(affected, reader)) {
    const rows = documents.all(scope, date);
    if (date !== null) write(rows, true);
    else for (const copies of identicalTexts(rows, reader)) write(copies, false);
  }
}

type ScopeAndDate = readonly [string | null, string | null];

function daysOf(affected: readonly Placement[], { daysAround }: VersionReader): ScopeAndDate[] {
  const days = affected.flatMap((row) => {
    const [scope, date] = [textOrNull(row.scope), textOrNull(row.date)];
    const around = daysAround(textOrNull(row.body_id), date).map((day) => day.date);
    return [date, ...around].map((each): ScopeAndDate => [scope, each]);
  });
  return [...new Map(days.map((day) => [day.join(' '), day])).values()];
}

/** Annual meetings can repeat each other almost word for word, so undated documents must be identical. */
function identicalTexts(rows: readonly Row[], { versionOf }: VersionReader): Row[][] {
  return [...Map.groupBy(rows, ({ characters, body_id: body }) => `${characters} ${body}`).values()].flatMap((same) =>
    same.length === 1
      ? [same]
      : [...Map.groupBy(same, (row) => hash('sha256', [...versionOf(row).content().shingles].join())).values()],
  );
}
