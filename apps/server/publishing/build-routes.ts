// Routes that build the website or an export, preview the site, and download either as a ZIP file.
import { createReadStream, type ReadStream } from 'node:fs';
import path from 'node:path';
import type { Readable } from 'node:stream';
import fastifyStatic from '@fastify/static';
import { ZipFile } from 'yazl';
import * as z from 'zod';
import type { Builds } from '#operations/services/builds/builds.ts';
import { buildRequest, buildStatus } from '#operations/services/builds/schemas.ts';
import { siteSettings } from '#operations/services/builds/settings.ts';
import type { App, PlainApp, ServerContext } from '../app.ts';
import { HttpError } from '../http-errors.ts';
import { content, errorResponses } from '../responses.ts';

const config = { scope: 'review' } as const;
const params = z.object({ id: z.uuid() });
const buildList = z.object({
  builds: z.array(buildStatus),
  dataset: z.string().nullable().describe('as given with --dataset: where the server keeps a dataset current'),
  siteFolder: z.string().nullable().describe('as given with --site; null if the site is built in a temporary folder'),
});
export type BuildList = z.infer<typeof buildList>;

export async function addBuildRoutes(app: App, { services: { builds }, site, dataset }: ServerContext): Promise<void> {
  app.addHook('onClose', () => builds.discard());
  app.get(
    '/v1/site-settings',
    {
      config,
      schema: { summary: 'The settings of the latest website', response: { 200: siteSettings, ...errorResponses } },
    },
    () => builds.settings(),
  );
  app.get(
    '/v1/builds',
    { config, schema: { summary: 'The latest website and export', response: { 200: buildList, ...errorResponses } } },
    async () => ({ builds: await builds.list(), siteFolder: site ?? null, dataset: dataset ?? null }),
  );
  const started = { 202: buildStatus, ...errorResponses };
  app.post(
    '/v1/builds',
    { config, schema: { summary: 'Start to build the website or an export', body: buildRequest, response: started } },
    async ({ body }, reply) => reply.code(202).send(await builds.start(body)),
  );
  app.delete(
    '/v1/builds/:id',
    { config, schema: { summary: 'Stop a build', params, response: { 204: z.undefined(), ...errorResponses } } },
    async (request, reply) => {
      await builds.cancel(request.params.id);
      return reply.code(204).send();
    },
  );
  await app.register((plain: PlainApp) => addResultRoutes(plain, builds));
}

async function addResultRoutes(app: PlainApp, builds: Builds): Promise<void> {
  await app.register(fastifyStatic, { serve: false, cacheControl: false, dotfiles: 'allow' });
  const response = { 200: content('application/zip', z.string(), 'The files.'), ...errorResponses };
  app.get(
    '/v1/builds/:id/download',
    { config, schema: { summary: 'The result of a build as a ZIP file, or the workbook itself', params, response } },
    async (request, reply) => {
      const { status, out, paths } = await builds.result(params.parse(request.params).id, true);
      if (paths.size === 0) throw new HttpError('not_found', 'This build has no result.');
      const suffix = status.all ? '-internal' : '';
      const workbook =
        (status.office || status.format === 'xlsx') && paths.values().find((file) => file.endsWith('.xlsx'));
      if (workbook)
        return reply
          .header('content-disposition', `attachment; filename="minutebook${suffix}.xlsx"`)
          .sendFile(workbook, out);
      const name = `minutebook-${status.format ?? 'site'}${suffix}.zip`;
      return reply
        .type('application/zip')
        .header('content-disposition', `attachment; filename="${name}"`)
        .send(zipOf(out, paths));
    },
  );
  app.get<{ Params: { id: string; '*': string } }>(
    '/v1/builds/:id/site/*',
    { config, schema: { hide: true } },
    async ({ params: { id, '*': file } }, reply) => {
      const { status, out, paths } = await builds.result(id);
      if (status.kind !== 'site' || !paths.has(file)) throw new HttpError('not_found', 'The site has no such file.');
      // Each page states its own policy.
      return reply.header('content-security-policy', "frame-ancestors 'none'").sendFile(file, out);
    },
  );
}

/** Has one file open at a time, and closes it if the download is cancelled. */
function zipOf(folder: string, paths: Iterable<string>): Readable {
  const zip = new ZipFile();
  let file: ReadStream | undefined;
  const output = (zip.outputStream as Readable).on('close', () => file?.destroy());
  for (const name of paths)
    zip.addReadStreamLazy(name, { compress: !name.endsWith('.pdf') }, (use) => {
      if (output.destroyed) return;
      file = createReadStream(path.join(folder, name)).on('error', (error) => output.destroy(error));
      use(null, file);
    });
  zip.end();
  return output;
}
