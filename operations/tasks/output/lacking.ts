// Names the files that an output lacks. The names are part of its result, but are never written into it.
import type { DatabaseSync } from 'node:sqlite';
import { unorderedVersions } from '#catalogue/versions/lists.ts';
import type { EntriesSummary } from '#exports/summary.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { rejectedPaths, unfinishedPaths } from '#pipeline/store/records/deliveries.ts';
import type { UnorderedVersions } from '#schemas/replacement.ts';
import type { Catalogue } from '../../archive/context.ts';

export interface Named extends Pick<EntriesSummary, 'lacking'> {
  /** The meetings that wait until a person chooses their last version. Omitted if there are none. */
  readonly unordered?: readonly UnorderedVersions[];
  /** The paths and addresses of the imports that have not ended. Omitted if none is known. */
  readonly unfinishedImports?: readonly string[];
  /** Those of the files that an import could not take in. */
  readonly rejected?: readonly string[];
}

/** `db` is the full catalogue, after the privacy check. */
export function namesIn(db: DatabaseSync, { lacking = [] }: Named): Named {
  const pathOf = db.prepare("SELECT coalesce(path, name) AS path FROM documents WHERE id = ? AND status <> 'unread'");
  const ids = new Set(lacking.map(({ id }) => id));
  const unordered = unorderedVersions(db).filter(({ id }) => ids.has(id));
  return {
    lacking: lacking.map((one) => ({ ...one, name: String(pathOf.get(one.id)?.path ?? one.id.slice(0, 12)) })),
    ...(unordered.length > 0 && { unordered }),
  };
}

export async function withNames<Summary extends Named & Pick<EntriesSummary, 'missing'>>(
  store: Store,
  catalogue: Catalogue,
  summary: Summary,
): Promise<Summary & Named> {
  const lacks = (wanted: string): boolean => summary.missing.some(({ reason }) => reason === wanted);
  const paths = lacks('unfinished-import') ? await unfinishedPaths(store) : [];
  return {
    ...summary,
    ...(summary.lacking && (await catalogue.readAsShown((db) => namesIn(db, summary)))),
    ...(paths.length > 0 && { unfinishedImports: paths }),
    ...(lacks('rejected') && { rejected: await rejectedPaths(store) }),
  };
}
