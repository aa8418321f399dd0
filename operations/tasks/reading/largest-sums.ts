// The largest sums that nobody has confirmed: of one currency, or of each.
import * as z from 'zod';
import { largestQuery, listLargest } from '../../../catalogue/browse/largest-sums.ts';
import { listSpending } from '../../../catalogue/browse/spending.ts';
import { portable } from '../../../catalogue/portable.ts';
import { defineTask } from '../task.ts';
import { spending, spendingFilter } from './spending.ts';

export const largestSums = defineTask({
  input: largestQuery,
  async run({ catalogue }, query) {
    // A sum that has just been confirmed must not be offered again.
    await catalogue.caughtUp();
    return catalogue.read(false, portable(listLargest, query));
  },
});

/** For each currency. Most of them are rightly left out. */
const offeredLeftOut = 5;

export const largestByCurrency = defineTask({
  input: spending.input
    .pick({ organization: true, body: true, year: true })
    .extend({ counted: z.boolean().default(false) }),
  async run(context, options) {
    const filter = await spendingFilter(context, { ...options, public: false });
    const { organization } = options;
    const query = largestQuery.parse({ ...filter, organization, status: options.counted ? 'counted' : undefined });
    const currencies = await context.catalogue.read(false, (db) =>
      listSpending(db, undefined, organization).currencies.map((currency) => {
        const own = { ...query, currency: currency ?? undefined };
        const leftOutSums = options.counted
          ? []
          : listLargest(db, { ...own, status: 'left-out', limit: offeredLeftOut }).sums;
        return { currency, ...listLargest(db, own), leftOutSums };
      }),
    );
    return {
      currencies: currencies.filter(
        ({ total, openTotal, leftOutSums }) => total !== 0 || openTotal !== 0 || leftOutSums.length > 0,
      ),
    };
  },
});
