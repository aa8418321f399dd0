// Counts the poorly read pages of an archive. The start page asks for that, so it must not take a look at every record.
import type { DatabaseSync } from 'node:sqlite';
import type { MinutesRecord } from '#schemas/record.ts';

export const poorPagesDefinition = `CREATE TABLE poor_pages (document TEXT NOT NULL REFERENCES documents(id) ON DELETE CASCADE,
  page INTEGER NOT NULL, second_engine INTEGER NOT NULL, PRIMARY KEY (document, page)) STRICT`;

export function poorPageWriter(db: DatabaseSync): (record: MinutesRecord) => void {
  const insert = db.prepare('INSERT OR IGNORE INTO poor_pages VALUES (?, ?, ?)');
  return ({ id, extraction: { coverage } }) => {
    for (const page of coverage.poorPages ?? [])
      insert.run(id, page, Number(coverage.secondEnginePages?.includes(page) ?? false));
  };
}

/** A page that two meetings of a volume share counts once. */
export function countPoorPages(db: DatabaseSync): { poorPages: number; stillPoorPages: number } {
  const counts = db
    .prepare(
      `SELECT count(*) AS poor, total(again) AS still FROM (SELECT max(second_engine) AS again
        FROM poor_pages p CROSS JOIN documents d ON d.id = p.document GROUP BY d.file_id, p.page)`,
    )
    .get();
  return { poorPages: Number(counts?.poor), stillPoorPages: Number(counts?.still) };
}
