// The upload route: streams PDFs, scans, texts and ZIP files into the intake, with their metadata.

import type { FastifyRequest } from 'fastify';
import * as z from 'zod';
import { oneLine } from '#apps/cli/terminal.ts';
import { answerIn } from '#pipeline/jobs/intake/publication-answer.ts';
import { labelOf } from '#pipeline/jobs/intake/upload.ts';
import type { UploadBatch, UploadedFile } from '#pipeline/jobs/intake/upload-batch.ts';
import { isAbsoluteAnywhere, pathSegments } from '#pipeline/readers/formats/source.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { App, ServerContext } from '../app.ts';
import { isPublicRequest, requireScope } from '../auth/hook.ts';
import type { UploadSlots } from '../backpressure.ts';
import { fileResultOf } from '../file-results.ts';
import type { ServerLimits } from '../limits.ts';
import { metadataParts } from '../metadata-values.ts';
import { partsOf, readMetadataPart } from '../multipart.ts';
import { sendProblem } from '../problems.ts';
import { errorResponses } from '../responses.ts';
import { flag, type IgnoredPart, uploadResponse } from '../schemas.ts';
import { monitorUpload } from '../upload-monitor.ts';

const files = metadataParts.extend({
  files: z
    .array(z.string())
    .describe('PDFs, scans, their transcriptions or ZIP files, each with its name or relative path'),
});

const uploadQuery = z.object({
  textFiles: flag.describe(
    'also take text, Markdown, HTML and TEI files; a transcription outside a ZIP file is then a document of its own',
  ),
  joinPages: flag.describe('make the images, or the texts, of each folder in a ZIP file one document'),
  alreadyPublic: flag.describe('the files are already public, and count as approved; needs the scope review'),
  needsApproval: flag.describe('nothing of a document is public until a person approves it'),
  byWording: flag.describe('the public gets all but what sounds closed; needs the scope review'),
  continues: z
    .string()
    .regex(/^\d{8}T\d{6}Z-[0-9a-f]{6}$/)
    .optional()
    .describe('the `batch` of an earlier upload of the same delivery; their order then says nothing about versions'),
  modified: z.iso.datetime().optional().describe('when the files were last changed, in UTC'),
});

const maxPathLength = 1_000;

const ignoredBecause = {
  field: 'The field is unknown. Send files in "files", and values as a JSON object in "metadata".',
  parameter: 'The query parameter is unknown.',
  unreadable: 'The part has no valid header Content-Disposition: form-data; name="…".',
} as const;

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
      if (!first && !response.skipped) throw noFile(response.ignored ?? []);
      if (!first || first.result === 'taken' || second !== undefined) return reply.code(202).send(response);
      return sendProblem(reply, first.problem);
    },
  );
}

