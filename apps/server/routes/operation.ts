// Questions of those who run the server: is it alive, can it work, what does it do.
import * as z from 'zod';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { App, PlainApp, ServerContext } from '../app.ts';
import type { Metrics } from '../metrics.ts';
import { content, errorResponses } from '../responses.ts';
import { health } from '../schemas.ts';

/** For everybody, without a key: a yes or no that tells nothing else. */
export function addHealth(app: App, context: ServerContext): void {
  const seconds = context.limits.depthSeconds;
  const isReady = remembered(seconds, () => answers(context));
  app.get(
    '/healthz',
    { schema: { summary: 'Check liveness', security: [], response: { 200: health } } },
    async (_request, reply) => reply.code(200).send({ status: 'ok' }),
  );
  app.get(
    '/readyz',
    {
      schema: {
        summary: 'Check that the store and queue are available',
        security: [],
        response: { 200: health, 503: health },
      },
    },
    async (_request, reply) =>
      (await isReady()) ? reply.code(200).send({ status: 'ok' }) : reply.code(503).send({ status: 'away' }),
  );
}

async function answers({ archive, intake, closing }: ServerContext): Promise<boolean> {
  if (closing.aborted) return false;
  try {
    const [hasStore] = await Promise.all([
      archive.run('storeIsReachable', {}),
      intake.queue.depth(),
      intake.queue.checkWritable?.(),
    ]);
    return hasStore;
  } catch (error) {
    if (error instanceof MinutebookError) return false;
    throw error;
  }
}

/** The same answer for a while, so that whoever asks often makes no work. */
function remembered<Answer>(seconds: number, ask: () => Promise<Answer>): () => Promise<Answer> {
  let last: { readonly at: number; readonly answer: Promise<Answer> } | null = null;
  return () => {
    const now = performance.now();
    if (last === null || now - last.at > seconds * 1000) last = { at: now, answer: ask() };
    return last.answer;
  };
}

export function addMetricsRoute(app: PlainApp, metrics: Metrics): void {
  const summary = 'Metrics for Prometheus: stages, durations, pages, failures by code, queue depth';
  const response = { 200: content('text/plain', z.string(), summary), ...errorResponses };
  app.get('/metrics', { config: { scope: 'metrics' }, schema: { summary, response } }, async (_request, reply) => {
    const text = await metrics.text();
    return reply.type(metrics.contentType).send(text);
  });
}
