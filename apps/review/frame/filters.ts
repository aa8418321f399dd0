// Keeps a page's filters in its URL, so that links, reloading and the Back button work.
import { useLocation } from 'wouter';
import { useSearch } from 'wouter/use-browser-location';
import { withQuery } from './links.ts';

export interface Filters<Name extends string> {
  /** Empty strings for filters that are not set. */
  readonly values: Readonly<Record<Name, string>>;
  set(changes: Partial<Record<Name, string>>, options?: { readonly replace: boolean }): void;
}

export function useFilters<Name extends string>(names: readonly Name[]): Filters<Name> {
  const [path, navigate] = useLocation();
  // Unlike wouter's main hook, this one does not decode the query, which would corrupt a typed percent sign.
  const query = new URLSearchParams(useSearch());
  const values = Object.fromEntries(names.map((name) => [name, query.get(name) ?? ''])) as Record<Name, string>;
  const all = { organization: query.get('organization'), only: query.get('only'), ...values };
  return { values, set: (changes, options) => navigate(withQuery(path, { ...all, ...changes }), options) };
}
