// The spending of each body by year and currency.
import * as z from 'zod';
import { listSpending } from '../../../catalogue/browse/spending.ts';
import { findSubject, listSubjects } from '../../../catalogue/links/edits/subjects.ts';
import { portable } from '../../../catalogue/portable.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import type { TaskContext } from '../../archive/context.ts';
import { defineTask, publicFlag } from '../task.ts';

const input = z.strictObject({ body: z.string().optional(), year: z.string().optional(), public: publicFlag });

export const spending = defineTask({
  input,
  async run(context, options) {
    const { body, year } = await spendingFilter(context, options);
    const all = await context.catalogue.read(options.public, portable(listSpending));
    return { ...all, years: all.years.filter((row) => (!body || row.bodyId === body) && (!year || row.year === year)) };
  },
});

/** Checks the year, and finds the id of the body. */
export async function spendingFilter(
  { catalogue }: TaskContext,
  { body, year, public: isPublic }: z.output<typeof input>,
): Promise<Record<'body' | 'year', string | undefined>> {
  if (year !== undefined && !/^\d{4}$/u.test(year))
    throw new MinutebookError('bad_args', 'Write the year with four digits, such as 2024.');
  const id =
    body && (await catalogue.read(isPublic, (db) => findSubject(db, listSubjects(db, 'body'), 'body', body).id));
  return { body: id, year };
}
