// Routes that link two items, mark a matter as settled, and undo either.
import * as z from 'zod';
import { matterEditFor } from '../../../catalogue/links/edits/items.ts';
import { appendEdit } from '../../../catalogue/links/edits/repository.ts';
import type { App, ServerContext } from '../app.ts';
import { addEditRoutes, editState, undoRequest } from './edit-routes.ts';

const items = z.array(z.string().min(1).max(200)).describe('ids, as in search results');

const body = z.discriminatedUnion('action', [
  z.strictObject({ action: z.literal('link'), items: items.length(2) }),
  z.strictObject({ action: z.literal('settle'), items: items.length(1) }),
  undoRequest,
]);
export type MatterRequest = z.infer<typeof body>;

const matterState = editState('link', 'settle');
export type MatterState = z.infer<typeof matterState>;

export function addMatterRoutes(app: App, context: ServerContext): void {
  const { store, catalogue } = context;
  addEditRoutes<Exclude<MatterRequest, { action: 'undo' }>>(app, context, {
    url: '/v1/links/matter',
    subject: 'matter',
    summaries: { get: 'The latest edit of matters', post: 'Link two items, mark a matter as settled, or undo that' },
    body,
    state: matterState,
    save: async ({ action, items }) =>
      appendEdit(store, await catalogue.read(false, (db) => matterEditFor(db, action, items))),
  });
}