async function acceptUpload(request: FastifyRequest, context: ServerContext): Promise<z.infer<typeof uploadResponse>> {
  const query = uploadQuery.safeParse(request.query).data;
  if (!query)
    throw new MinutebookError(
      'bad_args',
      'The parameters textFiles, joinPages, alreadyPublic, needsApproval and byWording are true or false, continues is the batch of an earlier upload, and modified is a time such as 2026-05-31T14:00:00Z.',
    );
  const listing = { textFiles: query.textFiles === 'true', joinPages: query.joinPages === 'true' };
  const answer = answerIn({
    alreadyPublic: query.alreadyPublic === 'true',
    needsApproval: query.needsApproval === 'true',
    byWording: query.byWording === 'true',
  });
  // These make text public, as an approval does.
  if (answer === 'already-public' || answer === 'by-wording') requireScope(request.accessKey, { scope: 'review' });
  const batch = await context.intake.openBatch(query.continues);
  const onFile = ({ path, result }: UploadedFile): void => {
    const file = fileResultOf(path, result);
    const document = file.result === 'taken' ? file.id : null;
    request.log.info({ document, name: oneLine(file.name), batch, result: file.result }, 'upload');
  };
  // Only the app has a session, so programs are never kept waiting.
  const offerModels =
    request.hasSession && request.accessKey?.scopes.has('admin') ? context.modelsOffer?.ask : undefined;
  const upload = context.services.openUpload(batch, { limits: context.limits, offerModels, listing, answer, onFile });
  const ignored = await readParts(request, upload, context.limits, query.modified)
    .catch((error: unknown) => abort(upload, error))
    .finally(() => upload.close());
  for (const name of Object.keys(Object(request.query)))
    if (!Object.hasOwn(query, name)) ignored.push({ name, reason: ignoredBecause.parameter });
  const { files, skipped, metadata, replacements, returned, stillNeedApproval } = upload;
  const duplicates = files.flatMap(({ duplicate }, index) => (duplicate ? [index] : []));
  return {
    batch,
    documents: files.map(({ path, result }) => fileResultOf(path, result)),
    // A key that may only upload must not learn what the store holds.
    ...(duplicates.length > 0 && !isPublicRequest(request) && { duplicates }),
    ...(replacements.length > 0 && !isPublicRequest(request) && { replacements }),
    ...(returned.length > 0 && { returned }),
    ...(stillNeedApproval.length > 0 && { stillNeedApproval }),
    ...(skipped.length > 0 && { skipped }),
    ...(metadata.aid && { metadata: metadata.aid.report() }),
    ...(ignored.length > 0 && { ignored }),
  };
}

/** Returns the parts that were not used. */
async function readParts(
  request: FastifyRequest,
  upload: UploadBatch,
  limits: ServerLimits,
  saved?: string,
): Promise<IgnoredPart[]> {
  const monitor = monitorUpload(limits);
  const ignored: IgnoredPart[] = [];
  let fileCount = 0;
  for await (const part of partsOf(request, monitor, limits.partsPerUpload)) {
    const metadata = part.type === 'unreadable' ? null : await readMetadataPart(part, monitor);
    if (metadata !== null) await upload.metadata.add(metadata);
    else if (part.type === 'unreadable') ignored.push({ name: '', reason: ignoredBecause.unreadable });
    else if (part.type === 'field') ignored.push({ name: part.fieldname ?? '', reason: ignoredBecause.field });
    if (metadata !== null || part.type !== 'file') continue;
    if (++fileCount > limits.filesPerUpload)
      throw new MinutebookError('limit', `The upload has more than ${limits.filesPerUpload} files. Split it.`);
    const path = relativePath(part.filename ?? '');
    await upload.addFile({ path, relative: path, saved, open: () => monitor.chunks(part.file) });
    const error = monitor.error();
    if (error !== null) throw error;
    // A rejected file is read to its end, because the next part comes after it.
    if (upload.files.at(-1)?.result instanceof Error) for await (const _ of monitor.chunks(part.file));
  }
  await upload.finish();
  return ignored;
}

/** Files are stored as they arrive, so the error says how many were. */
async function abort(upload: UploadBatch, error: unknown): Promise<never> {
  await upload.abort();
  const stored = upload.files.filter(({ result }) => typeof result === 'string');
  const last = stored.at(-1);
  if (last === undefined || !(error instanceof MinutebookError)) throw error;
  const note = `Files stored before this error: ${stored.length}, up to ${labelOf(last.path)}.`;
  throw new MinutebookError(error.code, `${error.message} ${note}`, { cause: error });
}

function noFile(ignored: readonly IgnoredPart[]): MinutebookError {
  const notes = ignored.map(({ name, reason }) => (name ? ` "${name}": ${reason}` : ` ${reason}`));
  return new MinutebookError('bad_args', `The upload contains no file.${notes.join('')}`);
}

/** A path on the client's machine is reduced to the name. */
function relativePath(filename: string): string {
  const names = pathSegments(filename);
  const isRelative = names.length > 1 && !isAbsoluteAnywhere(filename) && !filename.startsWith('..');
  return isRelative && filename.length <= maxPathLength ? names.join('/') : labelOf(filename);
}
