// Routes that list the privacy prompts that recur, and answer one for the whole archive. They have no public view.
import * as z from 'zod';
import type { ReadCatalogue } from '../../../catalogue/database.ts';
import { readLogs } from '../../../catalogue/look-alikes/logs.ts';
import { listPrompts, openingsIn, placesOfPrompt } from '../../../catalogue/prompts/prompts.ts';
import { openPlaces, setDismissed } from '../../../operations/prompts.ts';
import { batchMark, batchResult } from '../../../schemas/edits/look-alikes.ts';
import { chosenPlace, promptId, promptList, promptPlace } from '../../../schemas/edits/prompts.ts';
import type { App, ServerContext } from '../app.ts';
import { authorOf } from '../auth/hook.ts';
import { errorResponses } from '../responses.ts';

const promptRequest = z.discriminatedUnion('action', [
  z.strictObject({ action: z.enum(['dismiss', 'restore']), id: promptId }),
  z.strictObject({
    action: z.literal('open'),
    batch: batchMark.describe('to undo it, send it to /v1/look-alikes'),
    places: z.array(chosenPlace).max(1000).describe('withheld items, as they were listed'),
  }),
]);
export type PromptRequest = z.infer<typeof promptRequest>;

export function addPrompts(app: App, context: ServerContext): void {
  const { store, catalogue } = context;
  const config = { scope: 'review' } as const;
  const read: ReadCatalogue = (use) => catalogue.read(false, use);
  app.get(
    '/v1/privacy-prompts',
    {
      config,
      schema: {
        summary: 'Telephone numbers, e-mail addresses and closures that recur in the archive',
        querystring: z.strictObject({
          document: promptPlace.shape.document.optional().describe('only its prompts, and no openings'),
        }),
        response: { 200: promptList, ...errorResponses },
      },
    },
    async ({ query: { document } }) => {
      await catalogue.caughtUp();
      return {
        prompts: await listPrompts(store, read, document),
        openings: document ? [] : openingsIn(await readLogs(store, read)),
      };
    },
  );
  app.get(
    '/v1/privacy-prompts/:id',
    {
      config,
      schema: {
        summary: 'The places of a recurring prompt',
        params: z.object({ id: promptId }),
        response: { 200: z.strictObject({ places: z.array(promptPlace) }), ...errorResponses },
      },
    },
    async ({ params }) => ({ places: await placesOfPrompt(store, read, params.id) }),
  );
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
      if (body.action === 'open') return openPlaces(context, body.batch, body.places, authorOf(request));
      return { places: await setDismissed(store, read, body.id, body.action === 'dismiss'), skipped: 0, failed: [] };
    },
  );
}
