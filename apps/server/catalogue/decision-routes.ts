// Routes for the list of decisions, its downloads, and the votes across members.
import { Readable } from 'node:stream';
import * as z from 'zod';
import { latestBusiness, latestQuery } from '#catalogue/browse/summary.ts';
import { agreement, agreementQuery } from '#catalogue/decisions/agreement.ts';
import { decisionSelection, decisionsQuery } from '#catalogue/decisions/options.ts';
import { decisionPage } from '#catalogue/decisions/schema.ts';
import type { Archive } from '#operations/archive/archive.ts';
import type { App, PlainApp, ServerContext } from '../app.ts';
import { isPublicRequest } from '../auth/hook.ts';
import { content, errorResponses } from '../responses.ts';
import { addTaskRoute } from '../task-route.ts';
import { asDownload, downloadQuery, localeOf, spreadsheetTypes } from './download.ts';

/** The same field for an address, in which every value is text. */
function fromText<Field extends z.ZodType>(field: Field, parse: (text: string) => unknown) {
  const converted = z.preprocess((value) => (typeof value === 'string' ? parse(value) : value), field);
  return converted.describe(field.description ?? '');
}

const flag = (text: string): unknown => (text === 'true' || text === 'false' ? text === 'true' : text);
const number = (text: string): unknown => (/^-?\d{1,18}(?:\.\d{1,6})?$/.test(text) ? Number(text) : text);
const list = (text: string): string[] => text.split(',');
/** A name may have commas, but an id has none. */
const bodies = (text: string): string[] => (list(text).every((part) => /^\S*\/\S*$/.test(part)) ? list(text) : [text]);

const { shape } = decisionsQuery;

export const topicParameter = fromText(shape.topic, list);

const selectionParameters = decisionSelection.extend({
  body: fromText(shape.body, bodies),
  kind: fromText(shape.kind, list),
  outcome: fromText(shape.outcome, list),
  topic: topicParameter,
  minSum: fromText(shape.minSum, number),
  maxSum: fromText(shape.maxSum, number),
  final: fromText(shape.final, flag),
  divided: fromText(shape.divided, flag),
  withAttachments: fromText(shape.withAttachments, flag),
  closed: fromText(shape.closed, flag),
  confirmed: fromText(shape.confirmed, flag),
  uncertain: fromText(shape.uncertain, flag),
});

const pageParameters = selectionParameters.extend({
  countBy: fromText(shape.countBy, list),
  facets: fromText(shape.facets, flag),
  cursor: shape.cursor,
  limit: fromText(shape.limit, number),
});

export function addDecisionRoutes(app: App, { archive }: ServerContext): void {
  addTaskRoute(app, archive, {
    url: '/v1/decisions',
    summary: 'List, filter and count decisions',
    task: 'decisions',
    query: pageParameters,
    response: decisionPage,
    hasPublicView: true,
  });
  addTaskRoute(app, archive, {
    url: '/v1/decisions/latest',
    summary: 'The business that was decided last',
    task: 'latestBusiness',
    query: latestQuery,
    response: latestBusiness,
    hasPublicView: true,
  });
  addTaskRoute(app, archive, {
    url: '/v1/people/agreement',
    summary: 'Count how often two members of a body voted alike in divided votes',
    task: 'agreement',
    query: agreementQuery,
    response: agreement,
    hasPublicView: true,
  });
  for (const format of ['csv', 'xlsx'] as const) addDownload(app.withTypeProvider(), archive, format);
}

function addDownload(app: PlainApp, archive: Archive, format: 'csv' | 'xlsx'): void {
  const summary = `Download all matching decisions as ${format === 'csv' ? 'CSV' : 'an Excel workbook'}`;
  const response = { 200: content(spreadsheetTypes[format], z.string(), summary), ...errorResponses };
  const querystring = selectionParameters.extend(downloadQuery.shape);
  const options = {
    config: { scope: 'read', hasPublicView: true },
    schema: { summary, querystring, response },
  } as const;
  app.get(`/v1/decisions.${format}`, options, async (request, reply) => {
    const { locale, ...selection } = querystring.parse(request.query);
    const input = { ...selection, format, locale: localeOf(request, locale), public: isPublicRequest(request) };
    const file = await archive.run('downloadDecisions', input);
    return asDownload(reply, 'decisions', format).send(file instanceof Uint8Array ? file : Readable.from(file));
  });
}
