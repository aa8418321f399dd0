// Lists a web address, which is a document, a plain page or an agenda system.
import { crawl } from './pages/crawl.ts';
import { newestFirst, type PortalAt, type SourceListing, type WebContext } from './source.ts';

export async function listAddress(url: URL, context: WebContext): Promise<SourceListing> {
  const portalAt: PortalAt = () => null;
  const listing = await crawl(url, context, portalAt);
  return { ...listing, entries: newestFirst(listing.entries) };
}
