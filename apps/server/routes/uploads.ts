// The upload route: streams PDFs, scans, texts and ZIP files into the intake, with their metadata.

import type { FastifyRequest } from 'fastify';
import * as z from 'zod';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { isAbsoluteAnywhere, pathSegments } from '../../../pipeline/formats/source.ts';
import { labelOf } from '../../../pipeline/intake/upload.ts';
import { UploadBatch, type UploadedFile } from '../../../pipeline/intake/upload-batch.ts';
import { oneLine } from '../../cli/terminal.ts';
import type { App, ServerContext } from '../app.ts';
import { isPublicRequest } from '../auth/hook.ts';
import type { UploadSlots } from '../backpressure.ts';
import { fileResultOf } from '../file-results.ts';
import type { ServerLimits } from '../limits.ts';
import { sendProblem } from '../problems.ts';
import { errorResponses } from '../responses.ts';
import { flag, uploadResponse } from '../schemas.ts';
import { monitorUpload } from '../upload-monitor.ts';
import { metadataParts, monitoredParts, readMetadataPart } from './metadata.ts';

const files = metadataParts.extend({
  files: z
    .array(z.string())
    .describe('PDFs, scans, their transcriptions or ZIP files, each with its name or relative path'),
});

const uploadQuery = z.object({
  textFiles: flag.describe(
    'also take text, Markdown, HTML, DOCX and TEI files; a transcription outside a ZIP file is then a document of its own',
  ),
  joinPages: flag.describe('make the images, or the texts, of each folder in a ZIP file one document'),
});

const maxPathLength = 1_000;

export function addUploads(app: App, context: ServerContext, slots: UploadSlots): void {
  app.post(
    '/v1/documents',
    {
      config: { scope: 'write' },
      schema: {
        summary: 'Upload PDFs, scans, texts or ZIP files',
        description:
          'Returns one result per file or ZIP entry, in upload order. A single rejected file gets an error response. ' +
          'Identical files have the same id, so repeating an upload is safe.',
        consumes: ['multipart/form-data'],
        querystring: uploadQuery,
        body: files,
        response: { 202: uploadResponse, ...errorResponses },
      },
      // The files are streamed: there is no body to validate beforehand.
      validatorCompiler: () => () => true,
    },
    async (request, reply) => {
      using _slot = await slots.acquire();
      const response = await acceptUpload(request, context);
      const [first, second] = response.documents;
      if (!first && !response.skipped) throw new MinutebookError('bad_args', 'The upload contains no file.');
      if (!first || first.result === 'taken' || second !== undefined) return reply.code(202).send(response);
      return sendProblem(reply, first.problem);
    },
  );
}

async function acceptUpload(request: FastifyRequest, context: ServerContext): Promise<z.infer<typeof uploadResponse>> {
  const query = uploadQuery.safeParse(request.query).data;
  if (!query) throw new MinutebookError('bad_args', 'The parameters textFiles and joinPages are true or false.');
  const listing = { textFiles: query.textFiles === 'true', joinPages: query.joinPages === 'true' };
  const batch = await context.intake.openBatch();
  const onFile = ({ path, result }: UploadedFile): void => {
    const file = fileResultOf(path, result);
    const document = file.result === 'taken' ? file.id : null;
    request.log.info({ document, name: oneLine(file.name), batch, result: file.result }, 'upload');
  };
  const upload = new UploadBatch(batch, { ...context, listing, onFile });
  await readParts(request, upload, context.limits).finally(() => upload.close());
  const { files, skipped, aid, replacements, returned } = upload;
  const duplicates = files.flatMap(({ duplicate }, index) => (duplicate ? [index] : []));
  return {
    batch,
    documents: files.map(({ path, result }) => fileResultOf(path, result)),
    // A key that may only upload must not learn what the store holds.
    ...(duplicates.length > 0 && !isPublicRequest(request) && { duplicates }),
    ...(replacements.length > 0 && !isPublicRequest(request) && { replacements }),
    ...(returned.length > 0 && { returned }),
    ...(skipped.length > 0 && { skipped }),
    ...(aid && { metadata: aid.report() }),
  };
}

async function readParts(request: FastifyRequest, upload: UploadBatch, limits: ServerLimits): Promise<void> {
  const parts = request.parts({ preservePath: true, limits: { files: limits.filesPerUpload, fileSize: Infinity } });
  const monitor = monitorUpload(limits);
  for await (const part of monitoredParts(parts, monitor)) {
    const metadata = await readMetadataPart(part, monitor);
    if (metadata !== null) upload.addMetadata(metadata);
    if (metadata !== null || part.type !== 'file') continue;
    const path = relativePath(part.filename ?? '');
    await upload.addFile({ path, relative: path, open: () => monitor.chunks(part.file) });
    const error = monitor.error();
    if (error !== null) throw error;
    // A rejected file is read to its end, because the next part comes after it.
    if (upload.files.at(-1)?.result instanceof Error) for await (const _ of monitor.chunks(part.file));
  }
  await upload.finish();
}

/** A path on the client's machine is reduced to the name. */
function relativePath(filename: string): string {
  const names = pathSegments(filename);
  const isRelative = names.length > 1 && !isAbsoluteAnywhere(filename) && !filename.startsWith('..');
  return isRelative && filename.length <= maxPathLength ? names.join('/') : labelOf(filename);
}
