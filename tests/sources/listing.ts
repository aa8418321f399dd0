// Lists an address of a test's own site.
import { acquireConverter } from '#pipeline/readers/formats/converter.ts';
import { listAddress } from '#sources/list-address.ts';
import type { WebContext } from '#sources/source.ts';
import { WebClient } from '#sources/web/client.ts';

/** `paths` are those of the entries, and `contents` the documents that the source has made itself. */
export async function listingAt(address: string, options: Partial<WebContext> = {}) {
  const client = new WebClient({ allowPrivateAddresses: true, signal: new AbortController().signal });
  const converter = await acquireConverter();
  try {
    await client.startAt([new URL(address)]);
    const context = { client, converter, depth: 3, maxDocuments: 5_000, isFile: () => false, ...options };
    const listing = await listAddress(new URL(address), context);
    const contents = await Array.fromAsync(listing.entries, async ({ content }) => (await content?.())?.text);
    return { ...listing, contents, paths: listing.entries.map(({ url }) => url.pathname + url.search) };
  } finally {
    await Promise.all([client.close(), converter.release()]);
  }
}
