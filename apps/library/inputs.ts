// Turns what the library's `import` is given into what the host process can be sent: paths, addresses and temporary files.
import { hash } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { types } from 'node:util';
import { headBytes, imageFormat } from '#pipeline/readers/formats/file-kind.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { temporaryPrefix } from '#pipeline/system/temporary-folders.ts';
import { isWebAddress } from '#sources/web/address.ts';
import { absolutePath } from './paths.ts';
import type { ImportInput } from './types.ts';

interface Inputs {
  readonly paths: string[];
  readonly uploads: { readonly file: string; readonly name: string }[];
}

export async function withInputs<Result>(
  given: readonly ImportInput[],
  use: (inputs: Inputs) => Promise<Result>,
): Promise<Result> {
  const inputs: Inputs = { paths: [], uploads: [] };
  let folder: string | undefined;
  try {
    for (const [index, input] of given.entries()) {
      const named = bytesIn(input);
      if (named === null) {
        inputs.paths.push(
          isWebAddress(String(input)) || String(input).startsWith('s3://') ? String(input) : absolutePath(input),
        );
        continue;
      }
      folder ??= await mkdtemp(temporaryPrefix('minutebook-bytes-'));
      const file = path.join(folder, String(index));
      await writeFile(file, named.bytes);
      inputs.uploads.push({ file, name: named.name });
    }
    return await use(inputs);
  } finally {
    if (folder) await rm(folder, { recursive: true, force: true });
  }
}

/** Null for a path or an address. Bytes without a name get one of their own, since a shared name suggests a revision. */
function bytesIn(input: unknown): { name: string; bytes: Uint8Array } | null {
  const { name, bytes: content = input } = Object(input);
  const bytes = types.isArrayBuffer(content) ? new Uint8Array(content) : content;
  if (!types.isUint8Array(bytes)) return null;
  if (typeof name === 'string' && name !== '') return { name, bytes };
  if (name !== undefined) throw new MinutebookError('bad_args', 'The name of a file must be a non-empty string.');
  const format = imageFormat(Buffer.from(bytes.subarray(0, headBytes))) ?? 'pdf';
  return { name: `document-${hash('sha256', bytes).slice(0, 12)}.${format}`, bytes };
}
