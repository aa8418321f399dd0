// Routes for the remembered sources and outputs, and for updates. They name paths and addresses, so all need `admin`.

import * as z from 'zod';
import { publicationAnswer } from '#schemas/edits/publication-answer.ts';
import { sourceMeeting, sourcePreview, updateStatus } from '#schemas/updates.ts';
import type { App, ServerContext } from '../app.ts';
import { errorResponses } from '../responses.ts';
import { addTaskRoute } from '../task-route.ts';

const config = { scope: 'admin' } as const;
const params = z.object({ id: z.string().regex(/^[0-9a-f]{8}$/) });
const source = z.strictObject({
  place: z.string().min(1).max(2000).describe('a web address, s3://bucket/prefix, or the full path of a folder'),
  from: z.string().optional().describe('the first year, month or day, as in 2020-06'),
  exclude: z.array(z.string()).optional().describe('words in the name of a body or a document, or in its address'),
  excludeBodies: z.array(z.string()).optional().describe('whole names, as a preview gives them'),
  onlyMinutes: z.boolean().optional().describe('leaves out the agendas of a plain page'),
  papers: z.boolean().optional().describe('also takes the agendas and attachments of an agenda system'),
  withPermission: z
    .boolean()
    .optional()
    .describe("you run the site or have its owner's permission, so robots.txt forbids nothing"),
});
const response = { 200: updateStatus, ...errorResponses };

export function addSourceRoutes(app: App, { archive, services: { updates, outputs }, closing }: ServerContext): void {
  const { allowPrivateAddresses } = updates;
  app.addHook('onListen', async () => updates.repeat());
  app.addHook('onReady', () => outputs.start());
  app.addHook('onClose', () => Promise.all([updates.close(), outputs.close()]));
  const thenStatus = (change: Promise<unknown>) => change.then(() => updates.status());
  app.get(
    '/v1/sources',
    { config, schema: { summary: 'The sources and outputs, with their last results', response } },
    () => updates.status(),
  );
  app.post(
    '/v1/source-previews',
    {
      config,
      schema: {
        summary: 'List what a source holds, without importing it',
        body: source,
        response: { ...response, 200: sourcePreview },
      },
    },
    ({ body }) => archive.run('previewSource', { ...body, allowPrivateAddresses }, { signal: closing }),
  );
  app.post(
    '/v1/sources',
    {
      config,
      schema: {
        summary: 'Add a source, and start an update',
        body: source.extend({ answer: publicationAnswer.optional(), organization: z.string().max(300).optional() }),
        response,
      },
    },
    ({ body }) => thenStatus(archive.run('addSource', { ...body, allowPrivateAddresses }).then(() => updates.start())),
  );
  const sheet = z.strictObject({ name: z.string().max(300), content: z.base64().describe('a CSV or XLSX file') });
  const withWarnings = updateStatus.extend({ warnings: z.array(z.object({ code: z.string(), message: z.string() })) });
  app.post(
    '/v1/source-sheets',
    {
      config,
      schema: {
        summary: 'Add the sources of a sheet, and start an update',
        body: sheet,
        response: { ...response, 200: withWarnings },
      },
    },
    async ({ body: { name, content } }) => {
      const bytes = Buffer.from(content, 'base64');
      const { warnings } = await archive.run('addSources', { name, bytes, allowPrivateAddresses });
      updates.start();
      return { ...(await updates.status()), warnings };
    },
  );
  addTaskRoute(app, archive, {
    url: '/v1/source-meetings',
    scope: 'admin',
    summary: 'The latest meeting of each source',
    response: z.object({ meetings: z.array(sourceMeeting) }),
    task: 'sourceMeetings',
  });
  app.delete(
    '/v1/sources/:id',
    { config, schema: { summary: 'Forget a source or an output; its documents stay', params, response } },
    (request) => thenStatus(archive.run('removePlace', { name: request.params.id })),
  );
  const shown = z.strictObject({ until: z.iso.datetime().optional().describe('spares the problems found after it') });
  app.post(
    '/v1/sources/:id/dismissal',
    { config, schema: { summary: 'Dismiss the problems of a source or an output', params, body: shown, response } },
    (request) => thenStatus(archive.run('dismissProblems', { name: request.params.id, ...request.body })),
  );
  app.post(
    '/v1/sources/:id/settings',
    {
      config,
      schema: {
        summary: 'Say whether files stay public when their publisher takes them down',
        params,
        body: z.strictObject({ keepsPublic: z.boolean() }),
        response,
      },
    },
    (request) => thenStatus(archive.run('keepPublic', { name: request.params.id, ...request.body })),
  );
  app.post(
    '/v1/sources/:id/resumption',
    { config, schema: { summary: 'Resume a source or an output after the store has moved', params, response } },
    (request) => thenStatus(archive.run('resumePlaces', { name: request.params.id })),
  );
  app.post('/v1/updates', { config, schema: { summary: 'Start an update', response } }, () => {
    updates.start();
    return updates.status();
  });
}
