// Lists failed documents, a page at a time.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { errorCode } from '#schemas/failure.ts';
import { optionalText, pageSize, typedText } from './parameters.ts';

export const failuresQuery = z.strictObject({
  cursor: typedText.default('').describe('`next` of the previous page'),
  limit: pageSize(50),
});

const listedFailure = z.object({
  id: z.string(),
  name: z.string(),
  code: errorCode,
  message: z.string(),
  advice: z.string(),
  attempts: z.int(),
});
export type ListedFailure = z.infer<typeof listedFailure>;

export const failurePage = z.object({ failures: z.array(listedFailure), next: optionalText });
export type FailurePage = z.infer<typeof failurePage>;

export function listFailures(db: DatabaseSync, { cursor, limit }: z.infer<typeof failuresQuery>): FailurePage {
  const rows = db
    .prepare(
      'SELECT d.id, d.name, f.* FROM failures f JOIN documents d ON d.id = f.document WHERE f.document > ? ORDER BY f.document LIMIT ?',
    )
    .all(cursor, limit + 1);
  const failures = rows.slice(0, limit).map((row) => listedFailure.parse(row));
  return { failures, next: rows.length > limit ? (failures.at(-1)?.id ?? null) : null };
}
