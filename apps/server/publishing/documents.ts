// Routes that list documents by what the public gets of them, and preview a public PDF.

import PQueue from 'p-queue';
import * as z from 'zod';
import { documentsQuery } from '#catalogue/browse/documents.ts';
import { publicationPage } from '#operations/tasks/publication/list.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { App, PlainApp, ServerContext } from '../app.ts';
import { content, errorResponses } from '../responses.ts';
import { requireRecord } from '../routes/corrections.ts';
import { documentPath } from '../schemas.ts';
import { addTaskRoute } from '../task-route.ts';

const config = { scope: 'read' } as const;

export function addPublicationRoutes(app: App, context: ServerContext): void {
  const { archive, closing } = context;
  const summary = 'List documents with what is withheld from the public, and why';
  addTaskRoute(app, archive, {
    url: '/v1/publication',
    summary,
    query: documentsQuery,
    response: publicationPage,
    task: 'publicationList',
  });
  const previews = new PQueue({ concurrency: 1 });
  const response = { 200: content('application/pdf', z.string(), 'The PDF.'), ...errorResponses };
  (app.withTypeProvider() as PlainApp).get(
    '/v1/documents/:id/public-pdf',
    {
      config,
      schema: { summary: 'The PDF that the public gets once the document is cleared', params: documentPath, response },
    },
    async (request, reply) => {
      const { id } = documentPath.parse(request.params);
      await requireRecord(context, id);
      const left = new AbortController();
      reply.raw.on('close', () => left.abort(new MinutebookError('conflict', 'The preview was closed.')));
      const signal = AbortSignal.any([closing, left.signal]);
      const { bytes } = await previews.add(() => archive.run('publicPdfPreview', { id }, { signal }));
      return reply.type('application/pdf').send(bytes);
    },
  );
}
