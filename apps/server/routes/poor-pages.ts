// Routes that count the poorly read pages, and read them again with the OCR models in the background.

import * as z from 'zod';
import { reread } from '#operations/tasks/documents/pages.ts';
import { requirePaddleModels } from '#pipeline/system/config/ocr-models/installed.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { minutesRecord } from '#schemas/record.ts';
import type { App, ServerContext } from '../app.ts';
import { authorOf } from '../auth/hook.ts';
import { errorResponses } from '../responses.ts';
import { addTaskRoute } from '../task-route.ts';

const poorPages = z.strictObject({
  poorPages: z.int(),
  stillPoorPages: z.int().describe('those of them that the OCR models have read already'),
});
export type PoorPages = z.infer<typeof poorPages>;

const rereading = z.strictObject({
  isRunning: z.boolean(),
  done: z.int().describe('pages of the running or last run'),
  total: z.int(),
  problems: z.array(z.string()).describe('why pages kept their text'),
});
export type Rereading = z.infer<typeof rereading>;

const rereadRequest = z.strictObject({
  document: minutesRecord.shape.id.optional().describe('default: all documents'),
  pages: reread.input.shape.pages.describe('of that document, whether or not they are poor'),
});

export function addPoorPages(app: App, context: ServerContext): void {
  const { archive, closing } = context;
  const config = { scope: 'review' } as const;
  const response = { 200: rereading, ...errorResponses };
  let status: Rereading = { isRunning: false, done: 0, total: 0, problems: [] };
  let stop = new AbortController();
  let running = Promise.resolve();

  const run = async ({ document, pages }: z.infer<typeof rereadRequest>, author: string): Promise<void> => {
    try {
      const signal = AbortSignal.any([stop.signal, closing]);
      const onStart = (total: number): (() => void) => {
        status.total = total;
        return () => {
          status.done += 1;
        };
      };
      const input = { ids: document ? [document] : [], pages, author, countLeft: false };
      const { files } = await archive.run('reread', input, { signal, onStart });
      status.problems = files.flatMap(({ name, problem }) => (problem === null ? [] : `${name}: ${problem}`));
    } catch (error) {
      app.log.error(error, 'reading poor pages again failed');
      status.problems = [error instanceof MinutebookError ? error.message : 'An internal error occurred. See the log.'];
    }
    status.isRunning = false;
  };

  app.addHook('onClose', () => running);
  addTaskRoute(app, archive, {
    url: '/v1/poor-pages',
    scope: 'review',
    summary: 'Count the poorly read pages',
    response: poorPages,
    task: 'poorPages',
  });
  const url = '/v1/poor-pages/rereading';
  app.get(url, { config, schema: { summary: 'The progress of reading them again', response } }, async () => status);
  app.post(
    url,
    {
      config,
      schema: {
        summary: 'Start to read poor pages again with the OCR models',
        description: 'Needs the OCR models. Corrections, masks and closures keep their effect.',
        body: rereadRequest,
        response: { 202: rereading, ...errorResponses },
      },
    },
    async (request, reply) => {
      if (status.isRunning)
        throw new MinutebookError('conflict', 'Pages are being read again already. Wait until that ends.');
      requirePaddleModels();
      status = { isRunning: true, done: 0, total: 0, problems: [] };
      stop = new AbortController();
      running = run(request.body, authorOf(request));
      return reply.code(202).send(status);
    },
  );
  app.delete(url, { config, schema: { summary: 'Stop reading them again', response } }, async () => {
    stop.abort();
    await running;
    return status;
  });
}
