// Routes that link two items, mark a matter as settled, divide a case, and undo each.

import * as z from 'zod';
import { editMatter } from '#operations/tasks/links.ts';
import type { App, ServerContext } from '../app.ts';
import { addEditRoutes, editState, undoRequest } from './edit-routes.ts';

const body = z.discriminatedUnion('action', [...editMatter.input.options, undoRequest]);
export type MatterRequest = z.infer<typeof body>;

const matterState = editState('link', 'settle', 'separate');
export type MatterState = z.infer<typeof matterState>;

export function addMatterRoutes(app: App, context: ServerContext): void {
  addEditRoutes<Exclude<MatterRequest, { action: 'undo' }>>(app, context, {
    url: '/v1/links/matter',
    subject: 'matter',
    summaries: {
      get: 'The latest edit of matters',
      post: 'Link two items, mark a matter as settled, separate items from a case, or undo that',
    },
    body,
    state: matterState,
    save: (request) => context.archive.run('editMatter', request),
  });
}
