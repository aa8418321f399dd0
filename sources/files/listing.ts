// Gives the files of a folder or a bucket as the entries and gaps of a source.
import type { Skipped, Source } from '../../pipeline/formats/source.ts';
import type { Listing } from '../../pipeline/intake/files/listing.ts';
import type { SourceEntry, SourceListing } from '../source.ts';

interface FileEntry extends SourceEntry {
  readonly file: Source;
}

export interface FileListing extends SourceListing<FileEntry> {
  /** Also what is no document, such as hidden files. */
  readonly skipped: readonly Skipped[];
}

const unopened = {
  code: 'unavailable',
  message: 'It cannot be opened.',
  advice: 'Check that it exists and that you may read it.',
  isGap: true,
} as const;

export function fileListing(listings: readonly Listing[]): FileListing {
  const skipped = listings.flatMap((each) => each.skipped);
  const gaps = skipped.flatMap(({ path, reason }) =>
    reason === 'cannot be opened' ? { ...unopened, address: path } : [],
  );
  const entries = listings.flatMap(({ sources }) =>
    sources.map((file) => ({ address: file.path, name: file.name, file })),
  );
  return { entries, gaps, skipped, pages: 0, isComplete: gaps.length === 0 };
}
