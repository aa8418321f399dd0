// Resolves the ids and names that users type for documents and items.
import type { DatabaseSync } from 'node:sqlite';
import { MinutebookError } from '#pipeline/system/errors.ts';

const maxListed = 10;

/** The only match. Otherwise throws `bad_args` with the matches, or with the advice if there are none. */
export function onlyMatch<Match extends { readonly id: string }>(
  matches: readonly Match[],
  what: string,
  typed: string,
  advice: string,
): Match {
  const [first, second] = matches;
  if (first === undefined)
    throw new MinutebookError('bad_args', `No ${what} matches ${JSON.stringify(typed)}. ${advice}`);
  if (second === undefined) return first;
  const ids = matches.map(({ id }) => id);
  const listed = `${ids.slice(0, maxListed).join(', ')}${ids.length > maxListed ? ', …' : ''}`;
  throw new MinutebookError('bad_args', `More than one ${what} matches ${JSON.stringify(typed)}. Use an id: ${listed}`);
}

/** The documents with this file name, end of a path or id prefix. Tables print prefixes with an ellipsis. */
export function documentsNamed(db: DatabaseSync, typed: string): { id: string }[] {
  const prefix = /^([0-9a-f]{4,64})…?$/.exec(typed.toLowerCase())?.[1] ?? null;
  return db
    .prepare(`SELECT id FROM documents JOIN meetings USING (id)
        WHERE name = ?1 OR instr(id, ?2) = 1 OR substr('/' || path, -length(?3)) = ?3 ORDER BY id`)
    .all(typed, prefix, `/${typed.replaceAll('\\', '/')}`)
    .map(({ id }) => ({ id: String(id) }));
}

export const findDocumentNamed = (db: DatabaseSync, typed: string): string =>
  onlyMatch(documentsNamed(db, typed), 'document', typed, 'Give a file name or an id prefix.').id;

/** The id of a document (`march.pdf`), an item (`march.pdf:4`, `9f2c.i3`) or an attachment (`march.pdf:i3.a1`). */
export function findTarget(db: DatabaseSync, typed: string): string {
  if (documentsNamed(db, typed).length > 0) return findDocumentNamed(db, typed);
  const [, minutes, attachment] = /^(.+?)[.:]((?:i\d{1,6}\.)?a\d{1,6})$/.exec(typed) ?? [];
  if (minutes) return `${findDocumentNamed(db, minutes)}.${attachment}`;
  const [, document, item] = /^(.+)(?:\.(?=i\d{1,6}$)|:)([^:]+)$/.exec(typed) ?? [];
  return document && item ? findItem(db, document, item) : findDocumentNamed(db, typed);
}

/** Finds an item by its id in the record (`i3`) or its printed number. */
export function findItem(db: DatabaseSync, document: string, item: string): string {
  const rows = db
    .prepare("SELECT id FROM items WHERE meeting = ?1 AND (id = ?1 || '.' || ?2 OR number = ?2) ORDER BY position")
    .all(findDocumentNamed(db, document), item);
  return onlyMatch(
    rows.map(({ id }) => ({ id: String(id) })),
    'item',
    item,
    'Give its printed number, or an id such as i3.',
  ).id;
}
