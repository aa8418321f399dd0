// Restricts a SQLite connection to reading.
import { constants, type DatabaseSync } from 'node:sqlite';
import { MinutebookError } from '#pipeline/system/errors.ts';

const reading: ReadonlySet<number> = new Set([
  constants.SQLITE_SELECT,
  constants.SQLITE_READ,
  constants.SQLITE_RECURSIVE,
]);

/** Pragmas that describe tables; all others could change how the file is read. */
const describing = new Set([
  'table_info',
  'table_xinfo',
  'table_list',
  'index_list',
  'index_info',
  'foreign_key_list',
  'data_version',
]);

/** Functions with access beyond the database. */
const unsafeFunctions = new Set(['load_extension', 'fts3_tokenizer']);

/**
 * Installs the read-only authoriser. Without it a query could still attach another file of the same user,
 * which a read-only file and `query_only` do not prevent.
 */
export function restrictToReads(db: DatabaseSync): void {
  db.setAuthorizer((action, first, second) =>
    isReading(action, first, second) ? constants.SQLITE_OK : constants.SQLITE_DENY,
  );
}

/**
 * The storage of a full-text index keeps deleted words, such as a name that was masked later. The authoriser cannot
 * protect it: FTS5 must read it, and the columns of a natural join are not reported. A table's name has no escapes, so
 * a query that reads it has it as a word.
 */
export function refuseInternalTables(db: DatabaseSync, sql: string): void {
  const words = new Set(sql.toLowerCase().split(/\W/));
  const internal = db
    .prepare(`SELECT name FROM (SELECT name FROM sqlite_schema WHERE type = 'table' UNION SELECT name FROM pragma_module_list)
      WHERE name NOT IN (SELECT place FROM column_notes) AND name NOT IN ('column_notes', 'search_index', 'search_items')
        AND name NOT GLOB 'json*'`)
    .all()
    .find(({ name }) => words.has(String(name)));
  if (internal) throw new MinutebookError('bad_args', `the table ${internal.name} is internal`);
}

function isReading(action: number, first: string | null, second: string | null): boolean {
  if (reading.has(action)) return true;
  if (action === constants.SQLITE_FUNCTION) return !unsafeFunctions.has((second ?? '').toLowerCase());
  return action === constants.SQLITE_PRAGMA && describing.has((first ?? '').toLowerCase());
}
