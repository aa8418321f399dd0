// Marks the preferred version of each meeting, and numbers the parts of one that is in several files.
import { hash } from 'node:crypto';
import type { DatabaseSync } from 'node:sqlite';
import type { Checked } from '../../pipeline/public/protected-store.ts';
import { isPaperKind } from '../../schemas/papers.ts';
import { entriesOfMeetings } from '../search/definitions.ts';
import type { Placement } from './bodies/writing.ts';
import { documentAnchor, type LinkEdit } from './edits/repository.ts';
import { isNamedDraft } from './papers/names.ts';
import { textOrNull } from './values.ts';
import { linkVersions, soleLink } from './version-linking.ts';
import { type Row, type VersionReader, versionReader } from './version-reading.ts';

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

const written = [
  'superseded_by',
  'meeting_key',
  'version_reason',
  'same_day_as',
  'version_warning',
  'part',
  'extract',
  'extract_of',
];

/** Relinks the documents of each affected organization and day, and of the days whose standing wording they show. */
export function writeVersions(
  db: DatabaseSync,
  affected: readonly Placement[],
  edits: readonly LinkEdit[],
  checked?: Checked,
): void {
  const declared = edits.flatMap((edit) => (edit.subject === 'copy' ? edit.targets : []));
  const areCopies = (...ids: string[]): boolean =>
    declared.some(({ documents }) => ids.every((id) => documents.includes(documentAnchor(id))));
  const documents = db.prepare(
    `SELECT m.id, m.body, m.body_id, m.date, m.start_time, m.number, m.classification, m.previous_meeting, m.end_time,
      m.next_meeting, m.title, d.language, ${written.map((column) => `m.${column}`).join(', ')},
      d.withheld_items, d.kind, d.path, d.characters, ${statusRank} AS status_rank
      FROM meetings m JOIN documents d ON d.id = m.id WHERE +m.scope IS ? AND m.date IS ? ORDER BY ${preference}`,
  );
  const update = db.prepare(
    `UPDATE meetings SET preferred = ?1 IS NULL, ${written.map((column, at) => `${column} = ?${at + 1}`).join(', ')} WHERE id = ?${written.length + 1}`,
  );
  const updateIndex = db.prepare(
    `UPDATE search_items SET preferred = ?1 IS NULL WHERE item IN (${entriesOfMeetings('m.id = ?2')})`,
  );
  const reader = versionReader(db);
  const write = (rows: readonly Row[], isDated: boolean): void => {
    const links =
      rows.length > 1 ? linkVersions(withDraftNames(rows, checked).map(reader.versionOf), isDated, areCopies) : null;
    for (const row of rows) {
      const id = String(row.id);
      const link = links?.get(id) ?? soleLink(id, isPaperKind(row.kind));
      const { supersededBy, meetingKey, reason, rival, part, isExtract, extractOf } = link;
      const values = [
        supersededBy,
        meetingKey,
        reason,
        rival,
        rival && sameDayWarning,
        part,
        Number(isExtract),
        extractOf,
      ];
      if (written.every((column, index) => row[column] === values[index])) continue;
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
