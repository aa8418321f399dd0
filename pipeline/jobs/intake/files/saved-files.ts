// Lists a temporary file that has come from elsewhere: a download, or the bytes that a program has given.
import { stat } from 'node:fs/promises';
import { pathSegments } from '#pipeline/readers/formats/source.ts';
import { findInNamedZip } from '#pipeline/readers/formats/zip-sources.ts';
import { type Listing, type ListingOptions, listingOf, namedSource, pair } from './listing.ts';
import { withText } from './text-files.ts';

export interface SavedFile {
  readonly file: string;
  /** Its address, or else its name. */
  readonly path: string;
  readonly relative: string;
}

export async function listSavedFile({ file, path, relative }: SavedFile, options: ListingOptions): Promise<Listing> {
  const place = { path: relative, bytes: Buffer.from(file), isUpload: true } as const;
  const source = { ...(await namedSource(place, relative, await stat(file), {})), path };
  const finds =
    source.kind === 'zip' ? await pair(await findInNamedZip(source, relative, options), options) : [{ source }];
  const { sources, skipped } = listingOf(await Array.fromAsync(finds, (find) => withText(find, options)), options);
  return { sources: sources.map((each) => ({ ...each, isFromElsewhere: true })), skipped };
}

/** Lists the temporary files that a program has given, each under the name that it is imported with. */
export function listUploads(
  uploads: readonly { readonly file: string; readonly name: string }[],
  options: ListingOptions,
): Promise<Listing[]> {
  return Array.fromAsync(uploads, ({ file, name }) => {
    const relative = pathSegments(name).join('/') || 'unnamed';
    return listSavedFile({ file, path: relative, relative }, options);
  });
}
