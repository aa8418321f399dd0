// Reads sums, cases, people and statistics from the catalogue.

import * as z from 'zod';
import { caseById, casesQuery, findCases } from '#catalogue/browse/cases.ts';
import { compareOrganizations, comparisonQuery } from '#catalogue/browse/comparison.ts';
import type { Comparison } from '#catalogue/browse/comparison-schema.ts';
import { largestQuery, listLargest } from '#catalogue/browse/largest-sums.ts';
import { filtersOf } from '#catalogue/browse/matching-items.ts';
import { listOpenMatters, openMattersQuery } from '#catalogue/browse/open-matters.ts';
import { listPayees } from '#catalogue/browse/payees.ts';
import { listPeople, peopleQuery } from '#catalogue/browse/people.ts';
import { personById } from '#catalogue/browse/person.ts';
import { listRecurringSums, recurringSumsQuery } from '#catalogue/browse/recurring-sums.ts';
import { listSimilar, similarQuery } from '#catalogue/browse/similar.ts';
import {
  amountSelection,
  amountsQuery,
  amountTable,
  listAmounts,
  listLeftOut,
  listSpending,
} from '#catalogue/browse/spending.ts';
import {
  type SpendingScope,
  type SpendingYear,
  type SpendingYears,
  scopeQuery,
  spendingOptions,
} from '#catalogue/browse/spending-schema.ts';
import { listTopicSpending } from '#catalogue/browse/topic-spending.ts';
import { caseThreads } from '#catalogue/case-thread.ts';
import { missingIn } from '#catalogue/check-up/missing/list.ts';
import { similarItems } from '#catalogue/facets/similar.ts';
import { findBody, givenBody, givenOrganization } from '#catalogue/links/edits/subjects.ts';
import { findItem } from '#catalogue/lookup.ts';
import { searchName } from '#catalogue/news/schema.ts';
import { peopleNamed } from '#catalogue/person-account.ts';
import { portable } from '#catalogue/portable.ts';
import { searchOptions } from '#catalogue/search/options.ts';
import { type Statistics, statisticsOf } from '#catalogue/statistics.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { datesOf } from '#schemas/missing-meeting.ts';
import { organizationFilter } from '#schemas/organization.ts';
import type { TaskContext } from '../archive/context.ts';
import { findFollowed } from './news.ts';
import { defineQuery, defineTask, InputError, publicFlag } from './task.ts';

export const amounts = defineQuery(amountsQuery, listAmounts);

/** All counted, unknown and left-out amounts as a table, with its column names in the first row. */
export const amountRows = defineTask({
  input: scopeQuery.extend({ topic: spendingOptions.shape.topic, amounts: amountSelection, public: publicFlag }),
  run: ({ catalogue }, input) => catalogue.read(input.public, portable(amountTable, input.amounts, input)),
});

// The largest sums that nobody has confirmed: of one currency, or of each.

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

export const recurringSums = defineQuery(recurringSumsQuery, listRecurringSums);

const input = z.strictObject({ ...spendingOptions.shape, public: publicFlag });

/** The spending of each body by year and currency, and of each payee or topic. */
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

export const caseList = defineQuery(casesQuery, findCases);

/** Every meeting that handled the cases with a number, or with the start of one. */
export const caseHistories = defineQuery(z.strictObject({ number: z.string() }), (db, { number }) =>
  caseThreads(db, number),
);

/** The timeline of one case. */
export const caseTimeline = defineQuery(z.strictObject({ id: z.string() }), (db, { id }) => caseById(db, id));

/** The postponed and referred matters of which no later mention was found. */
export const openMatters = defineQuery(
  openMattersQuery.extend({
    limit: z
      .int()
      .min(1)
      .default(Number.MAX_SAFE_INTEGER - 1),
  }),
  listOpenMatters,
);

/** Everyone with a full or partial name, with their attendance, offices, votes and dissent. */
export const findPeople = defineQuery(
  z.strictObject({ name: z.string(), organization: organizationFilter }),
  (db, { name, organization }) => peopleNamed(db, name, organization),
);

/** The names that a user gave a meeting's organization and body. */
export const givenNames = defineQuery(z.strictObject({ id: z.string() }), (db, { id }) => ({
  name: givenOrganization(db, id),
  body: givenBody(db, id),
}));

export const peoplePage = defineQuery(peopleQuery, listPeople);

/** The attendance, offices, votes and dissent of one person. */
export const person = defineQuery(z.strictObject({ id: z.string() }), (db, { id }) => personById(db, id));

/** The items most similar to one that is named by its document and number. */
export const similar = defineQuery(
  z.strictObject({
    document: z.string(),
    item: z.string().default('i1'),
    limit: z.int().min(1).max(1_000).default(10),
  }),
  (db, input) => {
    const item = findItem(db, input.document, input.item);
    return { item, similar: similarItems(db, item, input.limit) };
  },
);

export const similarPage = defineQuery(similarQuery, listSimilar);

/** Summarises an archive: its bodies, years, coverage, quality, outcomes and failures. */
export const statistics = defineTask({
  input: z.strictObject({ organization: searchOptions.shape.organization, public: publicFlag }),
  run: async ({ store, catalogue }, { organization, public: isPublic }): Promise<Statistics> => ({
    ...(await catalogue.read(isPublic, (db) => statisticsOf(db, organization))),
    ...(!isPublic && (await missingIn(store, (use) => catalogue.read(false, use), { organization }))),
  }),
});

/** Compares the hits of a search, or of a followed one, by organization. */
export const compare = defineTask({
  input: comparisonQuery.extend({
    followed: searchName.optional().describe('a followed search, whose filters the others replace'),
    public: publicFlag,
  }),
  async run({ store, catalogue }, { followed, public: isPublic, ...given }): Promise<Comparison> {
    if (followed !== undefined && given.q) throw new InputError(['followed'], 'Give either words or a followed search');
    const saved = followed === undefined ? {} : (await findFollowed(store, followed)).query;
    const own = Object.fromEntries(Object.entries(given).filter(([, value]) => value));
    const query = { q: '', ...saved, ...own, organization: undefined };
    const organizations = await catalogue.read(isPublic, portable(compareOrganizations, query));
    if (isPublic) return { organizations };
    const { body, from, to: until } = filtersOf(query);
    return { organizations, ...(await missingIn(store, (use) => catalogue.read(false, use), { body, from, until })) };
  },
});
