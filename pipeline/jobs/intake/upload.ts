// Saves an upload to a temporary file, and hashes it. It is not parsed here.

import { createHash } from 'node:crypto';
import { mkdtemp, open, rm } from 'node:fs/promises';
import path from 'node:path';
import { type FileKind, headBytes, isTextName, kindOf, mailExtension } from '#pipeline/readers/formats/file-kind.ts';
import { mailError, notPdfError } from '#pipeline/readers/formats/formats.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { storeFault } from '#pipeline/system/system-errors.ts';
import { temporaryPrefix } from '#pipeline/system/temporary-folders.ts';

/** Any content passes as `markup`; it is checked when it is parsed. */
type UploadKind = FileKind | 'markup';

export interface Upload {
  readonly original: Original;
  readonly kind: UploadKind;
  /** Removes the file. */
  release(): Promise<void>;
}

/** Characters of a name that are kept: no file system allows more. */
const longestName = 255;

/**
 * Reads a stream to its end. Rejects with `limit` as soon as it has more than `maxBytes`, with `not_pdf` for what is
 * neither a PDF nor of the kind `other`, with `bad_args` when the stream breaks off, and with `disk_full` or `store_unavailable` when it
 * cannot be written. Nothing is left behind then.
 */
export async function saveUpload(
  body: AsyncIterable<Uint8Array>,
  name: string,
  maxBytes: number,
  other: UploadKind = 'scan',
): Promise<Upload> {
  const detect = (head: Buffer): UploadKind => {
    if (other === 'markup' || kindOf(name, head) === other) return other;
    if (head.includes('%PDF')) return 'pdf';
    if (other === 'scan' && head.length > 0 && isTextName(name))
      throw new MinutebookError('not_pdf', 'The file is a text, which is imported only on request.', {
        advice: 'Send it with textFiles=true.',
        reason: 'text',
      });
    throw mailExtension.test(name) ? mailError() : notPdfError(head.toString('latin1'));
  };
  const folder = await mkdtemp(temporaryPrefix('minutebook-upload-')).catch((error: unknown) => {
    throw storeFault(error, 'Taking the upload');
  });
  const release = (): Promise<void> => rm(folder, { recursive: true, force: true });
  try {
    const file = path.join(folder, 'upload.pdf');
    const { sha256, size, kind } = await write(file, withInterruptionError(body), maxBytes, detect);
    return { original: { path: file, name: labelOf(name), sha256, size }, kind, release };
  } catch (error) {
    await release();
    throw storeFault(error, 'Taking the upload');
  }
}

/** The last part of a name, whatever system it comes from: a label, never a path. */
export function labelOf(name: string): string {
  const last = name.split(/[/\\]/).at(-1) ?? '';
  return last.slice(0, longestName) || 'unnamed.pdf';
}

async function write(
  file: string,
  body: AsyncIterable<Uint8Array>,
  maxBytes: number,
  detect: (head: Buffer) => UploadKind,
) {
  const hash = createHash('sha256');
  let size = 0;
  let start = Buffer.alloc(0);
  await using handle = await open(file, 'wx');
  for await (const chunk of body) {
    size += chunk.length;
    if (size > maxBytes)
      throw new MinutebookError('limit', `The file is larger than fileBytes = ${maxBytes.toLocaleString('en')}.`);
    if (start.length < headBytes) {
      start = Buffer.concat([start, chunk]).subarray(0, headBytes);
      // Rejects a wrong file at its start, not after a gigabyte.
      if (start.length === headBytes) detect(start);
    }
    hash.update(chunk);
    await handle.writeFile(chunk);
  }
  return { sha256: hash.digest('hex'), size, kind: detect(start) };
}

async function* withInterruptionError(body: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
  try {
    yield* body;
  } catch (error) {
    if (error instanceof MinutebookError) throw error;
    throw new MinutebookError('bad_args', 'The upload was interrupted.', { cause: error });
  }
}
