// Routes that read and change whether files are already public.

import { answerReport, answerRequest, documentAnswer } from '#schemas/edits/publication-answer.ts';
import type { App, ServerContext } from '../app.ts';
import { documentPath } from '../schemas.ts';
import { addTaskRoute } from '../task-route.ts';

export function addAnswerRoutes(app: App, { archive }: ServerContext): void {
  addTaskRoute(app, archive, {
    method: 'POST',
    url: '/v1/publication-answers',
    scope: 'review',
    summary: 'Say whether files are already public, or undo that answer',
    body: answerRequest,
    response: answerReport,
    hasAuthor: true,
    task: 'answerPublication',
  });
  addTaskRoute(app, archive, {
    url: '/v1/documents/:id/publication-answer',
    summary: 'Whether the file of a document is already public',
    params: documentPath,
    response: documentAnswer,
    notFound: 'No document has this id.',
    task: 'publicationAnswer',
  });
}
