// Downloads the paddle engine's models from Hugging Face. Only the user's command or button calls this.
import { hash, randomUUID } from 'node:crypto';
import fs from 'node:fs/promises';
import path from 'node:path';
import { MinutebookError } from '../../errors.ts';
import { describeNetworkError } from '../../network-errors.ts';
import { proxyDispatcher } from '../../proxy.ts';
import { storeFault } from '../../system-errors.ts';
import { type ModelFile, publishedFiles, relativePathOf } from './files.ts';
import { faultOf } from './installed.ts';

export interface DownloadOptions {
  readonly folder: string;
  readonly signal: AbortSignal;
  /** Bytes of all files so far, including those that were there already. */
  onProgress?(bytes: number): void;
  /** Defaults to the models of the paddle engine. */
  readonly files?: readonly ModelFile[];
}

export const downloadBytes: number = Object.values(publishedFiles).reduce((sum, { bytes }) => sum + bytes, 0);

/** Milliseconds without any data. A slow connection may take as long as it needs. */
const stallTimeout = 60_000;

const retryAdvice =
  'Check the connection and HTTPS_PROXY, and try again. Or download the models on another machine, copy their folder here, and set MINUTEBOOK_OCR_MODELS to it.';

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
  const content = await fetchBytes(url, file.bytes, signal, report).catch((error: unknown) => {
    signal.throwIfAborted();
    throw error instanceof MinutebookError ? error : failure(url, `the server ${describeNetworkError(error)}`);
  });
  if (hash('sha256', content) === file.sha256) return content;
  throw failure(
    url,
    'the file has the wrong checksum, and was not saved. A proxy or a sign-in page may have replaced it',
  );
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

/** Stops reading once there are more than `maxBytes`. */
async function fetchBytes(
  url: URL,
  maxBytes: number,
  signal: AbortSignal,
  report: (bytes: number) => void,
): Promise<Buffer> {
  const { fetch } = await import('undici');
  const { dispatcher } = await proxyDispatcher(url, { headersTimeout: stallTimeout, bodyTimeout: stallTimeout });
  try {
    const response = await fetch(url, { dispatcher, signal, headers: { 'user-agent': 'minutebook' } });
    if (!response.ok) throw failure(url, `the server answered with HTTP ${response.status}`);
    const chunks: Uint8Array[] = [];
    let bytes = 0;
    for await (const chunk of response.body ?? []) {
      chunks.push(chunk);
      bytes += chunk.length;
      if (bytes > maxBytes) break;
      report(bytes);
    }
    return Buffer.concat(chunks);
  } finally {
    await dispatcher.destroy();
  }
}

function failure(url: URL, reason: string): MinutebookError {
  return new MinutebookError('store_unavailable', `Downloading ${url} failed: ${reason}.`, { advice: retryAdvice });
}
