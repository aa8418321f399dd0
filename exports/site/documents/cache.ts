// The private cache of a site: a catalogue of its documents only, with their public records. It can be deleted at any time.
import { globSync, rmSync } from 'node:fs';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { openForWriting, versionOf } from '#catalogue/database.ts';
import { catalogueFileOf, catalogueFileOrTemporary } from '#catalogue/location.ts';
import { addIndices, defineTables } from '#catalogue/table-creation.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { digestOf, siteVersion } from '../version.ts';

/** Memory of SQLite. */
const cacheKibibytes = 32 * 1024;

const definitions = `
  CREATE TABLE site_documents (id TEXT PRIMARY KEY REFERENCES documents(id) ON DELETE CASCADE, entry TEXT NOT NULL,
    version TEXT, reviewed INTEGER, withheld INTEGER, digest TEXT, size INTEGER, undecided TEXT, garbled TEXT) STRICT;
  CREATE TABLE site_contents (id TEXT PRIMARY KEY REFERENCES site_documents(id) ON DELETE CASCADE, content BLOB NOT NULL) STRICT;
  CREATE TABLE site_pdfs (key TEXT PRIMARY KEY, pages TEXT NOT NULL, bytes BLOB NOT NULL) STRICT`;

const cacheFile = (catalogue: string, site: string): string =>
  `${catalogue.replace(/\.sqlite$/, '')}.site-${site}.sqlite`;

/** It lies beside the store's catalogue. Where that cannot be written, it lasts for this run only. */
export function openCache(store: Store, siteRoot: string, catalogue: string | null = null): DatabaseSync {
  let file = '';
  try {
    file = cacheFile(catalogueFileOf(store, catalogue), digestOf(siteRoot));
  } catch {
    // To SQLite, the empty name is a temporary file.
  }
  const isCurrent = file !== '' && hasVersion(file);
  if (!isCurrent && file !== '') for (const stale of [`${file}-journal`, file]) rmSync(stale, { force: true });
  const db = openForWriting(file);
  db.exec(`PRAGMA cache_size = -${cacheKibibytes}; PRAGMA secure_delete = ON`);
  if (isCurrent) return db;
  db.exec('PRAGMA auto_vacuum = FULL; BEGIN');
  defineTables(db, true);
  addIndices(db);
  db.exec(definitions);
  db.prepare("UPDATE catalogue_info SET value = ? WHERE key = 'version'").run(siteVersion);
  db.exec('COMMIT');
  return db;
}

/** The folder in which a site for a bucket is built. It lies beside the cache, and is deleted with it. */
export const localCopyOf = (store: Store, address: string, catalogue: string | null = null): string =>
  `${cacheFile(catalogueFileOrTemporary(store, catalogue), digestOf(address))}-files`;

function hasVersion(file: string): boolean {
  try {
    using db = new DatabaseSync(file);
    return versionOf(db) === siteVersion;
  } catch {
    return false;
  }
}

/** Deletes the caches of all sites beside a catalogue. */
export function deleteSiteCaches(catalogue: string): void {
  const cwd = path.dirname(catalogue);
  const [prefix = ''] = path.basename(cacheFile(catalogue, '*')).split('*');
  for (const name of globSync('*.site-*.sqlite*', { cwd }))
    if (name.startsWith(prefix)) rmSync(path.join(cwd, name), { force: true, recursive: true });
}
