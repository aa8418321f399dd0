// Lists a web address, which is a document, a plain page or an agenda system.
import { isWanted } from './filters.ts';
import { crawl } from './pages/crawl.ts';
import { newestFirst, type SourceListing, type WebContext, type WebEntry } from './source.ts';
import { portalsOf } from './systems/portals.ts';
import { withoutSecrets } from './web/address.ts';
import { DownloadError, failureAt, withOneBan } from './web/failures.ts';

export interface Chosen extends SourceListing {
  /** The entries that the source has, but that are not taken. */
  readonly leftOut: readonly WebEntry[];
  /** How many of those are wanted, but would not be sent. The gaps say why. */
  readonly refused?: number;
}

export async function listAddress(url: URL, context: WebContext): Promise<Chosen> {
  const { client, maxDocuments, withPermission } = context;
  const start = withoutSecrets(url);
  if (withPermission) client.permit(url);
  const listing = await crawl(url, context, portalsOf(context, url));
  const { wanted = [], others = [] } = Object.groupBy(newestFirst(listing.entries), (entry) =>
    entry.isGiven || isWanted(entry.isUnread ? { ...entry, kind: undefined } : entry, context) ? 'wanted' : 'others',
  );
  const older = wanted.splice(maxDocuments);
  const message = `Only the newest ${wanted.length} of at least ${wanted.length + older.length} documents are taken.`;
  const gaps = [...listing.gaps];
  if (older.length > 0) gaps.push({ ...failureAt(start, new DownloadError('incomplete', message)), isGap: true });
  const entries: WebEntry[] = [];
  for (const entry of wanted) {
    const refusal = await client.refusalOf(entry.url);
    (refusal ? others : entries).push(entry);
    if (refusal) gaps.push(failureAt(entry.address, refusal));
  }
  return {
    ...listing,
    entries,
    gaps: withOneBan(start, gaps, { hasOthers: entries.length > 0, withPermission }),
    leftOut: [...others, ...older, ...(listing.passedOver ?? [])],
    refused: wanted.length - entries.length,
  };
}
