// Lists the minutes or the papers of an archive in groups of similar file names, the doubtful ones first.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { isPaperKind } from '#schemas/papers.ts';
import type { DocumentKind } from '#schemas/record.ts';
import { openDoubts } from '../check-up/check-up.ts';
import { rowsOf } from '../check-up/rows.ts';
import { isHeld } from '../tables/views.ts';
import { optionalText, pageSize, typedText, wordMatcher } from './parameters.ts';

export const side = z.enum(['minutes', 'papers']);
export type Side = z.infer<typeof side>;

export const fileGroupsQuery = z.strictObject({
  side,
  q: typedText.default('').describe('words in the path of a file'),
  cursor: z.coerce.number().int().min(0).default(0).describe('`next` of the previous page'),
  limit: pageSize(30),
});

const sortedFile = z.object({
  id: z.string(),
  name: z.string(),
  path: z.string(),
  date: optionalText,
  doubtful: z.boolean().describe('true if the check-up asks about its kind'),
});
export type SortedFile = z.infer<typeof sortedFile>;

export const fileGroups = z.object({
  files: z.int().describe('in all groups; a volume counts once'),
  groups: z.array(
    z.object({ pattern: z.string().describe('the names without numbers and months'), files: z.array(sortedFile) }),
  ),
  next: optionalText,
});
export type FileGroups = z.infer<typeof fileGroups>;

/** A series is its folder, a space and its pattern. */
const pattern = "substr(k.evidence ->> 'series', length(k.evidence ->> 'folder') + 2)";

export function listFileGroups(
  db: DatabaseSync,
  { side, q, cursor, limit }: z.infer<typeof fileGroupsQuery>,
  dismissed: ReadonlySet<string>,
): FileGroups {
  const doubtful = new Set(
    openDoubts(db, dismissed).flatMap(({ action, documents }) => (action === 'kind' ? documents[0]?.id : [])),
  );
  const hasWords = wordMatcher(q);
  const rows = rowsOf<Omit<SortedFile, 'doubtful'> & { pattern: string }>(
    db,
    `SELECT d.id, d.name, coalesce(d.path, d.name) AS path, m.date, ${pattern} AS pattern
      FROM link_kinds k JOIN documents d ON d.id = k.document JOIN meetings m ON m.id = d.id
      WHERE d.id = d.file_id AND ? = EXISTS (SELECT 1 FROM documents p WHERE p.file_id = d.id AND ${isHeld('p')})
      ORDER BY pattern, d.name, d.id`,
    Number(side === 'minutes'),
  );
  const files = rows.filter(({ path }) => hasWords(path)).map((row) => ({ ...row, doubtful: doubtful.has(row.id) }));
  const doubtfulFirst = files.toSorted((one, other) => Number(other.doubtful) - Number(one.doubtful));
  const groups = Array.from(
    Map.groupBy(doubtfulFirst, (file) => file.pattern),
    ([pattern, files]) => ({ pattern, files }),
  );
  const end = cursor + limit;
  return fileGroups.parse({
    files: files.length,
    groups: groups.slice(cursor, end),
    next: end < groups.length ? String(end) : null,
  });
}

/** The kind that a document's file gets on one side. Undefined for an unknown document. */
export function kindOnSide(db: DatabaseSync, id: string, to: Side): { file: string; kind: DocumentKind } | undefined {
  const [row] = rowsOf<{ file: string; kind: DocumentKind; named: DocumentKind | null }>(
    db,
    `SELECT file_id AS file, kind, evidence ->> 'named' AS named FROM documents JOIN link_kinds ON document = id WHERE id = ?`,
    id,
  );
  if (row === undefined) return undefined;
  const fitting = [row.kind, row.named].find((kind) => kind && isPaperKind(kind) === (to === 'papers'));
  return { file: row.file, kind: fitting ?? (to === 'papers' ? 'other' : 'minutes') };
}
