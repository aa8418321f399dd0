// Finds the versions of a file's meetings that are in other files, and what restricting or removing the file does to them.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { rowsOf } from '../check-up/rows.ts';
import { type EarlierVersion, earlierVersions } from './lists.ts';

export const otherVersion = z.strictObject({
  id: z.string(),
  path: z.string(),
  date: z.string().nullable(),
  restricted: z.boolean(),
  followsRestriction: z.boolean().describe('the public loses it too if the file is restricted'),
  onRemoval: z.enum(['erased', 'withheld', 'stays']).describe('what happens to it if the file is removed'),
});
export type OtherVersion = z.infer<typeof otherVersion>;

type Row = Pick<OtherVersion, 'id' | 'path' | 'date'> & { restricted: number; file: string };

export function otherVersions(db: DatabaseSync, fileIds: readonly string[]): OtherVersion[] {
  const idsIn = (files: readonly string[]): string[] =>
    rowsOf<{ id: string }>(
      db,
      'SELECT id FROM documents WHERE file_id IN (SELECT value FROM json_each(?))',
      JSON.stringify(files),
    ).map(({ id }) => id);
  const rows = rowsOf<Row>(
    db,
    `WITH files AS (SELECT value FROM json_each(?)),
        preferred AS (SELECT coalesce(superseded_by, id) FROM documents JOIN meetings USING (id) WHERE file_id IN files)
      SELECT id, coalesce(path, name) AS path, date, restricted, file_id AS file FROM meetings JOIN documents USING (id)
        WHERE (id IN preferred OR superseded_by IN preferred) AND file_id NOT IN files ORDER BY 2, 1`,
    JSON.stringify(fileIds),
  );
  if (rows.length === 0) return [];
  const [own, all] = [new Set(idsIn(fileIds)), earlierVersions(db)];
  const earlier = new Map(all.filter(({ successor }) => own.has(successor)).map((each) => [each.id, each]));
  const successors = new Set(
    all.flatMap(({ id, successor, cameFirst }) => (own.has(id) && cameFirst ? successor : [])),
  );
  const isOutdated = (version?: EarlierVersion): boolean => !!version && (version.isReplaced || version.isDraft);
  return rows.map(({ file, restricted, ...row }) => {
    const version = earlier.get(row.id);
    // What only came first may be the original of a duplicate, so it is not erased unasked.
    const isErased = idsIn([file]).every((id) => isOutdated(earlier.get(id)));
    return {
      ...row,
      restricted: restricted === 1,
      followsRestriction: version ? !version.mayBeOpenEdition : successors.has(row.id),
      onRemoval: isErased ? 'erased' : isOutdated(version) || version?.cameFirst ? 'withheld' : 'stays',
    };
  });
}
