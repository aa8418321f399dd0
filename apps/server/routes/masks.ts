// Routes to list, add and remove the masks of the whole archive.
import * as z from 'zod';
import { archiveMask, archiveMaskUpdate, maskRemoval } from '../../../schemas/edits/masks.ts';
import type { App, ServerContext } from '../app.ts';
import { authorOf } from '../auth/hook.ts';
import { errorResponses } from '../responses.ts';

export function addMaskRoutes(app: App, { archive }: ServerContext): void {
  const config = { scope: 'review' } as const;
  const response = { 200: archiveMaskUpdate, ...errorResponses };
  const list = { 200: z.strictObject({ masks: z.array(archiveMask) }), ...errorResponses };
  app.get('/v1/masks', { config, schema: { summary: 'The masks of the whole archive', response: list } }, async () => ({
    masks: await archive.run('masks', {}),
  }));
  app.post(
    '/v1/masks',
    {
      config,
      schema: {
        summary: 'Mask a name in the whole archive, later imports included',
        description: 'Responds once the records are current. Repeat the request if it lists files that failed.',
        body: z.strictObject({ quote: z.string().max(1000) }),
        response,
      },
    },
    (request) => archive.run('addMask', { name: request.body.quote, author: authorOf(request) }),
  );
  app.get(
    '/v1/masks/:id',
    {
      config,
      schema: {
        summary: 'The meetings in which an archive mask hides text, and the approvals that lapse without it',
        params: archiveMask.pick({ id: true }),
        response: { 200: maskRemoval, ...errorResponses },
      },
    },
    (request) => archive.run('maskRemoval', { name: request.params.id }),
  );
  app.delete(
    '/v1/masks/:id',
    { config, schema: { summary: 'Remove an archive mask', params: archiveMask.pick({ id: true }), response } },
    (request) => archive.run('removeMask', { name: request.params.id, author: authorOf(request) }),
  );
}
