// Says which passages to delete. Nothing records how many a document had, so they are selected by their revision.
import type { PassageDocument } from './passage-document.ts';

/** All passages of the document that have another revision are to be deleted. */
export interface Replacement {
  readonly document: string;
  /** Null if the document has no passages any more. */
  readonly revision: string | null;
}

export const replacementOf = (document: string, passages: readonly PassageDocument[]): Replacement => ({
  document,
  revision: passages[0]?.revision ?? null,
});

/** One request deletes for a group. A revision belongs to one document, so the two lists need not be paired. */
export interface ReplacedGroup {
  readonly documents: readonly string[];
  readonly revisions: readonly string[];
}

/** By default, a group takes about 50 kB in a request. */
export function replacedGroups(replaced: readonly Replacement[], size = 500): ReplacedGroup[] {
  return Array.from(Map.groupBy(replaced, (_, index) => Math.floor(index / size)).values(), (group) => ({
    documents: group.map(({ document }) => document),
    revisions: group.flatMap(({ revision }) => revision ?? []),
  }));
}
