// The text filter of the document list. One narrow table in list order holds the folded text, so a scan needs no join.
import type { DatabaseSync, SQLInputValue } from 'node:sqlite';
import type { DocumentRows } from '../rows/record-rows.ts';
import { foldCase } from './parameters.ts';

export type Condition = [sql: string, ...values: SQLInputValue[]];

/** A word that names the body of this many meetings soon fills a page, so listing them all would cost more. */
const maxListed = 5_000;

export function filterTextWriter(db: DatabaseSync): (rows: DocumentRows) => void {
  const insert = db.prepare('INSERT INTO filter_texts VALUES (?, ?, ?)');
  return ({ documents: [document], meetings: [meeting] }) => {
    if (!document || !meeting) return;
    const fields = [
      document.name,
      document.path,
      document.shelf_mark,
      meeting.body,
      meeting.organization,
      meeting.date,
    ];
    insert.run(meeting.date ?? '', meeting.id, foldCase(fields.join(' ')));
  };
}

/** Conditions on `filter_texts t` and `meetings m`. Resolved names are looked up now, since imports change them. */
export function textConditions(db: DatabaseSync, typed: string): Condition[] {
  const bodies = db
    .prepare("SELECT id, concat_ws(' ', name, organization) AS text FROM bodies")
    .all()
    .map(({ id, text }) => ({ id, text: foldCase(String(text)) }));
  const given = '(SELECT value FROM json_each(?))';
  const meetings = db.prepare(`SELECT meeting AS id FROM meeting_bodies WHERE body_id IN ${given} LIMIT ${maxListed}`);
  return [...new Set(foldCase(typed).split(/\s/))].map((word) => {
    const named = JSON.stringify(bodies.filter(({ text }) => text.includes(word)).map(({ id }) => id));
    const ids = meetings.all(named).map(({ id }) => id);
    if (ids.length === 0) return ['instr(t.text, ?)', word];
    return ids.length < maxListed
      ? [`(instr(t.text, ?) OR t.id IN ${given})`, word, JSON.stringify(ids)]
      : [
          `(instr(t.text, ?) OR EXISTS (SELECT 1 FROM meeting_bodies WHERE meeting = m.id AND +body_id IN ${given}))`,
          word,
          named,
        ];
  });
}
