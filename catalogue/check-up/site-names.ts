// Finds the open questions about the names that a website shows.
import type { DatabaseSync } from 'node:sqlite';
import { openDoubts } from './check-up.ts';
import { rowsOf } from './rows.ts';
import type { Doubt } from './schema.ts';

const kinds: readonly Doubt['kind'][] = [
  'unknown-organization',
  'inferred-organization',
  'unnamed-body',
  'duplicate-body',
  'duplicate-person',
  'ambiguous-name',
];

/** `published` are the ids of the site's documents. With `people`, it has a page for each member. */
export function questionsAboutSite(
  db: DatabaseSync,
  doubts: readonly Doubt[],
  published: readonly string[],
  people = false,
): Doubt[] {
  const shown = 'SELECT body_id FROM meeting_bodies WHERE meeting IN (SELECT value FROM json_each(?))';
  const idsOf = (sql: string): string[] =>
    rowsOf<{ id: string }>(db, sql, JSON.stringify(published)).map(({ id }) => id);
  const subjects = new Set([
    ...idsOf(`SELECT id FROM bodies WHERE id IN (${shown})`),
    ...(people ? idsOf(`SELECT id FROM people WHERE body_id IN (${shown})`) : []),
  ]);
  return doubts.filter((doubt) => kinds.includes(doubt.kind) && doubt.subjects.some((id) => subjects.has(id)));
}

/** `leftOut` are the ids of the documents that the site lacks. */
export function questionsAboutPublished(
  db: DatabaseSync,
  dismissed: ReadonlySet<string>,
  leftOut: readonly string[],
  people?: boolean,
): Doubt[] {
  const rows = rowsOf<{ id: string }>(
    db,
    'SELECT id FROM meetings WHERE id NOT IN (SELECT value FROM json_each(?))',
    JSON.stringify(leftOut),
  );
  return questionsAboutSite(
    db,
    openDoubts(db, dismissed),
    rows.map(({ id }) => id),
    people,
  );
}
