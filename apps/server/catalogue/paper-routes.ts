// Routes that summarise a meeting, that list its extracts and papers, and that link, unlink and undo.

import * as z from 'zod';
import { meetingOutline, meetingQuery } from '#catalogue/browse/meeting.ts';
import { choiceList, choicesQuery, paperList, papersQuery } from '#catalogue/browse/papers.ts';
import { meetingSummary } from '#catalogue/browse/summary.ts';
import { editPaperLink } from '#operations/tasks/links.ts';
import type { App, ServerContext } from '../app.ts';
import { addTaskRoute } from '../task-route.ts';
import { addEditRoutes, editState, undoRequest } from './edit-routes.ts';

const body = z.discriminatedUnion('action', [editPaperLink.input, undoRequest]);
export type PaperEditRequest = z.infer<typeof body>;

const paperState = editState('link', 'unlink');
export type PaperState = z.infer<typeof paperState>;

export function addPaperRoutes(app: App, context: ServerContext): void {
  const { archive } = context;
  addTaskRoute(app, archive, {
    url: '/v1/meeting',
    summary: 'The meeting of a document, with its extracts in order',
    query: meetingQuery,
    response: meetingOutline,
    hasPublicView: true,
    task: 'meetingOfDocument',
  });
  addTaskRoute(app, archive, {
    url: '/v1/meeting/summary',
    summary: 'Who attended a meeting, and its items with their decisions, votes and attachments',
    query: meetingQuery,
    response: meetingSummary,
    hasPublicView: true,
    task: 'meetingSummary',
  });
  addTaskRoute(app, archive, {
    url: '/v1/papers',
    summary: 'The papers of a meeting, or the meetings of a paper',
    query: papersQuery,
    response: paperList,
    hasPublicView: true,
    task: 'papersOfDocument',
  });
  addTaskRoute(app, archive, {
    url: '/v1/paper-choices',
    summary: 'The papers that can be linked to a meeting, or the meetings that a paper can be linked to',
    query: choicesQuery,
    response: choiceList,
    task: 'paperChoices',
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
    save: (request) => archive.run('editPaperLink', request),
  });
}
