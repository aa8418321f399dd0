// Marks the preferred version of each meeting.
import { hash } from 'node:crypto';
import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { entriesOfMeetings } from '../search/definitions.ts';
import { wordsOf } from '../search/folding.ts';
import type { Placement } from './bodies/writing.ts';
import { textOrNull } from './values.ts';
import { linkVersions, type Version } from './versions.ts';

type Row = Record<string, SQLOutputValue>;

const preference = `d.kind = 'decision-list',
  CASE d.approval WHEN 'corrected' THEN 0 WHEN 'approved' THEN 1 WHEN 'provisional' THEN 3 WHEN 'draft' THEN 4 ELSE 2 END,
  d.failed_pages, 2 * d.ocr_pages > d.pages, d.created_at DESC, d.characters DESC, d.id`;

/** Relinks the documents of each affected body and day. */
export function writeVersions(db: DatabaseSync, affected: readonly Placement[]): void {
  const documents = db.prepare(
    `SELECT m.id, m.start_time, m.number, m.classification, m.superseded_by, m.meeting_key, m.version_reason, d.kind, d.characters
      FROM meetings m JOIN documents d ON d.id = m.id WHERE +m.scope IS ? AND +m.body_id IS ? AND m.date IS ? ORDER BY ${preference}`,
  );
  const update = db.prepare(
    'UPDATE meetings SET preferred = ?1 IS NULL, superseded_by = ?1, meeting_key = ?2, version_reason = ?3 WHERE id = ?4',
  );
  const updateIndex = db.prepare(
    `UPDATE search_items SET preferred = ?1 IS NULL WHERE item IN (${entriesOfMeetings('m.id = ?2')})`,
  );
  const read = versionReader(db);
  const write = (rows: readonly Row[], isIdentified: boolean): void => {
    const links = rows.length > 1 ? linkVersions(rows.map(read), isIdentified) : null;
    for (const row of rows) {
      const id = String(row.id);
      const { supersededBy = null, meetingKey = id, reason = null } = links?.get(id) ?? {};
      if (row.superseded_by === supersededBy && row.meeting_key === meetingKey && row.version_reason === reason)
        continue;
      update.run(supersededBy, meetingKey, reason, id);
      updateIndex.run(supersededBy, id);
    }
  };
  const days = new Map(affected.map((row) => [`${row.scope} ${row.body_id} ${row.date}`, row]));
  for (const { scope = null, body_id: body = null, date = null } of days.values()) {
    const rows = documents.all(scope, body, date);
    if (date !== null) write(rows, body !== null);
    else for (const copies of identicalTexts(rows, read)) write(copies, false);
  }
}

/** Annual meetings can repeat each other almost word for word, so undated documents must be identical. */
function identicalTexts(rows: readonly Row[], read: (row: Row) => Version): Row[][] {
  return [...Map.groupBy(rows, ({ characters }) => characters).values()].flatMap((same) =>
    same.length === 1
      ? [same]
      : [...Map.groupBy(same, (row) => hash('sha256', [...read(row).shingles].join())).values()],
  );
}

function versionReader(db: DatabaseSync): (row: Row) => Version {
  const items = db.prepare(
    `SELECT number, title, case_number, level, (SELECT group_concat(text, ' ' ORDER BY position) FROM sections WHERE item = i.id) AS text
      FROM items i WHERE meeting = ? ORDER BY position`,
  );
  return (row) => {
    const rows = items.all(String(row.id));
    const words = rows.flatMap(({ title, text }) => wordsOf(`${title}\n${text ?? ''}`, 'und'));
    return {
      id: String(row.id),
      isAgenda: row.kind === 'agenda',
      header: [row.start_time, row.number, row.classification].map(textOrNull),
      headings: rows
        .filter(({ level }) => level === 1)
        .map((item) => ({
          number: textOrNull(item.number),
          title: String(item.title),
          caseNumber: textOrNull(item.case_number),
        })),
      shingles: new Set(words.map((word, index) => `${word} ${words[index + 1] ?? ''}`)),
    };
  };
}
