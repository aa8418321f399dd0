// The spending of each body by year and currency, and of each payee or topic.
import * as z from 'zod';
import { listPayees } from '../../../catalogue/browse/payees.ts';
import { listLeftOut, listSpending } from '../../../catalogue/browse/spending.ts';
import {
  type SpendingScope,
  type SpendingYear,
  type SpendingYears,
  spendingOptions,
} from '../../../catalogue/browse/spending-schema.ts';
import { listTopicSpending } from '../../../catalogue/browse/topic-spending.ts';
import { missingIn } from '../../../catalogue/check-up/missing/list.ts';
import { findBody } from '../../../catalogue/links/edits/subjects.ts';
import { portable } from '../../../catalogue/portable.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { datesOf } from '../../../schemas/missing-meeting.ts';
import type { TaskContext } from '../../archive/context.ts';
import { defineTask, publicFlag } from '../task.ts';

const input = z.strictObject({ ...spendingOptions.shape, public: publicFlag });

export const spending = defineTask({
  input,
  async run(context, options): Promise<SpendingYears> {
    const { body, year } = await spendingFilter(context, options);
    const { organization } = options;
    const scope: SpendingScope = {
      organization,
      body: body || undefined,
      from: year ?? options.from,
      until: year ?? options.until,
      topic: options.topic,
    };
    const { from, until } = scope;
    if (from && until && from > until)
      throw new MinutebookError('bad_args', `The period ends in ${until}, before it begins in ${from}.`);
    const all = await context.catalogue.read(options.public, portable(listSpending, scope.topic, organization));
    const isChosen = (row: Pick<SpendingYear, 'bodyId' | 'year'>): boolean =>
      (!body || row.bodyId === body) &&
      (!from || (row.year !== null && row.year >= from)) &&
      (!until || (row.year !== null && row.year <= until));
    const years = all.years.filter(isChosen);
    const missing = options.public
      ? {}
      : await missingIn(context.store, (use) => context.catalogue.read(false, use), { organization });
    const missingMeetings = (missing.missingMeetings ?? []).filter((meeting) =>
      datesOf(meeting).some((date) => isChosen({ bodyId: meeting.bodyId, year: date.slice(0, 4) })),
    );
    const result: SpendingYears = {
      ...all,
      years,
      leftOut: all.leftOut.filter(isChosen),
      ...(missingMeetings.length > 0 && { missingMeetings }),
    };
    if (options.list) result.leftOutSums = await context.catalogue.read(options.public, portable(listLeftOut, scope));
    if (options.countBy === 'payee')
      result.payees = await context.catalogue.read(options.public, portable(listPayees, scope));
    if (options.countBy !== 'topic' && options.topic === undefined) return result;
    const { topics, ...coverage } = await context.catalogue.read(options.public, portable(listTopicSpending, scope));
    return { ...result, ...coverage, ...(options.countBy === 'topic' && { topics }) };
  },
});

/** Checks the years, and finds the id of the body. */
export async function spendingFilter(
  { catalogue }: TaskContext,
  { organization, body, year, from, until, public: isPublic }: z.output<typeof input>,
): Promise<Record<'body' | 'year', string | undefined>> {
  if ([year, from, until].some((each) => each !== undefined && !/^\d{4}$/u.test(each)))
    throw new MinutebookError('bad_args', 'Write the year with four digits, such as 2024.');
  if (year !== undefined && (from ?? until) !== undefined)
    throw new MinutebookError('bad_args', 'Give either one year, or the first and the last.');
  const id = body && (await catalogue.read(isPublic, (db) => findBody(db, body, organization)));
  return { body: id, year };
}
