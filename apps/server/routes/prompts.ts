// Routes that list the privacy prompts that recur, and answer one for the whole archive. They have no public view.

import * as z from 'zod';
import { prompts } from '#operations/tasks/prompts/list.ts';
import { batchMark, batchResult } from '#schemas/edits/look-alikes.ts';
import { chosenPlace, promptId, promptList, promptPlace } from '#schemas/edits/prompts.ts';
import type { App, ServerContext } from '../app.ts';
import { authorOf } from '../auth/hook.ts';
import { errorResponses } from '../responses.ts';
import { addTaskRoute } from '../task-route.ts';

const promptRequest = z.discriminatedUnion('action', [
  z.strictObject({ action: z.enum(['dismiss', 'restore']), id: promptId }),
  z.strictObject({
    action: z.literal('open'),
    batch: batchMark.describe('to undo it, send it to /v1/look-alikes'),
    places: z.array(chosenPlace).max(1000).describe('withheld items, as they were listed'),
  }),
]);
export type PromptRequest = z.infer<typeof promptRequest>;

export function addPrompts(app: App, { archive }: ServerContext): void {
  const config = { scope: 'review' } as const;
  addTaskRoute(app, archive, {
    url: '/v1/privacy-prompts',
    scope: 'review',
    summary: 'Telephone numbers, e-mail addresses and closures that recur in the archive',
    query: prompts.input,
    response: promptList,
    task: 'prompts',
  });
  addTaskRoute(app, archive, {
    url: '/v1/privacy-prompts/:id',
    scope: 'review',
    summary: 'The places of a recurring prompt',
    params: z.object({ id: promptId }),
    response: z.strictObject({ places: z.array(promptPlace) }),
    task: 'promptPlaces',
  });
  app.post(
    '/v1/privacy-prompts',
    {
      config,
      schema: {
        summary: 'Dismiss a recurring prompt, restore it, or make withheld items public',
        description: 'Each meeting with an opened item is read again, so send a large batch in several requests.',
        body: promptRequest,
        response: { 200: batchResult, ...errorResponses },
      },
    },
    async (request) => {
      const { body } = request;
      if (body.action !== 'open') {
        const { places } = await archive.run('dismissPrompt', { id: body.id, restore: body.action === 'restore' });
        return { places, skipped: 0, failed: [] };
      }
      const { action, ...choice } = body;
      const { batch, ...result } = await archive.run('openPromptPlaces', { ...choice, author: authorOf(request) });
      return result;
    },
  );
}
