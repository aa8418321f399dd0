// Finds the meetings that a public output lacks, because nothing tells which of their versions is the last.
import type { DatabaseSync } from 'node:sqlite';
import { unorderedVersions } from '#catalogue/versions/lists.ts';
import { everything, type Filter, isFiltered, matchesInCatalogue } from '#exports/selection/filter.ts';
import type { UnorderedVersions } from '#schemas/replacement.ts';

/** Part of the result of each output. It names files, so it is never written into one. */
export interface Unordered {
  readonly unordered?: readonly UnorderedVersions[];
}

/** `db` is the full catalogue, after the privacy check. */
export function unorderedIn(db: DatabaseSync, filter: Filter = everything): Unordered {
  const all = unorderedVersions(db);
  const matching = all.length > 0 && isFiltered(filter) ? matchesInCatalogue(db, filter) : undefined;
  const unordered = all.filter((one) => [one, ...one.others].some(({ id }) => matching?.get(id) ?? true));
  return unordered.length > 0 ? { unordered } : {};
}

export const unorderedMessage = 'It is left out, because nothing tells which version of its meeting is the last.';
