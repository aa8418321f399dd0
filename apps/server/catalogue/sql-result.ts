// The response to a SQL query. The review app uses its type.
import * as z from 'zod';
import { limits } from '#catalogue/limits.ts';

export const sqlValue = z.union([z.string(), z.number(), z.null()]);

export const sqlResult = z.object({
  columns: z.array(z.string()),
  rows: z.array(z.array(sqlValue)),
  truncated: z
    .boolean()
    .describe(`true if there are more than ${limits.shownRows} rows, or very long ones; the CSV has all`),
});
export type SqlResult = z.infer<typeof sqlResult>;
