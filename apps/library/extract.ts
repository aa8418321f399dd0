// The library's `extract`: one PDF in, one record out, nothing stored.

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { types } from 'node:util';
import { headBytes, imageFormat } from '#pipeline/readers/formats/file-kind.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { openClient } from './client.ts';
import { absolutePath, withProfilePaths } from './paths.ts';
import type { ExtractOptions } from './types.ts';

const client = openClient();

/** Extracts the record of one PDF or scan, given as a path or as bytes. Rejects with a MinutebookError if it cannot be read. */
export async function extract(
  source: string | URL | Uint8Array | ArrayBuffer,
  { signal, onModelReport, ...options }: ExtractOptions = {},
): Promise<MinutesRecord> {
  const extractFile = async (file: string): Promise<MinutesRecord> => {
    const { record, report } = await client.call('extract', { file, options: withProfilePaths(options) }, { signal });
    if (report) onModelReport?.(report);
    return record;
  };
  const bytes = types.isArrayBuffer(source) ? new Uint8Array(source) : source;
  if (!types.isUint8Array(bytes)) return extractFile(absolutePath(source));
  const folder = await mkdtemp(path.join(os.tmpdir(), 'minutebook-extract-'));
  try {
    const format = imageFormat(Buffer.from(bytes.subarray(0, headBytes))) ?? 'pdf';
    const file = path.join(folder, `document.${format}`);
    await writeFile(file, bytes);
    return await extractFile(file);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
