// Lists a web address, which is a document, a plain page or an agenda system.
import { isWanted } from './filters.ts';
import { crawl } from './pages/crawl.ts';
import { newestFirst, type SourceListing, type WebContext, type WebEntry } from './source.ts';
import { portalsOf } from './systems/portals.ts';
import { withoutSecrets } from './web/address.ts';
import { DownloadError, failureAt } from './web/failures.ts';

export interface Chosen extends SourceListing {
  /** The entries that the source has, but that are not taken. */
  readonly leftOut: readonly WebEntry[];
}

export async function listAddress(url: URL, context: WebContext): Promise<Chosen> {
  const listing = await crawl(url, context, portalsOf(context));
  const { wanted = [], others = [] } = Object.groupBy(newestFirst(listing.entries), (entry) =>
    entry.isGiven || isWanted(entry, context) ? 'wanted' : 'others',
  );
  const older = wanted.splice(context.maxDocuments);
  const message = `Only the newest ${wanted.length} of ${wanted.length + older.length} documents are taken.`;
  const cut =
    older.length > 0
      ? [{ ...failureAt(withoutSecrets(url), new DownloadError('incomplete', message)), isGap: true as const }]
      : [];
  return {
    ...listing,
    entries: wanted,
    gaps: [...listing.gaps, ...cut],
    leftOut: [...others, ...older, ...(listing.passedOver ?? [])],
  };
}
