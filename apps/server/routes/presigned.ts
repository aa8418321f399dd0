// Routes for uploads that go straight to the S3 server through a presigned URL.

import type { ImportBucket } from '#pipeline/jobs/intake/import-bucket.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { App, ServerContext } from '../app.ts';
import type { UploadSlots } from '../backpressure.ts';
import { acceptObject } from '../file-results.ts';
import { HttpError } from '../http-errors.ts';
import { sendProblem } from '../problems.ts';
import { errorResponses } from '../responses.ts';
import { presigned, receipt, uploadName, uploadPath } from '../schemas.ts';

export function addPresigned(app: App, { intake, bucket }: ServerContext, slots: UploadSlots): void {
  app.post(
    '/v1/uploads',
    {
      config: { scope: 'write' },
      schema: {
        summary: 'Create a presigned URL for a large PDF',
        description: 'PUT the file to the URL, then call POST /v1/uploads/{upload}/complete.',
        response: { 201: presigned, ...errorResponses },
      },
    },
    async (_request, reply) => {
      const { upload, url, expires } = await requireBucket(bucket).presign();
      return reply.code(201).send({ upload, method: 'PUT', url, expires });
    },
  );
  app.post(
    '/v1/uploads/:upload/complete',
    {
      config: { scope: 'write' },
      schema: {
        summary: 'Complete a presigned upload',
        params: uploadPath,
        body: uploadName,
        response: { 202: receipt, ...errorResponses },
      },
    },
    async ({ params: { upload }, body, log }, reply) => {
      const uploads = requireBucket(bucket);
      using _slot = await slots.acquire();
      const content = await uploads.openUpload(upload);
      if (content === null)
        throw new HttpError('not_found', 'No file was uploaded to this URL, or the upload is already complete.');
      const file = await acceptObject(intake, content, body.name);
      await uploads.removeUpload(upload);
      if (file.result === 'refused') return sendProblem(reply, file.problem);
      log.info({ document: file.id, result: file.result }, 'upload');
      return reply.code(202).send(file);
    },
  );
}

function requireBucket(bucket: ImportBucket | null): ImportBucket {
  if (bucket !== null) return bucket;
  throw new MinutebookError(
    'bad_args',
    'Bucket imports are disabled. Start the server with --take-from to enable them.',
  );
}
