// Routes for search, people, cases and spending.
import { Readable } from 'node:stream';
import type { FastifyReply, FastifyRequest } from 'fastify';
import * as z from 'zod';
import { caseById, caseList, casesQuery, caseTimeline, findCases } from '../../../catalogue/browse/cases.ts';
import { searchFacets } from '../../../catalogue/browse/facets.ts';
import { itemColumns, itemRows } from '../../../catalogue/browse/item-table.ts';
import { largestQuery, largestSums, listLargest } from '../../../catalogue/browse/largest-sums.ts';
import { itemsQuery, matchingItems } from '../../../catalogue/browse/matching-items.ts';
import { listOpenMatters, openMatterPage, openMattersQuery } from '../../../catalogue/browse/open-matters.ts';
import { typedText } from '../../../catalogue/browse/parameters.ts';
import { listPeople, peoplePage, peopleQuery } from '../../../catalogue/browse/people.ts';
import { personById, personDetails } from '../../../catalogue/browse/person.ts';
import { listRecurringSums, recurringSums, recurringSumsQuery } from '../../../catalogue/browse/recurring-sums.ts';
import { resultPage, resultsQuery } from '../../../catalogue/browse/results.ts';
import { listSimilar, similarList, similarQuery } from '../../../catalogue/browse/similar.ts';
import {
  amountPage,
  amountSelection,
  amountsQuery,
  amountTable,
  listAmounts,
  listSpending,
  spendingYears,
} from '../../../catalogue/browse/spending.ts';
import { givenBody, givenOrganization } from '../../../catalogue/links/edits/subjects.ts';
import { portable } from '../../../catalogue/portable.ts';
import { summaryReader } from '../../../catalogue/search/decision-summaries.ts';
import { byteOrderMark, type CsvLine, csvLineFor, isLocale } from '../../../exports/csv/csv.ts';
import { resultCells, resultColumns } from '../../../exports/result-lines.ts';
import type { Catalogue } from '../../../operations/archive/context.ts';
import type { App, PlainApp, ServerContext } from '../app.ts';
import { isPublicRequest } from '../auth/hook.ts';
import { content, errorResponses } from '../responses.ts';
import { addQueryRoute, addTaskRoute } from './query-route.ts';

/** These ids contain slashes, which many proxies reject or decode in a path. */
const byId = z.strictObject({ id: typedText });

export function addSearchRoutes(app: App, { archive, catalogue }: ServerContext): void {
  addTaskRoute(app, archive, {
    url: '/v1/search',
    summary: 'Search agenda items and the text outside them',
    query: resultsQuery,
    response: resultPage,
    hasPublicView: true,
    task: 'searchPage',
  });
  addTaskRoute(app, archive, {
    url: '/v1/search/facets',
    summary: 'Count the matches of a search by body, year, outcome, dissent and keyword',
    query: itemsQuery,
    response: searchFacets,
    hasPublicView: true,
    task: 'searchFacets',
  });
  addQueryRoute(app, catalogue, {
    url: '/v1/search/similar',
    summary: 'Find the items most similar to one item',
    query: similarQuery,
    response: similarList,
    hasPublicView: true,
    run: listSimilar,
  });
  addQueryRoute(app, catalogue, {
    url: '/v1/people',
    summary: 'List people by name',
    query: peopleQuery,
    response: peoplePage,
    hasPublicView: true,
    run: listPeople,
  });
  addQueryRoute(app, catalogue, {
    url: '/v1/person',
    summary: 'The attendance, offices, votes and dissent of a person',
    query: byId,
    response: personDetails,
    hasPublicView: true,
    run: (db, { id }) => personById(db, id),
  });
  addQueryRoute(app, catalogue, {
    url: '/v1/meeting-organization',
    summary: "The names that a user gave a meeting's organization and body",
    query: byId,
    response: z.strictObject({ name: z.string().nullable(), body: z.string().nullable() }),
    hasPublicView: true,
    run: (db, { id }) => ({ name: givenOrganization(db, id), body: givenBody(db, id) }),
  });
  addQueryRoute(app, catalogue, {
    url: '/v1/case',
    summary: 'The timeline of a case',
    query: byId,
    response: caseTimeline,
    hasPublicView: true,
    run: (db, { id }) => caseById(db, id),
  });
  addQueryRoute(app, catalogue, {
    url: '/v1/cases',
    summary: 'Find cases by number',
    query: casesQuery,
    response: caseList,
    hasPublicView: true,
    run: findCases,
  });
  addQueryRoute(app, catalogue, {
    url: '/v1/cases/open',
    summary: 'List postponed and referred matters of which no later mention was found',
    query: openMattersQuery,
    response: openMatterPage,
    hasPublicView: true,
    run: listOpenMatters,
  });
  addQueryRoute(app, catalogue, {
    url: '/v1/spending',
    summary: 'The spending of each body by year and currency',
    query: z.strictObject({}),
    response: spendingYears,
    hasPublicView: true,
    run: listSpending,
  });
  addQueryRoute(app, catalogue, {
    url: '/v1/spending/amounts',
    summary: 'List the amounts of one body, year and currency',
    query: amountsQuery,
    response: amountPage,
    hasPublicView: true,
    run: listAmounts,
  });
  addQueryRoute(app, catalogue, {
    url: '/v1/spending/largest',
    summary: 'List the largest sums that nobody has confirmed',
    query: largestQuery,
    response: largestSums,
    hasPublicView: false,
    mustBeCurrent: true,
    run: listLargest,
  });
  addQueryRoute(app, catalogue, {
    url: '/v1/spending/recurring',
    summary: 'List the unconfirmed sums that stand among the same words as one of the largest',
    query: recurringSumsQuery,
    response: recurringSums,
    hasPublicView: false,
    run: listRecurringSums,
  });
  addDownload(app.withTypeProvider(), catalogue);
  addSpendingDownload(app.withTypeProvider(), catalogue);
}

