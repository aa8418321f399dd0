// The followed searches that the public may see.
import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import { readSearches } from './followed.ts';
import type { FollowedSearch } from './schema.ts';

/** Those that a user has published, unless their name or words are masked. Take their hits from the public catalogue. */
export async function publishedSearches(
  store: ProtectedStore,
  onMasked?: (search: FollowedSearch) => void,
): Promise<FollowedSearch[]> {
  const published = (await readSearches(store)).filter((search) => search.published);
  if (published.length === 0) return [];
  const isMasked = await (await import('../protection/masked-quotes.ts')).maskTestFor(store);
  const masked = published.filter(({ name, query }) =>
    [name, ...Object.values(query), ...asNames(`${name} ${query.q}`)].some((text) => text && isMasked(text)),
  );
  for (const search of masked) onMasked?.(search);
  return published.filter((search) => !masked.includes(search));
}

/** People search in lower case, but only a word with a capital is taken for a name. */
const asNames = (text: string): string[] =>
  Array.from(text.matchAll(/(?<!\p{L})\p{Ll}\p{L}{1,40}/gu), ([word]) => word.charAt(0).toUpperCase() + word.slice(1));
