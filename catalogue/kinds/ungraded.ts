// Stores which papers have no grade, so that the catalogue counts grades as `import` and `status` do.
import type { DatabaseSync } from 'node:sqlite';
import { isReadPaper } from '#schemas/papers.ts';
import type { MinutesRecord } from '#schemas/record.ts';

export const ungradedDefinition =
  'CREATE TABLE ungraded_papers (document TEXT PRIMARY KEY REFERENCES documents(id) ON DELETE CASCADE) STRICT';

/** Takes the record under the kind that the catalogue has settled. */
export function ungradedWriter(db: DatabaseSync): (record: MinutesRecord) => void {
  const insert = db.prepare('INSERT INTO ungraded_papers VALUES (?)');
  return (record) => {
    if (isReadPaper(record)) insert.run(record.id);
  };
}
