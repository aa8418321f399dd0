// The upload route: streams PDFs, scans and ZIP files into the intake, with their metadata.

import type { Multipart, MultipartFile } from '@fastify/multipart';
import type { FastifyRequest } from 'fastify';
import * as z from 'zod';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { type FindingAid, type MetadataOptions, openFindingAid } from '../../../pipeline/metadata/finding-aid.ts';
import { supplyAtIntake } from '../../../pipeline/metadata/supply.ts';
import { rebuildExtracted, type StoredFile } from '../../../pipeline/metadata/update.ts';
import {
  type Arrival,
  acceptArrival,
  asValue,
  isStreamedZip,
  withStreamedZip,
} from '../../../pipeline/queue/arrivals.ts';
import { labelOf } from '../../../pipeline/queue/upload.ts';
import { isAbsoluteAnywhere, pathSegments, type Skipped } from '../../../pipeline/sources/source.ts';
import { oneLine } from '../../cli/terminal.ts';
import { otherwise } from '../answers.ts';
import type { App, ServerContext } from '../app.ts';
import { isPublicRequest } from '../auth/hook.ts';
import { uploadAnswer, type Verdict } from '../messages.ts';
import { openPace, type Pace } from '../pace.ts';
import { problemFor, sendTrouble } from '../problems.ts';
import type { Room } from '../room.ts';
import { type HeldFile, holdFile, supplyHeld } from './loose-transcriptions.ts';
import { metadataParts, paced, readMetadataPart } from './metadata.ts';

const files = metadataParts.extend({
  files: z
    .array(z.string())
    .describe('PDFs, scans, their transcriptions or ZIP files, each with its name or relative path'),
});

const maxPathLength = 1_000;

export function addUploads(app: App, context: ServerContext, room: Room): void {
  app.post(
    '/v1/documents',
    {
      config: { scope: 'write' },
      schema: {
        summary: 'Upload PDFs, scans or ZIP files',
        description:
          'Returns one result per file or ZIP entry, in upload order. A single rejected file gets an error response. ' +
          'Identical files have the same id, so repeating an upload is safe.',
        consumes: ['multipart/form-data'],
        body: files,
        response: { 202: uploadAnswer, ...otherwise },
      },
      // The files are streamed: there is no body to be looked at beforehand.
      validatorCompiler: () => () => true,
    },
    async (request, reply) => {
      const leave = await room.enter();
      try {
        const answer = await takeAll(request, context);
        const [first, second] = answer.documents;
        if (first === undefined) throw new MinutebookError('bad_args', 'The upload contains no file.');
        if (first.result === 'taken' || second !== undefined) return await reply.code(202).send(answer);
        return sendTrouble(reply, { problem: first.problem, retryAfterSeconds: null, ours: false });
      } finally {
        leave();
      }
    },
  );
}

interface Upload {
  readonly context: ServerContext;
  readonly log: FastifyRequest['log'];
  readonly pace: Pace;
  readonly batch: string;
  readonly documents: Verdict[];
  readonly accepted: StoredFile[];
  readonly duplicates: number[];
  readonly skipped: Skipped[];
  readonly held: HeldFile[];
  aid?: FindingAid | undefined;
}

async function takeAll(request: FastifyRequest, context: ServerContext): Promise<z.infer<typeof uploadAnswer>> {
  const { intake, limits } = context;
  const parts = request.parts({ preservePath: true, limits: { files: limits.filesPerUpload, fileSize: Infinity } });
  const batch = await intake.openBatch(0);
  const upload: Upload = {
    context,
    log: request.log,
    pace: openPace(limits),
    batch,
    documents: [],
    accepted: [],
    duplicates: [],
    skipped: [],
    held: [],
  };
  await takeParts(paced(parts, upload.pace), upload).finally(() =>
    Promise.all([intake.closeBatch(batch), ...upload.held.map(({ release }) => release())]),
  );
  const { documents, duplicates, skipped, aid } = upload;
  return {
    batch,
    documents,
    // A key that may only upload must not learn what the store holds.
    ...(duplicates.length > 0 && !isPublicRequest(request) && { duplicates }),
    ...(skipped.length > 0 && { skipped }),
    ...(aid && { metadata: aid.report() }),
  };
}

