// Lists the files and folders of this machine, and the temporary files that a program has given.
import { pathSegments } from '../../pipeline/formats/source.ts';
import { type ListingOptions, listSources } from '../../pipeline/intake/files/listing.ts';
import { listSavedFile } from '../../pipeline/intake/files/saved-files.ts';
import { type FileListing, fileListing } from './listing.ts';

interface FolderOptions extends ListingOptions {
  /** Each with the name that it is imported under. */
  readonly uploads: readonly { readonly file: string; readonly name: string }[];
}

/** `except` is the folder of the store. */
export async function listFolders(
  paths: readonly string[],
  except: string | null,
  options: FolderOptions,
): Promise<FileListing> {
  const listings = [await listSources(paths, except, options)];
  for (const { file, name } of options.uploads) {
    const relative = pathSegments(name).join('/') || 'unnamed';
    listings.push(await listSavedFile({ file, path: relative, relative }, options));
  }
  return fileListing(listings);
}