const downloadQuery = z.strictObject({
  locale: typedText
    .refine(isLocale, 'must be a language code such as da or en-GB')
    .optional()
    .describe('of the spreadsheet: `da` gives semicolons and decimal commas. Default: the first in Accept-Language'),
});

/** Sets the headers of a download, and returns the function that writes its lines. */
function startDownload(request: FastifyRequest, reply: FastifyReply, name: string, locale?: string): CsvLine {
  reply
    .header('content-disposition', `attachment; filename="minutebook-${name}.csv"`)
    .header('vary', 'accept-language')
    .type('text/csv; charset=utf-8');
  const [preferred = ''] = (request.headers['accept-language'] ?? '').split(/[,;]/);
  return csvLineFor(locale ?? preferred.trim());
}

function addSpendingDownload(app: PlainApp, catalogue: Catalogue): void {
  const summary = 'Download all counted, unknown and left-out amounts as CSV';
  const response = { 200: content('text/csv', z.string(), summary), ...errorResponses };
  const querystring = downloadQuery.extend({ amounts: amountSelection });
  const schema = { summary, querystring, response };
  app.get('/v1/spending.csv', { config: { scope: 'read', hasPublicView: true }, schema }, async (request, reply) => {
    const { amounts, locale } = querystring.parse(request.query);
    const rows = await catalogue.read(isPublicRequest(request), portable(amountTable, amounts));
    const csvLine = startDownload(request, reply, 'spending', locale);
    return reply.send(byteOrderMark + rows.map(csvLine).join(''));
  });
}

function addDownload(app: PlainApp, catalogue: Catalogue): void {
  const summary = 'Download all matches of a search as CSV';
  const response = { 200: content('text/csv', z.string(), summary), ...errorResponses };
  const querystring = itemsQuery.extend(downloadQuery.shape);
  app.get(
    '/v1/search.csv',
    { config: { scope: 'read', hasPublicView: true }, schema: { summary, querystring, response } },
    async (request, reply) => {
      const isPublic = isPublicRequest(request);
      const { locale, ...query } = querystring.parse(request.query);
      const items = await catalogue.read(isPublic, portable(matchingItems, query, -1));
      const csvLine = startDownload(request, reply, 'search', locale);
      return reply.send(Readable.from(csvChunks(catalogue, isPublic, items, csvLine)));
    },
  );
}

/** Rows per read, so that a slow download holds no lock. */
const chunkRows = 1_000;

async function* csvChunks(
  catalogue: Catalogue,
  isPublic: boolean,
  items: readonly string[],
  csvLine: CsvLine,
): AsyncIterable<string> {
  yield byteOrderMark + csvLine([...itemColumns, ...resultColumns]);
  for (let start = 0; start < items.length; start += chunkRows) {
    const rows = await catalogue.read(isPublic, (db) => {
      const summaryOf = summaryReader(db);
      const id = itemColumns.indexOf('item');
      return itemRows(db, items.slice(start, start + chunkRows)).map((row) => [
        ...row,
        ...resultCells(summaryOf(String(row[id]))),
      ]);
    });
    yield rows.map((row) => csvLine(row)).join('');
  }
}
