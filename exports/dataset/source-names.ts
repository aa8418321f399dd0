// Takes file names and web addresses out of a public dataset where they may abbreviate a masked name, as the website does.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { inputsOfVersion } from '#pipeline/store/records/versions.ts';
import { maskedName } from '#schemas/redacted-text.ts';

const texts = [
  ['sections', 'text'],
  ['passages', 'text'],
  ['items', 'title'],
  ['attendance', 'verbatim'],
  ['attachments', 'name'],
];
const withBars = texts.map(([table, column]) => `SELECT substr(id, 1, 64) FROM ${table} WHERE instr(${column}, ?1)`);

/** The ids of the files in a public catalogue that show a mask, or whose edits may have one in a withheld item. */
export function maskedFiles(db: DatabaseSync): string[] {
  const sql = `SELECT file_id AS file, version, id IN (${withBars.join(' UNION ')}) AS hasBars FROM documents
    WHERE hasBars OR withheld_items > 0`;
  return rowsOf<{ file: string; version: string; hasBars: number }>(db, sql, maskedName.charAt(0))
    .filter(({ version, hasBars }) => hasBars || inputsOfVersion(version))
    .map(({ file }) => file);
}

/** `db` has the selected rows. */
export function removeSourceNames(db: DatabaseSync, files: readonly string[]): void {
  const own = 'file_id IN (SELECT value FROM json_each(?1))';
  db.prepare(
    `UPDATE documents SET name = ?2, path = ?2, source_url = NULL, supplied = json_remove(supplied, '$.sourceUrl') WHERE ${own}`,
  ).run(JSON.stringify(files), `${maskedName}.pdf`);
  db.prepare(`UPDATE attachments SET url = NULL WHERE meeting IN (SELECT id FROM documents WHERE ${own})`).run(
    JSON.stringify(files),
  );
}
