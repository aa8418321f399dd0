// Adds what this release needs to the settings of a Meilisearch index. The engine replaces each list that it is sent.
import type { Settings } from 'meilisearch';
import { isNewer } from '#pipeline/store/records/versions.ts';
import type { settings } from '../meilisearch/meilisearch.ts';
import type { WordSettings } from '../meilisearch/word-settings.ts';

/** The releases that made a field searchable. If an index lacks an older one, its administrator has taken that out. */
const searchableSince: Readonly<Record<string, string>> = {
  bodyName: '0.16.0',
  organizationName: '0.16.0',
  payees: '0.17.0',
  stems: '0.20.0',
};

/** From 1.14, an entry can be an object with patterns. The first entry that matches a field applies. */
const union = <Entry>(given: readonly Entry[] | null | undefined, names: readonly string[]): (Entry | string)[] => [
  ...new Set([...(given ?? []), ...names]),
];

/** Only the lists that lack something, because a change makes Meilisearch index every document again. */
export function missingWordSettings(current: Settings, { typoTolerance, ...lists }: WordSettings): Settings {
  const extended = (name: string, given: string[] | null | undefined, own: string[] = []): [string, string[]][] =>
    new Set(own).isSubsetOf(new Set(given)) ? [] : [[name, union(given, own)]];
  const [exact] = extended(
    'disableOnAttributes',
    current.typoTolerance?.disableOnAttributes,
    typoTolerance?.disableOnAttributes,
  );
  const names = Object.keys(lists) as (keyof typeof lists)[];
  return {
    ...Object.fromEntries(names.flatMap((name) => extended(name, current[name], lists[name]))),
    ...(exact && { typoTolerance: Object.fromEntries([exact]) }),
  };
}

/** `earlier` is the release that last configured the index. The administrator's order of weight stays. */
export function mergedSettings(current: Settings, own: typeof settings, earlier: string | undefined): Settings {
  const searched = current.searchableAttributes ?? ['*'];
  const isNew = (name: string): boolean => earlier === undefined || isNewer(searchableSince[name] ?? '', earlier);
  // All fields are searched in a new index, and wherever an administrator has chosen that.
  const whenAll = earlier === undefined ? own.searchableAttributes : searched;
  return {
    searchableAttributes: searched.includes('*') ? whenAll : union(searched, own.searchableAttributes.filter(isNew)),
    filterableAttributes: union(current.filterableAttributes, own.filterableAttributes),
    sortableAttributes: union(current.sortableAttributes, own.sortableAttributes),
  };
}
