// Finds the versions of a file's meetings that are in other files.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';

export const otherVersion = z.strictObject({
  id: z.string(),
  path: z.string(),
  date: z.string().nullable(),
  restricted: z.boolean(),
});
export type OtherVersion = z.infer<typeof otherVersion>;

export function otherVersions(db: DatabaseSync, fileIds: readonly string[]): OtherVersion[] {
  return db
    .prepare(
      `WITH files AS (SELECT value FROM json_each(?)),
        preferred AS (SELECT coalesce(superseded_by, id) FROM documents JOIN meetings USING (id) WHERE file_id IN files)
      SELECT id, coalesce(path, name) AS path, date, restricted FROM meetings JOIN documents USING (id)
        WHERE (id IN preferred OR superseded_by IN preferred) AND file_id NOT IN files ORDER BY 2, 1`,
    )
    .all(JSON.stringify(fileIds))
    .map((row) => otherVersion.parse({ ...row, restricted: row.restricted === 1 }));
}
