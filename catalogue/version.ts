// The version of the catalogue's schema and rules. A file with another version is rebuilt.
import { createHash } from 'node:crypto';
import { browseIndices, filterTextTable } from './browse/indices.ts';
import { definitionOf, indicesOf } from './tables/definitions.ts';
import { tables, views } from './tables/tables.ts';

/** Raised whenever the same records may give other rows: rules for people, cases, folding, stems. */
const rules = '50';

/** Raised whenever the same records may get another public view. */
const publicRules = '23';

const versions = new Map<boolean, string>();

/** Digest of all definitions and rules. */
export const catalogueVersion = (isPublic = false): string => versions.getOrInsertComputed(isPublic, digest);

function digest(isPublic: boolean): string {
  const definitions = tables.flatMap((table) => [definitionOf(table), ...indicesOf(table)]);
  return createHash('sha256')
    .update(
      JSON.stringify([rules, definitions, browseIndices, filterTextTable, views, ...(isPublic ? [publicRules] : [])]),
    )
    .digest('hex')
    .slice(0, 16);
}
