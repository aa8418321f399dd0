// The organization that all pages follow. The address has it, so that links and Back work, and the tab keeps the user's choice.
import { useLocation } from 'wouter';
import { useSearch } from 'wouter/use-browser-location';

const storageKey = 'minutebook.organization';

/** These are about the whole archive, or about one meeting, person or case. */
const unfiltered = /^\/(?:compare|sql|manage|teach|settings|person$|case$|meetings\/|documents\/)/;

export const followsOrganization = (path: string): boolean => !unfiltered.test(path);

export const keptOrganization = (): string => sessionStorage.getItem(storageKey) ?? '';
export const keepOrganization = (name: string): void => sessionStorage.setItem(storageKey, name);

/** Empty for all organizations. */
export function useOrganization(): { readonly organization: string } {
  const [[path], query] = [useLocation(), new URLSearchParams(useSearch())];
  return { organization: followsOrganization(path) ? (query.get('organization') ?? keptOrganization()) : '' };
}
