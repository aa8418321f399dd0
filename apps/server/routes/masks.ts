// Routes to list, add and remove the masks of the whole archive.

import * as z from 'zod';
import { archiveMask, archiveMaskUpdate, maskRemoval } from '#schemas/edits/masks.ts';
import type { App, ServerContext } from '../app.ts';
import { errorResponses } from '../responses.ts';
import { addTaskRoute } from '../task-route.ts';

export function addMaskRoutes(app: App, { archive }: ServerContext): void {
  const config = { scope: 'review' } as const;
  const list = { 200: z.strictObject({ masks: z.array(archiveMask) }), ...errorResponses };
  app.get('/v1/masks', { config, schema: { summary: 'The masks of the whole archive', response: list } }, async () => ({
    masks: await archive.run('masks', {}),
  }));
  addTaskRoute(app, archive, {
    method: 'POST',
    url: '/v1/masks',
    scope: 'review',
    summary: 'Mask a name in the whole archive, later imports included',
    description: 'Responds once the records are current. Repeat the request if it lists files that failed.',
    body: z.strictObject({ quote: z.string().max(1000) }),
    response: archiveMaskUpdate,
    hasAuthor: true,
    input: ({ quote }) => ({ name: quote }),
    task: 'addMask',
  });
  addTaskRoute(app, archive, {
    url: '/v1/masks/:id',
    scope: 'review',
    summary: 'The meetings in which an archive mask hides text, and the approvals that lapse without it',
    params: archiveMask.pick({ id: true }),
    response: maskRemoval,
    input: ({ id }) => ({ name: id }),
    task: 'maskRemoval',
  });
  addTaskRoute(app, archive, {
    method: 'DELETE',
    url: '/v1/masks/:id',
    scope: 'review',
    summary: 'Remove an archive mask',
    params: archiveMask.pick({ id: true }),
    response: archiveMaskUpdate,
    hasAuthor: true,
    input: ({ id }) => ({ name: id }),
    task: 'removeMask',
  });
}
