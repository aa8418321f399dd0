// Saves a response to a temporary file, and has the sandbox read it if it is a web page.
import { isUtf8 } from 'node:buffer';
import { createHash } from 'node:crypto';
import { open } from 'node:fs/promises';
import { decodeExtended, parse } from 'content-disposition';
import type { Response } from 'undici';
import type { Converter } from '#pipeline/readers/formats/converter.ts';
import { type LinkedPage, linkedPage } from '#pipeline/readers/formats/messages.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { storeFault } from '#pipeline/system/system-errors.ts';
import { decoded } from './address.ts';
import { bodyOf, brokenOff, discard } from './body.ts';
import { DownloadError } from './failures.ts';

export const mediaTypeOf = ({ headers }: Response): string =>
  headers.get('content-type')?.split(';')[0]?.trim().toLowerCase() ?? '';

/** The file name in Content-Disposition. Empty if there is none. */
export function sentNameOf({ headers }: Response): string {
  // Many servers send plain UTF-8, which arrives as Latin-1.
  const bytes = Buffer.from(headers.get('content-disposition') ?? '', 'latin1');
  const { parameters } = parse(bytes.toString(isUtf8(bytes) ? 'utf8' : 'latin1'), { extended: false });
  const { filename = '', 'filename*': extended = '' } = parameters;
  // Some servers percent-encode a plain `filename` too.
  return decodeExtended(extended) ?? decoded(filename);
}

/** PDF readers look for the last marker within about this many bytes of the end. */
const tailBytes = 2_048;

/** Gives the SHA-256 of the bytes. */
export async function save(response: Response, file: string, maxBytes: number): Promise<string> {
  const { headers } = response;
  const tooLarge = new DownloadError('too_large', `It is larger than ${maxBytes.toLocaleString('en')} bytes.`);
  if (Number(headers.get('content-length')) > maxBytes) await discard(response).then(() => Promise.reject(tooLarge));
  let [size, head, tail] = [0, '', ''];
  const digest = createHash('sha256');
  try {
    await using handle = await open(file, 'wx');
    for await (const piece of bodyOf(response)) {
      size += piece.length;
      if (size > maxBytes) throw tooLarge;
      if (head.length < 5) head += Buffer.from(piece.subarray(0, 5)).toString('latin1');
      tail = (tail + Buffer.from(piece.subarray(-tailBytes)).toString('latin1')).slice(-tailBytes);
      digest.update(piece);
      await handle.writeFile(piece);
    }
  } catch (error) {
    throw error instanceof DownloadError ? error : storeFault(error, 'Saving a download');
  }
  // Without a length, a script that dies or a connection that closes looks like the end of the file.
  if (!headers.has('content-length') && head.startsWith('%PDF-') && !tail.includes('%%EOF')) throw brokenOff();
  return digest.digest('hex');
}

export async function readPage(response: Response, file: string, converter: Converter): Promise<LinkedPage> {
  const charset = /charset="?([\w-]{1,40})/i.exec(response.headers.get('content-type') ?? '')?.[1];
  return converter.run(file, { kind: 'links', address: response.url, charset }, linkedPage).catch((error: unknown) => {
    const isOfPage = error instanceof MinutebookError && ['not_pdf', 'limit'].includes(error.code);
    throw isOfPage ? new DownloadError('not_a_document', error.message) : error;
  });
}

/** Why a page shows no documents, if it is not simply empty. */
export function obstacleOf({ needs }: LinkedPage): DownloadError | null {
  if (needs === 'sign-in') return new DownloadError('sign_in', 'The page asks for a sign-in.');
  return needs && new DownloadError('needs_javascript', 'The page needs JavaScript, which minutebook does not run.');
}

export const pageInstead = (page: LinkedPage): DownloadError =>
  obstacleOf(page) ??
  new DownloadError('not_a_document', `The site sent a web page instead of a document: "${page.title}".`);
