// Routes for search, people, cases and spending.

import { Readable } from 'node:stream';
import type { FastifyReply, FastifyRequest } from 'fastify';
import * as z from 'zod';
import { caseList, casesQuery, caseTimeline } from '#catalogue/browse/cases.ts';
import { comparisonQuery } from '#catalogue/browse/comparison.ts';
import { comparison } from '#catalogue/browse/comparison-schema.ts';
import { searchFacets } from '#catalogue/browse/facets.ts';
import { largestQuery, largestSums } from '#catalogue/browse/largest-sums.ts';
import { itemsQuery } from '#catalogue/browse/matching-items.ts';
import { openMatterPage, openMattersQuery } from '#catalogue/browse/open-matters.ts';
import { typedText } from '#catalogue/browse/parameters.ts';
import { peoplePage, peopleQuery } from '#catalogue/browse/people.ts';
import { personDetails } from '#catalogue/browse/person.ts';
import { recurringSums, recurringSumsQuery } from '#catalogue/browse/recurring-sums.ts';
import { resultPage, resultsQuery } from '#catalogue/browse/results.ts';
import { similarList, similarQuery } from '#catalogue/browse/similar.ts';
import { amountPage, amountSelection, amountsQuery } from '#catalogue/browse/spending.ts';
import { scopeQuery, spendingOptions, spendingYears } from '#catalogue/browse/spending-schema.ts';
import { comparisonRows } from '#exports/csv/comparison.ts';
import { byteOrderMark, type Cell, type CsvLine, csvLineFor } from '#exports/csv/csv.ts';
import type { Archive } from '#operations/archive/archive.ts';
import type { App, PlainApp, ServerContext } from '../app.ts';
import { isPublicRequest } from '../auth/hook.ts';
import { content, errorResponses } from '../responses.ts';
import { addTaskRoute } from '../task-route.ts';
import { topicParameter } from './decision-routes.ts';
import { asDownload, downloadQuery, localeOf } from './download.ts';

/** These ids contain slashes, which many proxies reject or decode in a path. */
const byId = z.strictObject({ id: typedText });

export function addSearchRoutes(app: App, { archive }: ServerContext): void {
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
  addTaskRoute(app, archive, {
    url: '/v1/compare',
    summary: 'Compare the matches of a search by organization',
    query: comparisonQuery,
    response: comparison,
    hasPublicView: true,
    task: 'compare',
  });
  addTaskRoute(app, archive, {
    url: '/v1/search/similar',
    summary: 'Find the items most similar to one item',
    query: similarQuery,
    response: similarList,
    hasPublicView: true,
    task: 'similarPage',
  });
  addTaskRoute(app, archive, {
    url: '/v1/people',
    summary: 'List people by name',
    query: peopleQuery,
    response: peoplePage,
    hasPublicView: true,
    task: 'peoplePage',
  });
  addTaskRoute(app, archive, {
    url: '/v1/person',
    summary: 'The attendance, offices, votes and dissent of a person',
    query: byId,
    response: personDetails,
    hasPublicView: true,
    task: 'person',
  });
  addTaskRoute(app, archive, {
    url: '/v1/meeting-organization',
    summary: "The names that a user gave a meeting's organization and body",
    query: byId,
    response: z.strictObject({ name: z.string().nullable(), body: z.string().nullable() }),
    hasPublicView: true,
    task: 'givenNames',
  });
  addTaskRoute(app, archive, {
    url: '/v1/case',
    summary: 'The timeline of a case',
    query: byId,
    response: caseTimeline,
    hasPublicView: true,
    task: 'caseTimeline',
  });
  addTaskRoute(app, archive, {
    url: '/v1/cases',
    summary: 'Find cases by number',
    query: casesQuery,
    response: caseList,
    hasPublicView: true,
    task: 'caseList',
  });
  addTaskRoute(app, archive, {
    url: '/v1/cases/open',
    summary: 'List postponed and referred matters of which no later mention was found',
    query: openMattersQuery,
    response: openMatterPage,
    hasPublicView: true,
    task: 'openMatters',
  });
  addTaskRoute(app, archive, {
    url: '/v1/spending',
    summary: 'The spending of each body by year and currency, and of each payee or topic',
    query: spendingOptions.extend({ topic: topicParameter }),
    response: spendingYears,
    hasPublicView: true,
    task: 'spending',
  });
  addTaskRoute(app, archive, {
    url: '/v1/spending/amounts',
    summary: 'List the amounts of one body and year, or of one payee',
    query: amountsQuery.extend({ topic: topicParameter }),
    response: amountPage,
    hasPublicView: true,
    task: 'amounts',
  });
  addTaskRoute(app, archive, {
    url: '/v1/spending/largest',
    summary: 'List the largest sums that nobody has confirmed',
    query: largestQuery,
    response: largestSums,
    task: 'largestSums',
  });
  addTaskRoute(app, archive, {
    url: '/v1/spending/recurring',
    summary: 'List the unconfirmed sums that stand among the same words as one of the largest',
    query: recurringSumsQuery,
    response: recurringSums,
    task: 'recurringSums',
  });
  addDownload(app.withTypeProvider(), archive);
  addComparisonDownload(app.withTypeProvider(), archive);
  addSpendingDownload(app.withTypeProvider(), archive);
}

