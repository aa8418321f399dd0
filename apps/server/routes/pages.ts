// Routes for a document's text layer, and for the other meetings of its file.

import * as z from 'zod';
import { fileMeetings, pageIndex, pageWords } from '#schemas/text-layer.ts';
import type { App, ServerContext } from '../app.ts';
import { HttpError } from '../http-errors.ts';
import { errorResponses } from '../responses.ts';
import { documentPath } from '../schemas.ts';

export function addPages(app: App, { archive }: ServerContext): void {
  app.get(
    '/v1/documents/:id/pages',
    {
      config: { scope: 'read' },
      schema: {
        summary: 'The canonical text of a document, with the lines of each page',
        params: documentPath,
        response: { 200: pageIndex, ...errorResponses },
      },
    },
    async ({ params }, reply) => {
      const layer = await archive.run('textLayer', { id: params.id });
      if (layer === null) throw noRecord();
      return reply.code(200).send(layer.index);
    },
  );
  app.get(
    '/v1/documents/:id/pages/:page',
    {
      config: { scope: 'read' },
      schema: {
        summary: 'The words of a page, with their boxes and text offsets',
        params: documentPath.extend({ page: z.coerce.number().int().positive() }),
        response: { 200: pageWords, ...errorResponses },
      },
    },
    async ({ params }, reply) => {
      const layer = await archive.run('textLayer', { id: params.id });
      if (layer === null) throw noRecord();
      const words = layer.wordsOn(params.page);
      if (words === null) throw new HttpError('not_found', `The document has no page ${params.page}.`);
      return reply.code(200).send(words);
    },
  );
  app.get(
    '/v1/documents/:id/meetings',
    {
      config: { scope: 'read' },
      schema: {
        summary: 'All meetings in the same file as a document',
        params: documentPath,
        response: { 200: fileMeetings, ...errorResponses },
      },
    },
    async ({ params }, reply) => {
      const { meetings } = await archive.run('meetingsOfFile', params);
      if (meetings.length === 0) throw noRecord();
      return reply.code(200).send({ meetings });
    },
  );
}

function noRecord(): HttpError {
  return new HttpError('not_found', 'There is no record with this id.');
}
