// Routes for a document's status, current record, text and original.

import { Readable } from 'node:stream';
import { create as contentDisposition } from 'content-disposition';
import * as z from 'zod';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { minutesRecord } from '#schemas/record.ts';
import type { App, PlainApp, ServerContext } from '../app.ts';
import { isPublicRequest } from '../auth/hook.ts';
import { requestedRange } from '../byte-range.ts';
import { HttpError } from '../http-errors.ts';
import { content, errorResponses } from '../responses.ts';
import { documentPath, documentStatus } from '../schemas.ts';

export function addDocuments(app: App, context: ServerContext): void {
  addStatus(app, context);
  const plain: PlainApp = app.withTypeProvider();
  addResult(plain, context, {
    url: '/v1/documents/:id/record',
    summary: 'The minutes record of a document, or its public view for a key with the scope public',
    type: 'application/json',
    schema: minutesRecord,
    hasPublicView: true,
    body: (id, isPublic) => context.archive.run('recordJson', { id, public: isPublic }),
  });
  addResult(plain, context, {
    url: '/v1/documents/:id/text',
    summary: 'The canonical text that the evidence in the record refers to',
    type: 'text/plain',
    schema: z.string(),
    hasPublicView: false,
    body: (id) => context.archive.run('canonicalText', { id }),
  });
  addOriginal(plain, context);
  addRevised(plain, context);
}

function addStatus(app: App, { intake }: ServerContext): void {
  app.get(
    '/v1/documents/:id',
    {
      config: { scope: 'read' },
      schema: {
        summary: 'The status of a document',
        params: documentPath,
        response: { 200: documentStatus, ...errorResponses },
      },
    },
    async ({ params }, reply) => {
      const status = await intake.status(params.id);
      if (status === null) throw noDocument();
      return reply.code(200).send(status);
    },
  );
}

interface ResultRoute {
  readonly url: string;
  readonly summary: string;
  readonly type: string;
  readonly schema: z.ZodType;
  readonly hasPublicView: boolean;
  body(id: string, isPublic: boolean): Promise<Uint8Array | null>;
}

/** Serves from the current record, whichever version produced it. */
function addResult(
  app: PlainApp,
  context: ServerContext,
  { url, summary, type, schema, body, hasPublicView }: ResultRoute,
): void {
  const response = { 200: content(type, schema, summary), ...errorResponses };
  app.get(
    url,
    {
      config: { scope: 'read', hasPublicView },
      schema: { summary, params: documentPath, response },
    },
    async (request, reply) => {
      const { id } = documentPath.parse(request.params);
      const isPublic = isPublicRequest(request);
      const bytes = await body(id, isPublic);
      if (bytes === null) throw isPublic ? noDocument() : await reasonWithout(context, id);
      return reply.type(`${type}; charset=utf-8`).send(Buffer.from(bytes));
    },
  );
}

/** Why a document has no result: it is unknown, it failed (with the code it failed with), or it is not read yet. */
async function reasonWithout({ intake, limits }: ServerContext, id: string): Promise<Error> {
  const status = await intake.status(id);
  if (status === null) return noDocument();
  if (status.status === 'failed') return new MinutebookError(status.failure.code, status.failure.message);
  return new HttpError('not_ready', 'The document has not been read yet.', limits.retryAfterSeconds);
}

function addRevised(app: PlainApp, { archive }: ServerContext): void {
  const type = 'application/pdf';
  const summary = 'The pages that the evidence refers to, if the record has file.revised';
  const response = { 200: content(type, z.string(), summary), ...errorResponses };
  app.get(
    '/v1/documents/:id/revised',
    { config: { scope: 'read' }, schema: { summary, params: documentPath, response } },
    async (request, reply) => {
      const revised = await archive.run('revisedPages', documentPath.parse(request.params));
      if (revised === null) throw noDocument();
      return reply.header('content-disposition', contentDisposition(revised.name)).type(type).send(revised.pdf);
    },
  );
}

function addOriginal(app: PlainApp, { archive }: ServerContext): void {
  const type = 'application/pdf';
  const summary = 'The original PDF, as an attachment';
  const partial = content(type, z.string(), 'The bytes that the Range header asks for');
  const response = { 200: content(type, z.string(), summary), 206: partial, ...errorResponses };
  app.get(
    '/v1/documents/:id/original',
    { config: { scope: 'read' }, schema: { summary, params: documentPath, response } },
    async (request, reply) => {
      const { id } = documentPath.parse(request.params);
      const { originalSize: size } = await archive.run('documentParts', { id });
      if (size === null) throw noDocument();
      const range = requestedRange(request.headers.range, size);
      if (range === 'unsatisfiable') {
        reply.header('content-range', `bytes */${size}`);
        throw new HttpError('bad_range', `The file has ${size} bytes.`);
      }
      const original = await archive.run('original', { id, range });
      if (original === null) throw noDocument();
      // The whole file has no Content-Length, so that a checksum failure at its end still breaks off the download.
      if (range)
        reply.code(206).headers({
          'content-range': `bytes ${range.start}-${range.end}/${size}`,
          'content-length': range.end - range.start + 1,
        });
      return reply
        .header('accept-ranges', 'bytes')
        .header('content-disposition', contentDisposition(fileName(original.name)))
        .type(type)
        .send(Readable.from(original.pieces));
    },
  );
}

/** Replaces control, bidirectional and path characters, and ensures the `.pdf` extension. */
function fileName(name: string): string {
  const plain = name.replaceAll(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}/\\:*?"<>|]/gu, '_').replace(/\.pdf$/i, '');
  return `${plain}.pdf`;
}

function noDocument(): HttpError {
  return new HttpError('not_found', 'There is no such document.');
}
