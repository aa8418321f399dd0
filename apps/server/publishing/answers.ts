// Routes that read and change whether files are already public.
import { answerReport, answerRequest, documentAnswer } from '../../../schemas/edits/publication-answer.ts';
import type { App, ServerContext } from '../app.ts';
import { authorOf } from '../auth/hook.ts';
import { HttpError } from '../http-errors.ts';
import { errorResponses } from '../responses.ts';
import { documentPath } from '../schemas.ts';

export function addAnswerRoutes(app: App, { archive }: ServerContext): void {
  app.post(
    '/v1/publication-answers',
    {
      config: { scope: 'review' },
      schema: {
        summary: 'Say whether files are already public, or undo that answer',
        body: answerRequest,
        response: { 200: answerReport, ...errorResponses },
      },
    },
    (request) => archive.run('answerPublication', { ...request.body, author: authorOf(request) }),
  );
  app.get(
    '/v1/documents/:id/publication-answer',
    {
      config: { scope: 'read' },
      schema: {
        summary: 'Whether the file of a document is already public',
        params: documentPath,
        response: { 200: documentAnswer, ...errorResponses },
      },
    },
    async ({ params }) => {
      const found = await archive.run('publicationAnswer', params);
      if (found === null) throw new HttpError('not_found', 'No document has this id.');
      return found;
    },
  );
}
