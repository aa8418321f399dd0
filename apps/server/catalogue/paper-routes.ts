// Routes that list the links between papers and meetings, and that link, unlink and undo.
import * as z from 'zod';
import {
  choiceList,
  choicesQuery,
  listPaperChoices,
  paperList,
  papersOf,
  papersQuery,
} from '../../../catalogue/browse/papers.ts';
import { paperEditFor } from '../../../catalogue/links/edits/papers.ts';
import { appendEdit } from '../../../catalogue/links/edits/repository.ts';
import type { App, ServerContext } from '../app.ts';
import { addEditRoutes, editState, undoRequest } from './edit-routes.ts';
import { addQueryRoute } from './query-route.ts';

const id = z.string().min(1).max(200);

const body = z.discriminatedUnion('action', [
  z.strictObject({
    action: z.enum(['link', 'unlink']),
    paper: id,
    target: id.describe('the id of a meeting, or of an item or attachment: `….i3`, `….i3.a1`'),
  }),
  undoRequest,
]);
export type PaperEditRequest = z.infer<typeof body>;

const paperState = editState('link', 'unlink');
export type PaperState = z.infer<typeof paperState>;

export function addPaperRoutes(app: App, context: ServerContext): void {
  const { store, catalogue } = context;
  addQueryRoute(app, catalogue, {
    url: '/v1/papers',
    summary: 'The papers of a meeting, or the meetings of a paper',
    query: papersQuery,
    response: paperList,
    hasPublicView: true,
    run: papersOf,
  });
  addQueryRoute(app, catalogue, {
    url: '/v1/paper-choices',
    summary: 'The papers that can be linked to a meeting, or the meetings that a paper can be linked to',
    query: choicesQuery,
    response: choiceList,
    hasPublicView: false,
    run: listPaperChoices,
  });
  addEditRoutes<Exclude<PaperEditRequest, { action: 'undo' }>>(app, context, {
    url: '/v1/links/paper',
    subject: 'paper',
    summaries: {
      get: 'The latest edit of the links of papers',
      post: 'Link a paper to a meeting, item or attachment, unlink it, or undo that',
    },
    body,
    state: paperState,
    save: async (edit) => appendEdit(store, await catalogue.read(false, (db) => paperEditFor(db, edit))),
  });
}
