// The routes that supply metadata for stored documents.
import * as z from 'zod';
import { UploadMetadata } from '#pipeline/jobs/intake/upload-metadata.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { supplied } from '#schemas/edits/supplied.ts';
import { errorCode } from '#schemas/failure.ts';
import type { App, ServerContext } from '../app.ts';
import { entriesOf, givenValues, metadataParts, valuesFrom } from '../metadata-values.ts';
import { partsOf, readMetadataPart } from '../multipart.ts';
import { errorResponses } from '../responses.ts';
import { documentPath, flag, metadataReport } from '../schemas.ts';
import { monitorUpload } from '../upload-monitor.ts';

const updateQuery = z.strictObject({
  dryRun: flag.describe('only report what would change'),
  replace: flag.describe('drop the earlier metadata of the matched files'),
});
const file = z.object({ id: z.string(), path: z.string() });
const updateAnswer = metadataReport.extend({
  changed: z.array(file.extend({ supplied, liftsRestriction: z.literal(true).optional() })),
  failed: z.array(file.extend({ code: errorCode, message: z.string() })),
});

/** Metadata can lift a restriction, so an upload key is not enough. */
const config = { scope: 'review' } as const;

export function addMetadataRoutes(app: App, context: ServerContext): void {
  addSheetRoute(app, context);
  for (const [method, verb] of [
    ['PATCH', 'Add to'],
    ['PUT', 'Replace'],
  ] as const)
    app.route({
      method,
      url: '/v1/documents/:id/metadata',
      config,
      schema: {
        summary: `${verb} the supplied metadata of a document's file`,
        params: documentPath,
        body: givenValues,
        response: { 200: supplied, ...errorResponses },
      },
      async handler({ params, body }, reply) {
        const unset = entriesOf(body).flatMap(([header, value]) => (value === null ? [header] : []));
        const input = { id: params.id, values: valuesFrom(body), replace: method === 'PUT', unset };
        return reply.code(200).send(await context.archive.run('setFileMetadata', input));
      },
    });
}

function addSheetRoute(app: App, { archive, limits }: ServerContext): void {
  app.post(
    '/v1/metadata',
    {
      config,
      schema: {
        summary: 'Apply a metadata sheet or a path pattern to stored documents',
        consumes: ['multipart/form-data'],
        querystring: updateQuery,
        body: metadataParts,
        response: { 200: updateAnswer, ...errorResponses },
      },
      // The parts are streamed, so the handler validates the request.
      validatorCompiler: () => () => true,
    },
    async (request, reply) => {
      const query = updateQuery.safeParse(request.query).data;
      if (!query) throw new MinutebookError('bad_args', 'The parameters are dryRun and replace, each true or false.');
      const monitor = monitorUpload(limits);
      const metadata = new UploadMetadata();
      for await (const part of partsOf(request, monitor, limits.partsPerUpload)) {
        const given = part.type === 'unreadable' ? null : await readMetadataPart(part, monitor);
        if (given === null || given.values) throw needsSheet();
        await metadata.add(given);
      }
      if (metadata.aid === undefined) throw needsSheet();
      const flags = { dryRun: query.dryRun === 'true', replace: query.replace === 'true' };
      // One file at a time, so that a correction never waits behind more than one.
      const { scope, openVersions, ...update } = await archive.run('supplyMetadata', {
        ...metadata.parts,
        ...flags,
        jobs: 1,
      });
      return reply.code(200).send(update);
    },
  );
}

const needsSheet = (): MinutebookError =>
  new MinutebookError('bad_args', 'Send a sheet as the file "metadata", or the field "pathPattern".');
