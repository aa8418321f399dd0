// Opens local files, streams and the entries of ZIP files in one way.

import { kindByName } from '#pipeline/readers/formats/file-kind.ts';
import type { Find, Skipped, Source } from '#pipeline/readers/formats/source.ts';
import { findInNamedZip } from '#pipeline/readers/formats/zip-sources.ts';
import type { NamedFile } from '#pipeline/stages/edits/metadata/matching.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isTransient } from '#pipeline/system/faults.ts';
import { labelOf, saveUpload } from '../upload.ts';
import { type ListingOptions, listingOf, namedSource, pair } from './listing.ts';
import { type OpenSource, openSource } from './open.ts';
import type { Target } from './open-scan.ts';
import { withText } from './text-files.ts';

export interface StreamedFile extends NamedFile {
  /** It is read like a file that `import` is given by name. Otherwise it has to be a PDF or a scan. */
  readonly mayBeText?: boolean;
  /** When it was last changed where it comes from. ISO 8601. */
  readonly saved?: string | undefined;
  open(): AsyncIterable<Uint8Array> | Promise<AsyncIterable<Uint8Array>>;
}

export type InputFile = Source | StreamedFile;

/** Gives the file as a PDF on this machine. Rejects with a MinutebookError if it cannot be read. */
export async function openInputFile(file: InputFile, target: Target): Promise<OpenSource> {
  if (!('open' in file)) return openSource(file, target);
  const { path, relative, mayBeText, isOptional } = file;
  const other = mayBeText ? 'markup' : 'scan';
  const { original, kind, release } = await saveUpload(await file.open(), relative, target.maxBytes, other);
  if (kind === 'markup')
    return namedSource({ path, bytes: Buffer.from(original.path), isUpload: true }, relative, original, {})
      .then((source) => openSource({ ...source, ...(isOptional && { isOptional }) }, target))
      .finally(release);
  if (kind === 'scan') return openSource({ ...original, relative, kind }, target).finally(release);
  return { original: relative.includes('/') ? { ...original, relative } : original, release };
}

export const isStreamedZip = (file: InputFile): boolean => 'open' in file && kindByName(file.path) === 'zip';

/** Saves the stream to a temporary file, because a ZIP file is read from its end. The file lasts until `use` is done. */
export async function withStreamedZip(
  zip: StreamedFile,
  { folder, maxBytes, ...options }: { readonly folder: string; readonly maxBytes: number } & ListingOptions,
  use: (sources: readonly Source[], skipped: readonly Skipped[]) => Promise<void>,
): Promise<void> {
  const source = { path: zip.path, relative: zip.relative, name: labelOf(zip.path), size: 0 };
  const upload = await (async () => saveUpload(await zip.open(), zip.path, maxBytes, 'zip'))().catch(asValue);
  if (upload instanceof MinutebookError) return use([{ ...source, problem: upload }], []);
  try {
    const saved = { ...source, file: Buffer.from(upload.original.path) };
    const finds: Find[] =
      upload.kind === 'zip' ? await pair(await findInNamedZip(saved, folder, options), options) : [{ source: saved }];
    const { sources, skipped } = listingOf(await Array.fromAsync(finds, (find) => withText(find, options)), options);
    await use(sources, skipped);
  } finally {
    await upload.release();
  }
}

/** Returns the error of one bad file, and rethrows any that should stop the batch. */
export function asValue(error: unknown): MinutebookError {
  if (error instanceof MinutebookError && !isTransient(error.code)) return error;
  throw error;
}
