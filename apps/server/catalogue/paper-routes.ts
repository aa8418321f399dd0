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
import { latestEdit, undoEdit } from '../../../catalogue/links/edits/undo.ts';
import type { App, ServerContext } from '../app.ts';
import { errorResponses } from '../responses.ts';
import { addQueryRoute } from './query-route.ts';

const config = { scope: 'review' } as const;
const id = z.string().min(1).max(200);

const body = z.discriminatedUnion('action', [
  z.strictObject({
    action: z.enum(['link', 'unlink']),
    paper: id,
    target: id.describe('the id of a meeting, or of an item or attachment: `….i3`, `….i3.a1`'),
  }),
  z.strictObject({ action: z.literal('undo'), number: z.int().describe('of the latest edit') }),
]);
export type PaperEditRequest = z.infer<typeof body>;

const paperState = z.strictObject({
  latest: z
    .object({ number: z.int(), action: z.enum(['link', 'unlink', 'undo']) })
    .nullable()
    .describe('the edit that an undo would revert'),
});
export type PaperState = z.infer<typeof paperState>;

export function addPaperRoutes(app: App, { store, catalogue }: ServerContext): void {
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
  const response = { 200: paperState, ...errorResponses };
  const state = async (): Promise<PaperState> => ({ latest: (await latestEdit(store, 'paper')) ?? null });
  app.get(
    '/v1/links/paper',
    { config, schema: { summary: 'The latest edit of the links of papers', response } },
    state,
  );
  app.post(
    '/v1/links/paper',
    {
      config,
      schema: { summary: 'Link a paper to a meeting, item or attachment, unlink it, or undo that', body, response },
    },
    async ({ body: edit }) => {
      if (edit.action === 'undo') await undoEdit(store, 'paper', edit.number);
      else await appendEdit(store, await catalogue.read(false, (db) => paperEditFor(db, edit)));
      catalogue.changed(null);
      return state();
    },
  );
}
