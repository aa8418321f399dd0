// Routes that give the check-up of the archive, and settle or dismiss a doubt. They have no public view.

import { isDeepStrictEqual } from 'node:util';
import * as z from 'zod';
import { warningList, warningsQuery } from '#catalogue/browse/warnings.ts';
import { checkUp, type Undo, undo } from '#catalogue/check-up/schema.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { organizationFilter } from '#schemas/organization.ts';
import type { App, ServerContext } from '../app.ts';
import { authorOf } from '../auth/hook.ts';
import { errorResponses } from '../responses.ts';
import { flag } from '../schemas.ts';
import { addTaskRoute } from '../task-route.ts';

const withUndo = z.boolean().optional().describe('respond with what `POST /v1/check-up/undo` takes');

const doubtRequest = z.discriminatedUnion('action', [
  z.strictObject({
    action: z.literal('settle'),
    answer: z.string().max(1_000).optional().describe('a name or date, or `yes` for a copy'),
    document: z.string().max(64).optional().describe('which of its `documents` gets the date; default: the first'),
    withUndo,
  }),
  z.strictObject({
    action: z.literal('dismiss'),
    similar: z.boolean().optional().describe('also its `similar` doubts'),
    allWordings: z.boolean().optional().describe('with the id of one of the `recurringDoubts`, all of them'),
    withUndo,
  }),
  z
    .strictObject({ action: z.literal('undo-copy') })
    .describe('takes back the latest `yes`, whichever doubt it settled'),
]);
export type DoubtRequest = z.infer<typeof doubtRequest>;

/** For each author. */
const keptAnswers = 100;

export function addCheckUpRoutes(app: App, { archive }: ServerContext): void {
  const answers = new Map<string, Undo[]>();
  const answersOf = (author: string): Undo[] => answers.get(author) ?? [];
  addTaskRoute(app, archive, {
    url: '/v1/check-up',
    summary: 'What was understood of the archive, and the doubts with the widest effect',
    query: z.object({
      all: flag.describe('every doubt, also the dismissed ones'),
      organization: organizationFilter,
      lookAlikes: z.enum(['true', 'false']).default('true').describe('`false` does not count them, which is quicker'),
    }),
    response: checkUp,
    input: (query) => ({ ...query, all: query.all === 'true', lookAlikes: query.lookAlikes === 'true' }),
    task: 'checkUp',
  });
  addTaskRoute(app, archive, {
    url: '/v1/warnings',
    summary: 'List the meetings with a warning of lost text or about privacy',
    query: warningsQuery,
    response: warningList,
    task: 'warnings',
  });
  app.post(
    '/v1/check-up/:id',
    {
      config: { scope: 'review' },
      schema: {
        summary: 'Settle or dismiss a doubt',
        params: z.object({ id: z.string().max(100) }),
        body: doubtRequest,
        response: { 200: undo, 204: z.undefined(), ...errorResponses },
      },
    },
    async (request, reply) => {
      const { params, body } = request;
      if (body.action === 'undo-copy') {
        await archive.run('undoLinkEdit', { subject: 'copy' });
        return reply.code(204).send();
      }
      const saved = await (body.action === 'dismiss'
        ? archive.run('dismissDoubt', { id: params.id, similar: body.similar, allWordings: body.allWordings })
        : archive.run('settleDoubt', {
            id: params.id,
            answer: body.answer,
            document: body.document,
            author: authorOf(request),
          }));
      answers.set(authorOf(request), [...answersOf(authorOf(request)), saved.undo].slice(-keptAnswers));
      return body.withUndo ? saved.undo : reply.code(204).send();
    },
  );
  app.get(
    '/v1/check-up/undo',
    {
      config: { scope: 'review' },
      schema: {
        summary: 'What takes back your latest answer since the server started',
        response: { 200: z.object({ latest: undo.optional() }), ...errorResponses },
      },
    },
    async (request) => ({ latest: answersOf(authorOf(request)).at(-1) }),
  );
  app.post(
    '/v1/check-up/undo',
    {
      config: { scope: 'review' },
      schema: {
        summary: 'Take back an answer to a doubt, or list dismissed doubts again',
        body: undo,
        response: { 204: z.undefined(), ...errorResponses },
      },
    },
    async (request, reply) => {
      const [{ body }, author] = [request, authorOf(request)];
      const forget = (): unknown =>
        answers.set(
          author,
          answersOf(author).filter((each) => !isDeepStrictEqual(each, body)),
        );
      await archive.run('undoAnswer', { ...body, author }).catch((error: unknown) => {
        // A later edit has replaced or undone the answer.
        if (error instanceof MinutebookError && ['conflict', 'bad_args'].includes(error.code)) forget();
        throw error;
      });
      forget();
      return reply.code(204).send();
    },
  );
}
