// The followed searches that the public may see.
import type { ProtectedStore } from '../../pipeline/public/protected-store.ts';
import { readSearches } from './followed.ts';
import type { FollowedSearch } from './schema.ts';

/** Those that a user has published, unless their name or words are masked. Take their hits from the public catalogue. */
export async function publishedSearches(store: ProtectedStore): Promise<FollowedSearch[]> {
  const published = (await readSearches(store)).filter((search) => search.published);
  if (published.length === 0) return [];
  const isMasked = await (await import('../protection/masked-quotes.ts')).maskTestFor(store);
  return published.filter(({ name, query }) => ![name, ...Object.values(query)].some((text) => text && isMasked(text)));
}
