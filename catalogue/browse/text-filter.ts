// The text filter of the document list. One narrow table in list order holds the folded text, so a scan needs no join.
import type { DatabaseSync, SQLInputValue } from 'node:sqlite';
import type { DocumentRows } from '../rows/record-rows.ts';
import { foldCase } from './parameters.ts';

export type Condition = [sql: string, ...values: SQLInputValue[]];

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

/** Conditions on `filter_texts t`. The names of resolved bodies are looked up now, because any import can change them. */
export function textConditions(db: DatabaseSync, typed: string): Condition[] {
  const bodies = db
    .prepare("SELECT id, concat_ws(' ', name, organization) AS text FROM bodies")
    .all()
    .map(({ id, text }) => ({ id, text: foldCase(String(text)) }));
  const ofBodies = 'SELECT id FROM meetings WHERE body_id IN (SELECT value FROM json_each(?))';
  return [...new Set(foldCase(typed).split(/\s/))].map((word) => {
    const named = bodies.filter(({ text }) => text.includes(word)).map(({ id }) => id);
    return named.length === 0
      ? ['instr(t.text, ?)', word]
      : [`(instr(t.text, ?) OR t.id IN (${ofBodies}))`, word, JSON.stringify(named)];
  });
}
