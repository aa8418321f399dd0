// Downloads the paddle engine's models from Hugging Face. Only the user's command, answer or button calls this.
import { hash, randomUUID } from 'node:crypto';
import fs from 'node:fs/promises';
import path from 'node:path';
import { type ModelFile, publishedFiles, relativePathOf } from '#pipeline/system/config/ocr-models/files.ts';
import { faultOf } from '#pipeline/system/config/ocr-models/installed.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { describeNetworkError } from '#pipeline/system/network-errors.ts';
import { storeFault } from '#pipeline/system/system-errors.ts';
import { DownloadError } from './web/failures.ts';

export interface DownloadOptions {
  readonly folder: string;
  readonly signal: AbortSignal;
  /** Bytes of all files so far, including those that were there already. */
  onProgress?(bytes: number): void;
  /** Defaults to the models of the paddle engine. */
  readonly files?: readonly ModelFile[];
}

export const downloadBytes: number = Object.values(publishedFiles).reduce((sum, { bytes }) => sum + bytes, 0);

/**
 * Fetches the files that are missing or damaged. A file gets its name only when its checksum is right. Rejects with a
 * MinutebookError, or with the reason of the signal.
 */
export async function downloadModels(options: DownloadOptions): Promise<void> {
  const { folder, signal, onProgress, files = Object.values(publishedFiles) } = options;
  let done = 0;
  for (const file of files) {
    const relative = relativePathOf(file);
    if (faultOf(folder, { path: relative, sha256: file.sha256 }) !== null)
      await save(file, path.join(folder, relative), signal, (bytes) => onProgress?.(done + bytes));
    done += file.bytes;
    onProgress?.(done);
  }
}

async function save(
  file: ModelFile,
  target: string,
  signal: AbortSignal,
  report: (bytes: number) => void,
): Promise<void> {
  const temporary = `${target}.${randomUUID()}.part`;
  const unwritable = (error: unknown): never => {
    throw storeFault(
      error,
      `Writing to ${path.dirname(target)}`,
      'Set MINUTEBOOK_OCR_MODELS to a folder that you may write to.',
    );
  };
  await fs.mkdir(path.dirname(target), { recursive: true }).catch(unwritable);
  const content = await verifiedContent(file, signal, report);
  try {
    await fs.writeFile(temporary, content, { flush: true }).catch(unwritable);
    await fs.rename(temporary, target).catch(unwritable);
  } finally {
    await fs.rm(temporary, { force: true });
  }
}

async function verifiedContent(file: ModelFile, signal: AbortSignal, report: (bytes: number) => void): Promise<Buffer> {
  const url = addressOf(file);
  const content = await fetchBytes(url, file, signal, report);
  if (hash('sha256', content) === file.sha256) return content;
  throw downloadFailure(
    url,
    'the file has the wrong checksum, and was not saved. A proxy or a sign-in page may have replaced it',
  );
}

async function fetchBytes(
  url: URL,
  file: ModelFile,
  signal: AbortSignal,
  report: (bytes: number) => void,
): Promise<Buffer> {
  const [{ WebClient }, { bytesOf }] = await Promise.all([import('./web/client.ts'), import('./web/body.ts')]);
  const client = new WebClient({ allowPrivateAddresses: true, isOwnFile: true, signal });
  try {
    return await bytesOf(await client.request(url), file.bytes, report);
  } catch (error) {
    signal.throwIfAborted();
    throw error instanceof DownloadError ? failureOf(url, error) : error;
  } finally {
    await client.close();
  }
}

/** Only the host of a redirect is named, since the rest of its address is a signature. */
function failureOf(
  url: URL,
  { code, status, cause, details: { host = url.host, pauseMinutes } }: DownloadError,
): MinutebookError {
  if (pauseMinutes || status === 429)
    return downloadFailure(
      url,
      'the server has too many requests just now',
      `Wait ${pauseMinutes ?? 2} minutes, and try again.`,
    );
  const silence = code === 'unavailable' ? describeNetworkError(cause) : 'redirects it to no file';
  const predicate = status ? `answered with HTTP ${status}` : silence;
  if (host === url.host) return downloadFailure(url, `the server ${predicate}`);
  const advice = `Check that your firewall and HTTPS_PROXY allow ${host} too, and try again.`;
  return downloadFailure(url, `it is redirected to ${host}, and that server ${predicate}`, advice);
}

function downloadFailure(
  url: URL,
  reason: string,
  advice = 'Check the connection and HTTPS_PROXY, and try again.',
): MinutebookError {
  return new MinutebookError('store_unavailable', `Downloading ${url} failed: ${reason}.`, {
    advice: `${advice} Or download the models on another machine, copy their folder here, and set MINUTEBOOK_OCR_MODELS to it.`,
  });
}

/** HF_ENDPOINT names a mirror, as it does for Hugging Face's own clients. */
function addressOf({ repository, revision, name }: ModelFile): URL {
  const endpoint = (process.env.HF_ENDPOINT?.trim() || 'https://huggingface.co').replace(/\/$/, '');
  const url = URL.parse(`${endpoint}/${repository}/resolve/${revision}/${name}`);
  if (url !== null && /^https?:$/.test(url.protocol) && url.username === '' && url.password === '') return url;
  throw new MinutebookError(
    'bad_args',
    'HF_ENDPOINT must be a URL without a password, such as https://models.example.',
  );
}
