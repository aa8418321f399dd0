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

export function sendFile(
  { file, textFiles, joinPages, answer }: UploadRequest,
  onProgress: (ratio: number) => void,
): Promise<Sent> {
  const form = new FormData();
  form.append('files', file, file.name);
  const request = new XMLHttpRequest();
  const answers = `alreadyPublic=${answer === 'already-public'}&needsApproval=${answer === 'needs-approval'}&byWording=${answer === 'by-wording'}`;
  request.open('POST', `/v1/documents?textFiles=${textFiles}&joinPages=${joinPages}&${answers}`);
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
