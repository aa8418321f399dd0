import { correctionRequest, correctionState, suggestionList } from '#schemas/edits/correction.ts';
import { maskSuggestionList } from '#schemas/edits/masks.ts';
import { goldRecord } from '#schemas/learning/gold.ts';
import { previewQuery, publicPreview } from '#schemas/public-preview.ts';
import type { App, ServerContext } from '../app.ts';
import { authorOf } from '../auth/hook.ts';
import { HttpError } from '../http-errors.ts';
import { errorResponses } from '../responses.ts';
import { documentPath } from '../schemas.ts';

export function addCorrections(app: App, context: ServerContext): void {
  const { archive } = context;
  const response = { 200: correctionState, ...errorResponses };
  app.get(
    '/v1/documents/:id/corrections',
    {
      config: { scope: 'read' },
      schema: {
        summary: 'The corrections of a document, with its record and revision',
        params: documentPath,
        response,
      },
    },
    async ({ params, accessKey }) => {
      await requireRecord(context, params.id);
      return archive.run('corrections', { id: params.id, warmUp: accessKey?.scopes.has('review') });
    },
  );
  app.post(
    '/v1/documents/:id/corrections',
    {
      config: { scope: 'review' },
      schema: {
        summary: 'Correct a document',
        description: 'Responds once the corrected record is current, or with 409 if the revision is outdated.',
        params: documentPath,
        body: correctionRequest,
        response,
      },
    },
    async (request) => {
      const { params, body } = request;
      await requireRecord(context, params.id);
      // A client may name the person who uses a shared key, but cannot sign as another key.
      const signer = authorOf(request);
      const author = body.author === undefined || body.author === signer ? signer : `${body.author} (${signer})`;
      return archive.run('correct', { ...body, id: params.id, author });
    },
  );
  app.get(
    '/v1/documents/:id/suggestions',
    {
      config: { scope: 'review' },
      schema: {
        summary: 'Facts that the offline reader nearly found in a document',
        params: documentPath,
        response: { 200: suggestionList, ...errorResponses },
      },
    },
    async ({ params }) => {
      await requireRecord(context, params.id);
      return archive.run('suggestFacts', params);
    },
  );
  app.get(
    '/v1/documents/:id/mask-suggestions',
    {
      config: { scope: 'review' },
      schema: {
        summary: 'Contact details and people in sensitive matters that the public can read',
        params: documentPath,
        response: { 200: maskSuggestionList, ...errorResponses },
      },
    },
    async ({ params }) => {
      await requireRecord(context, params.id);
      return archive.run('suggestMasks', params);
    },
  );
  app.get(
    '/v1/documents/:id/public-view',
    {
      config: { scope: 'read' },
      schema: {
        summary: 'What the public sees of a document, and what is withheld',
        params: documentPath,
        querystring: previewQuery,
        response: { 200: publicPreview, ...errorResponses },
      },
    },
    async ({ params, query }) => {
      await requireRecord(context, params.id);
      return archive.run('publicPreview', { ...params, ...query });
    },
  );
  app.get(
    '/v1/documents/:id/gold',
    {
      config: { scope: 'read' },
      schema: {
        summary: 'A reviewed document as a gold record',
        params: documentPath,
        response: { 200: goldRecord, ...errorResponses },
      },
    },
    async ({ params }) => {
      await requireRecord(context, params.id);
      return archive.run('goldOfDocument', params);
    },
  );
}

export async function requireRecord({ archive }: ServerContext, id: string): Promise<void> {
  if (!(await archive.run('documentParts', { id })).hasRecord)
    throw new HttpError('not_found', 'There is no record of this document.');
}
