// Gives local files, streams and the entries of ZIP files one way into an intake.
import { MinutebookError } from '../errors.ts';
import type { NamedFile } from '../metadata/matching.ts';
import { isTransient } from '../run/result.ts';
import { type ListingOptions, listingOf, pair } from '../run/sources.ts';
import { kindByName } from '../sources/file-kind.ts';
import type { Skipped, Source } from '../sources/source.ts';
import { findInNamedZip } from '../sources/zip-sources.ts';
import type { AcceptOptions, Admitter, Receipt } from './admission.ts';
import { labelOf, takeUpload } from './upload.ts';

export interface Streamed extends NamedFile {
  open(): AsyncIterable<Uint8Array> | Promise<AsyncIterable<Uint8Array>>;
}

export type Arrival = Source | Streamed;

export async function acceptArrival(
  intake: Pick<Admitter, 'accept' | 'acceptSource'>,
  arrival: Arrival,
  options: AcceptOptions,
): Promise<Receipt> {
  if (!('open' in arrival)) return intake.acceptSource(arrival, options);
  return intake.accept(await arrival.open(), arrival.path, { ...options, relative: arrival.relative });
}

export const isStreamedZip = (arrival: Arrival): boolean => 'open' in arrival && kindByName(arrival.path) === 'zip';

/** Saves the stream to a temporary file, because a ZIP file is read from its end. The file lasts until `use` is done. */
export async function withStreamedZip(
  zip: Streamed,
  { folder, maxBytes, ...options }: { readonly folder: string; readonly maxBytes: number } & ListingOptions,
  use: (sources: readonly Source[], skipped: readonly Skipped[]) => Promise<void>,
): Promise<void> {
  const source = { path: zip.path, relative: zip.relative, name: labelOf(zip.path), size: 0 };
  const upload = await (async () => takeUpload(await zip.open(), zip.path, maxBytes, 'zip'))().catch(asValue);
  if (upload instanceof MinutebookError) return use([{ ...source, problem: upload }], []);
  try {
    const saved = { ...source, file: Buffer.from(upload.original.path) };
    const { sources, skipped } = listingOf(
      upload.kind === 'zip' ? await pair(await findInNamedZip(saved, folder), options) : [{ source: saved }],
    );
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
