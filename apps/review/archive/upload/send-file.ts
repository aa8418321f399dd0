// Uploads one file. It uses XMLHttpRequest, because fetch reports no upload progress.

import type * as z from 'zod';
import type { ProblemDetails } from '#apps/review/frame/api.ts';
import { appHeader } from '#apps/server/auth/app-header.ts';
import type { uploadResponse } from '#apps/server/schemas.ts';
import type { UploadRequest } from './requests.ts';

/** A ZIP file gives several documents. */
type Sent = z.infer<typeof uploadResponse> | { readonly problem: ProblemDetails; readonly canRetry: boolean };

/** Statuses that say the file itself is at fault. */
const permanent = [400, 413, 415, 422];

/** The other files of a delivery wait until the server has taken the first, and continue its batch. */
export async function sendFile(request: UploadRequest, onProgress: (ratio: number) => void): Promise<Sent> {
  const { delivery = {} } = request;
  const [before, own] = [delivery.batch, Promise.withResolvers<string | undefined>()];
  delivery.batch = own.promise;
  const batch = await before;
  const sent = post(request, batch, onProgress);
  own.resolve(batch ?? sent.then((result) => ('batch' in result ? result.batch : undefined)));
  return sent;
}

function post(
  { file, textFiles, joinPages, answer }: UploadRequest,
  batch: string | undefined,
  onProgress: (ratio: number) => void,
): Promise<Sent> {
  const form = new FormData();
  form.append('files', file, file.name);
  const request = new XMLHttpRequest();
  const answers = `alreadyPublic=${answer === 'already-public'}&needsApproval=${answer === 'needs-approval'}&byWording=${answer === 'by-wording'}`;
  const order = `modified=${new Date(file.lastModified).toISOString()}${batch ? `&continues=${batch}` : ''}`;
  request.open('POST', `/v1/documents?textFiles=${textFiles}&joinPages=${joinPages}&${answers}&${order}`);
  request.setRequestHeader(appHeader, '1');
  request.responseType = 'json';
  request.upload.onprogress = ({ loaded, total }) => onProgress(loaded / (total || 1));
  return new Promise((resolve) => {
    request.onloadend = () => {
      const { status, response } = request;
      // The error page of a proxy is not JSON.
      const problem =
        response ?? (status === 0 ? { code: 'unreachable' } : { detail: `HTTP ${status} ${request.statusText}` });
      resolve(status === 202 && response ? response : { problem, canRetry: !permanent.includes(status) });
    };
    request.send(form);
  });
}