/** Sets the headers of a download, and returns the function that writes its lines. */
function startDownload(request: FastifyRequest, reply: FastifyReply, name: string, locale?: string): CsvLine {
  asDownload(reply, name, 'csv');
  return csvLineFor(localeOf(request, locale));
}

function addSpendingDownload(app: PlainApp, archive: Archive): void {
  const summary = 'Download the counted, unknown and left-out amounts as CSV';
  const response = { 200: content('text/csv', z.string(), summary), ...errorResponses };
  const querystring = downloadQuery.extend({ ...scopeQuery.shape, topic: topicParameter, amounts: amountSelection });
  const schema = { summary, querystring, response };
  app.get('/v1/spending.csv', { config: { scope: 'read', hasPublicView: true }, schema }, async (request, reply) => {
    const { locale, ...query } = querystring.parse(request.query);
    const rows = await archive.run('amountRows', { ...query, public: isPublicRequest(request) });
    const csvLine = startDownload(request, reply, 'spending', locale);
    return reply.send(byteOrderMark + rows.map(csvLine).join(''));
  });
}

function addComparisonDownload(app: PlainApp, archive: Archive): void {
  const summary = 'Download a comparison by organization as CSV';
  const response = { 200: content('text/csv', z.string(), summary), ...errorResponses };
  const querystring = comparisonQuery.extend(downloadQuery.shape);
  const schema = { summary, querystring, response };
  app.get('/v1/compare.csv', { config: { scope: 'read', hasPublicView: true }, schema }, async (request, reply) => {
    const { locale, ...query } = querystring.parse(request.query);
    const rows = comparisonRows(await archive.run('compare', { ...query, public: isPublicRequest(request) }));
    const csvLine = startDownload(request, reply, 'comparison', locale);
    return reply.send(byteOrderMark + rows.map(csvLine).join(''));
  });
}

function addDownload(app: PlainApp, archive: Archive): void {
  const summary = 'Download all matches of a search as CSV';
  const response = { 200: content('text/csv', z.string(), summary), ...errorResponses };
  const querystring = itemsQuery.extend(downloadQuery.shape);
  app.get(
    '/v1/search.csv',
    { config: { scope: 'read', hasPublicView: true }, schema: { summary, querystring, response } },
    async (request, reply) => {
      const { locale, ...query } = querystring.parse(request.query);
      const chunks = await archive.run('searchRows', { ...query, public: isPublicRequest(request) });
      const csvLine = startDownload(request, reply, 'search', locale);
      return reply.send(Readable.from(csvChunks(chunks, csvLine)));
    },
  );
}

async function* csvChunks(chunks: AsyncIterable<Cell[][]>, csvLine: CsvLine): AsyncIterable<string> {
  yield byteOrderMark;
  for await (const rows of chunks) yield rows.map((row) => csvLine(row)).join('');
}
