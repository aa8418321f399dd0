// Finds the organization of each paper that is not filed under one by itself. A budget seldom prints whose it is.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { isHeld } from '#catalogue/tables/views.ts';
import { arrivalOf } from '#catalogue/versions/tables.ts';
import { folderOf } from './documents.ts';

type Placed = Record<'id' | 'scope' | 'run' | 'path', string>;

const placed = `SELECT d.id, m.scope, ${arrivalOf('d')} AS run, coalesce(d.path, d.name) AS path FROM documents d JOIN meetings m USING (id)`;
const namedScopes = '(SELECT scope FROM bodies WHERE organization NOT NULL)';

/** The innermost first, and the top of the delivery last. */
const foldersAround = (path: string): string[] =>
  path === '' ? [] : [folderOf(path), ...foldersAround(folderOf(path))];

/**
 * The scope of each such paper, by its id. A linked paper has that of its meeting. Any other has that of the minutes in the
 * nearest folder that has some, if they all agree. Those that were imported with it go before the others.
 */
export function paperOwners(db: DatabaseSync): Map<unknown, string> {
  const linked = rowsOf<Placed>(
    db,
    'SELECT paper AS id, min(scope) AS scope FROM paper_links l JOIN meetings m ON m.id = l.meeting WHERE scope NOT NULL GROUP BY 1',
  );
  const owners = new Map<unknown, string>(linked.map(({ id, scope }) => [id, scope]));
  // The name on an agenda is that of the organization, while that on a report may be its author's.
  const homeless = rowsOf<Placed>(
    db,
    `${placed} WHERE (d.kind = 'other' OR d.kind = 'agenda' AND m.organization IS NULL)
      AND coalesce(m.scope, '') NOT IN ${namedScopes} AND d.id NOT IN (SELECT paper FROM paper_links)`,
  );
  if (homeless.length === 0) return owners;
  const keysOf = ({ run, path }: Placed): string[] =>
    [run, '*'].flatMap((each) => foldersAround(path).map((folder) => `${each} ${folder}`));
  const agreed = new Map<string, string | null>();
  for (const minutes of rowsOf<Placed>(db, `${placed} WHERE ${isHeld('d')} AND m.scope IN ${namedScopes}`))
    for (const key of keysOf(minutes))
      agreed.set(key, agreed.has(key) && agreed.get(key) !== minutes.scope ? null : minutes.scope);
  for (const paper of homeless) {
    const scope = agreed.get(keysOf(paper).find((key) => agreed.has(key)) ?? '');
    if (scope) owners.set(paper.id, scope);
  }
  return owners;
}
