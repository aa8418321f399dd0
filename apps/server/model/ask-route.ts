// The route that answers a question with the language model. It spends the budget, so it needs the scope `review`.
import { PassThrough } from 'node:stream';
import * as z from 'zod';
import { type AnswerProgress, type CitedAnswer, citedAnswer, question } from '#schemas/assist/answer.ts';
import type { App, ServerContext } from '../app.ts';
import { HttpError } from '../http-errors.ts';
import { problemOf } from '../problems.ts';
import { content, errorResponses } from '../responses.ts';

/** Each question can run a query in a process of its own. */
const maxRunning = 4;

export function addAskRoutes(app: App, { archive, services, limits, closing }: ServerContext): void {
  let running = 0;
  /** A question ends with its response, also when the client leaves. */
  async function start(body: unknown, response: NodeJS.EventEmitter & { readonly destroyed: boolean }) {
    const model = await services.model.shared();
    if (running >= maxRunning) throw new HttpError('full', `${maxRunning} questions are being answered already.`, 5);
    const left = new AbortController();
    if (response.destroyed) left.abort();
    response.once('close', () => left.abort());
    const signal = AbortSignal.any([left.signal, closing]);
    return (onProgress?: (progress: AnswerProgress) => void): Promise<CitedAnswer> => {
      running += 1;
      return archive
        .run('ask', question.parse(body), { model, signal, onProgress })
        .catch((error: unknown) =>
          Promise.reject(signal.aborted ? new HttpError('full', 'The question was cancelled.', 1) : error),
        )
        .finally(() => running--);
    };
  }
  const config = { scope: 'review' } as const;
  const summary = 'Answer a question with the language model, with checked citations';
  app.post(
    '/v1/ask',
    { config, schema: { summary, body: question, response: { 200: citedAnswer, ...errorResponses } } },
    async ({ body }, reply) => (await start(body, reply.raw))(),
  );
  const description =
    'Events: `progress` before each request to the model, and then `answer` or `problem`. Event data is JSON.';
  const response = { 200: content('text/event-stream', z.string(), summary), ...errorResponses };
  app
    .withTypeProvider()
    .post(
      '/v1/ask/events',
      { config, schema: { summary: 'The same as server-sent events', description, body: question, response } },
      async ({ body, log }, reply) => {
        const ask = await start(body, reply.raw);
        const stream = new PassThrough();
        const write = (text: string): void => void (stream.writable && stream.write(text));
        const send = (kind: string, data: object): void => write(`event: ${kind}\ndata: ${JSON.stringify(data)}\n\n`);
        // Proxies close a silent connection.
        const heartbeat = setInterval(() => write(': still here\n\n'), limits.heartbeatSeconds * 1000);
        void ask((progress) => send('progress', progress))
          .then(
            (answer) => send('answer', answer),
            (error: unknown) => {
              const problem = problemOf(error);
              if (problem.status === 500) log.error({ err: error, code: problem.code }, 'failed');
              send('problem', problem);
            },
          )
          .finally(() => {
            clearInterval(heartbeat);
            stream.end();
          });
        return reply.header('cache-control', 'no-store').type('text/event-stream').send(stream);
      },
    );
}