async function takeParts(parts: AsyncIterable<Multipart>, upload: Upload): Promise<void> {
  const options: MetadataOptions = {};
  let isLate = false;
  for await (const part of parts) {
    const given = await readMetadataPart(part, upload.pace);
    Object.assign(options, given);
    if (given !== null) isLate = upload.documents.length > 0;
    else if (part.type === 'file') {
      upload.aid ??= await openFindingAid(options);
      await takeFile(part, upload);
    }
  }
  if (isLate) await supplyLate(options, upload);
  if (upload.held.length > 0) await supplyHeld(upload.context, upload.held, upload.accepted, upload.documents);
}

/** Files that came before their metadata may have a record already. */
async function supplyLate(options: MetadataOptions, upload: Upload): Promise<void> {
  const { store, rebuilder } = upload.context;
  upload.aid = await openFindingAid(options);
  upload.aid?.match(upload.accepted);
  for (const file of upload.accepted)
    if (await supplyAtIntake(store, upload.aid, file, file.id)) await rebuildExtracted(store, rebuilder, file.id);
}

/** The bytes of a rejected file are read to their end, because the next file comes after them. */
async function takeFile({ filename, file }: MultipartFile, upload: Upload): Promise<void> {
  const { pace, context } = upload;
  const path = relativePath(filename ?? '');
  const arrival = { path, relative: path, open: () => pace.pieces(file) };
  const zip = { folder: path.includes('/') ? path : '', maxBytes: context.limits.uploadBytes };
  if (isStreamedZip(arrival))
    await withStreamedZip(arrival, zip, (sources, skipped) => acceptAll(sources, skipped, upload));
  else if (/\.(?:xml|alto|hocr)$/i.test(path)) await holdFile(arrival, upload.held, upload.documents);
  else await acceptAll([arrival], [], upload);
  const fault = pace.fault();
  if (fault !== null) throw fault;
  if (upload.documents.at(-1)?.result === 'refused') await drain(pace.pieces(file));
}

/** A path on the client's machine is reduced to the name. */
function relativePath(filename: string): string {
  const names = pathSegments(filename);
  const isRelative = names.length > 1 && !isAbsoluteAnywhere(filename) && !filename.startsWith('..');
  return isRelative && filename.length <= maxPathLength ? names.join('/') : labelOf(filename);
}

async function acceptAll(arrivals: readonly Arrival[], skipped: readonly Skipped[], upload: Upload): Promise<void> {
  const { context, batch, aid } = upload;
  for (const file of skipped) upload.skipped.push(file);
  aid?.match(arrivals);
  for (const arrival of arrivals) {
    const name = labelOf(arrival.path);
    const result = await acceptArrival(context.intake, arrival, {
      // A whole archive should not delay single uploads.
      priority: arrivals.length > context.limits.filesPerUpload ? 'bulk' : 'interactive',
      batch,
      supply: (store, id) => supplyAtIntake(store, aid, arrival, id),
    }).catch(asValue);
    const verdict: Verdict =
      result instanceof Error
        ? { result: 'refused', name, problem: problemFor(result.code, result.message) }
        : { result: 'taken', id: result.id, name };
    const document = verdict.result === 'taken' ? verdict.id : null;
    if (!(result instanceof Error) && result.duplicate) upload.duplicates.push(upload.documents.length);
    upload.documents.push(verdict);
    if (document !== null) upload.accepted.push({ id: document, path: arrival.path, relative: arrival.relative });
    upload.log.info({ document, name: oneLine(name), batch, result: verdict.result }, 'upload');
  }
}

async function drain(pieces: AsyncIterable<Uint8Array>): Promise<void> {
  for await (const _ of pieces);
}
