// Keeps the date and the body that a document prints, where a correction or metadata gives another.
import type { DatabaseSync } from 'node:sqlite';
import { correctionLog } from '#extractors/annotators/corrections/log.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { rowsOf } from '../check-up/rows.ts';

interface Given {
  readonly id: string;
  readonly file: string;
  readonly date: string | null;
  readonly body: string | null;
  readonly review: string;
}

const givenSql = `SELECT id, d.file_id AS file, m.document_date AS date, m.body, d.review FROM meetings m JOIN documents d USING (id)
  WHERE id IN (SELECT value FROM json_each(?)) AND (m.date_source IN ('correction', 'metadata') OR m.body_confirmed_by NOT NULL)`;

/** The message of a mismatch is all that a record keeps of the printed value. */
const printedIn = (message: string): string | undefined =>
  message.split(', but the document says "')[1]?.slice(0, -'".'.length);

/** Call it when the rows of the `incoming` documents are written. */
export async function writePrinted(db: DatabaseSync, store: Store, incoming: readonly string[]): Promise<void> {
  db.prepare(
    'DELETE FROM link_printed WHERE document IN (SELECT value FROM json_each(?)) OR document NOT IN (SELECT id FROM meetings)',
  ).run(JSON.stringify(incoming));
  const mismatch = db.prepare(
    "SELECT message FROM issues WHERE document = ? AND +code = 'METADATA_MISMATCH' AND path = ?",
  );
  const add = db.prepare('INSERT INTO link_printed VALUES (?, ?, ?)');
  for (const given of rowsOf<Given>(db, givenSql, JSON.stringify(incoming))) {
    const inputs = given.review === 'unreviewed' ? [] : await orCorruption(readInputs(store, given.file));
    const log = inputs instanceof Error ? [] : correctionLog(inputs);
    const changes = log.flatMap(({ undone, changes }) => (undone ? [] : changes));
    const [date = null, body = null] = (['date', 'body'] as const).map((role) => {
      // The corrections of a volume are of all its meetings, so this follows one value back.
      const corrected = changes.reduceRight((value, change) => {
        const isOwn = change.op === 'set' && change.role === role && change.values?.value === value;
        return isOwn ? String(change.before?.value ?? value) : value;
      }, given[role]);
      const printed = printedIn(String(mismatch.get(given.id, `/meeting/${role}`)?.message)) ?? corrected;
      return printed === given[role] ? null : printed;
    });
    if (date ?? body) add.run(given.id, date, body);
  }
}
