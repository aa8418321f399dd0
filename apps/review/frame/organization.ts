// The organization that all pages follow. The address has it, and links within the app keep the user's choice.
import { useLocation } from 'wouter';
import { useSearch } from 'wouter/use-browser-location';

const storageKey = 'minutebook.organization';

/** These are about the whole archive, or about one meeting, person or case. */
const unfiltered = /^\/(?:compare|sql|manage|teach|settings|person$|case$|meetings\/|documents\/)/;

/** With `only`, a comparison shows the hits of one organization and leaves the choice as it is. */
export const followsSwitch = (path: string, query: URLSearchParams): boolean =>
  !unfiltered.test(path) && !query.has('only');

export const keptOrganization = (): string => sessionStorage.getItem(storageKey) ?? '';
export const keepOrganization = (name: string): void => sessionStorage.setItem(storageKey, name);

/** An address that is opened, or reached by Back, shows what it showed when it was made. */
function keepAddressed(): void {
  const query = new URLSearchParams(location.search);
  if (followsSwitch(location.pathname, query)) keepOrganization(query.get('organization') ?? '');
}
keepAddressed();
addEventListener('popstate', keepAddressed);

/** Empty for all organizations. */
export function useOrganization(): { readonly organization: string } {
  const [[path], query] = [useLocation(), new URLSearchParams(useSearch())];
  const chosen = followsSwitch(path, query) ? (query.get('organization') ?? keptOrganization()) : query.get('only');
  return { organization: chosen ?? '' };
}
