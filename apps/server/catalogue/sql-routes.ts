// Routes for read-only SQL. None has a public view, so a public key never reaches them.
import { Readable } from 'node:stream';
import type { FastifyReply } from 'fastify';
import * as z from 'zod';
import { limits } from '#catalogue/limits.ts';
import type { Answer } from '#catalogue/query/child.ts';
import { sqlGuide } from '#catalogue/query/guide.ts';
import { byteOrderMark, type CsvLine, csvLineFor, incompleteMark } from '#exports/csv/csv.ts';
import type { Archive } from '#operations/archive/archive.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { App, ServerContext } from '../app.ts';
import { HttpError } from '../http-errors.ts';
import { content, errorResponses } from '../responses.ts';
import { addTaskRoute } from '../task-route.ts';
import { asDownload, downloadQuery, localeOf } from './download.ts';
import { type SqlResult, sqlResult, sqlValue } from './sql-result.ts';

/** Each query has a process of its own, which can take a core for its whole time limit. */
const maxRunning = 2;

/** Characters of all the values in one response. A single value can have millions. */
const maxCharacters = 4_000_000;

const statement = z.strictObject({ sql: z.string().trim().min(1).max(20_000).describe('one SELECT') });
const question = statement.extend({
  parameters: z.array(sqlValue).max(1_000).default([]).describe('for the `?` placeholders'),
});

export function addSqlRoutes(app: App, { archive }: ServerContext): void {
  const start = queryStarter(archive);
  const config = { scope: 'read' } as const;
  addTaskRoute(app, archive, {
    url: '/v1/query/guide',
    summary: 'Describe the tables and views, and list the ready questions',
    task: 'sqlGuide',
    query: z.strictObject({}),
    response: sqlGuide,
  });
  app.post(
    '/v1/query',
    {
      config,
      schema: {
        summary: 'Run one read-only SQL statement',
        body: question,
        response: { 200: sqlResult, ...errorResponses },
      },
    },
    async (request, reply) => firstRows(await start(request.body, reply)).catch(withoutFlagAdvice),
  );
  const summary = 'Download all rows of one read-only SQL statement as CSV';
  const querystring = statement.extend(downloadQuery.shape);
  const response = { 200: content('text/csv', z.string(), summary), ...errorResponses };
  app
    .withTypeProvider()
    .get('/v1/query.csv', { config, schema: { summary, querystring, response } }, async (request, reply) => {
      const { sql, locale } = querystring.parse(request.query);
      const lines = csvLines(await start({ sql }, reply), csvLineFor(localeOf(request, locale)));
      // An invalid statement fails here, while the response can still be an error.
      const heading = await lines.next().catch(withoutFlagAdvice);
      const body = Readable.from(markedOnFailure(lines, reply), { objectMode: false, highWaterMark: 0 });
      body.unshift(byteOrderMark + (heading.value ?? ''));
      return asDownload(reply, 'query', 'csv').send(body);
    });
}

/** A query ends with its response, also when the client leaves. */
function queryStarter(
  archive: Archive,
): (input: z.input<typeof question>, reply: FastifyReply) => Promise<AsyncIterable<Answer>> {
  let running = 0;
  return (input, reply) => {
    if (running >= maxRunning) throw new HttpError('full', `${maxRunning} queries are running already.`, 5);
    const stop = new AbortController();
    if (reply.raw.destroyed) stop.abort();
    else running += 1;
    reply.raw.once('close', () => {
      if (!stop.signal.aborted) running -= 1;
      stop.abort();
    });
    return archive.run('sql', input, { signal: stop.signal });
  };
}

/** The user of a server cannot raise the time limit. */
function withoutFlagAdvice(error: unknown): never {
  if (!(error instanceof MinutebookError && error.code === 'limit')) throw error;
  throw new MinutebookError('limit', error.message.replace(' or raise --timeout', ''), { advice: error.advice });
}

async function firstRows(answer: AsyncIterable<Answer>): Promise<SqlResult> {
  const result: SqlResult = { columns: [], rows: [], truncated: false };
  let characters = 0;
  for await (const part of answer) {
    if ('columns' in part) result.columns = [...part.columns];
    for (const row of 'rows' in part ? part.rows : []) {
      characters += row.reduce<number>((sum, value) => sum + String(value).length, 0);
      if (result.rows.length === limits.shownRows || characters > maxCharacters) return { ...result, truncated: true };
      result.rows.push([...row]);
    }
  }
  return result;
}

async function* csvLines(answer: AsyncIterable<Answer>, csvLine: CsvLine): AsyncGenerator<string, undefined> {
  for await (const part of answer) yield 'columns' in part ? csvLine(part.columns) : part.rows.map(csvLine).join('');
}

/**
 * The failure breaks the connection, but a proxy or a client may keep what it has. Nothing may be buffered between
 * these lines and the response, or the mark would overtake it.
 */
async function* markedOnFailure(lines: AsyncIterable<string>, { raw }: FastifyReply): AsyncGenerator<string> {
  try {
    yield* lines;
  } catch (error) {
    if (!raw.destroyed) await new Promise((done) => raw.once('close', done).write(incompleteMark, done));
    throw error;
  }
}
