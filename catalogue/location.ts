// Chooses the file that holds the catalogue of a store.

import { hash, randomUUID } from 'node:crypto';
import fs, { existsSync, mkdirSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { errnoOf, isReadOnly } from '#pipeline/system/system-errors.ts';
import { temporaryPrefix } from '#pipeline/system/temporary-folders.ts';

/** Not a valid store key, so it cannot collide with an object. */
const fileName = 'catalogue.sqlite';

/**
 * The named file, otherwise one in the store's folder, or in the user's cache folder for S3 and read-only stores. Without
 * `update`, a read-only store's own catalogue is used until there is a cached one. Throws `bad_args` if a name is needed.
 */
export function catalogueFileOf(store: Store, named: string | null, { update } = { update: true }): string {
  if (named !== null) return path.resolve(named);
  const inStore = store.filePath(keys.run('any')) === null ? null : path.join(store.place, fileName);
  if (inStore !== null && isWritable(store.place)) return inStore;
  try {
    const folder = path.join(process.env.XDG_CACHE_HOME || path.join(os.homedir(), '.cache'), 'minutebook');
    const cached = path.join(folder, cachedName(store));
    if (!update) return existsSync(cached) ? cached : (inStore ?? cached);
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    if (store.instance && !existsSync(cached)) deleteSharedCatalogues(folder, store);
    return cached;
  } catch {
    throw nameNeeded(store, inStore === null ? 'is not a folder' : 'is read-only');
  }
}

/** Two servers may have stores of one name. */
const cachedName = ({ place, instance }: Store): string =>
  `${hash('sha256', instance ? `${place} ${instance}` : place)}.sqlite`;

/** Up to 0.20.0 they were named by the place alone. No mask or removal would reach them now. */
function deleteSharedCatalogues(folder: string, { place }: Store): void {
  for (const name of fs.globSync(`${hash('sha256', place)}.*`, { cwd: folder }))
    fs.rmSync(path.join(folder, name), { force: true, recursive: true });
}

const temporaryFiles = new Map<string, string>();

/** Falls back to a temporary folder if neither the store nor the cache folder can hold the file, as in a container. */
export function catalogueFileOrTemporary(store: Store, named: string | null): string {
  try {
    return catalogueFileOf(store, named);
  } catch {
    const known = temporaryFiles.get(cachedName(store));
    if (known !== undefined) return known;
    const folder = fs.mkdtempSync(temporaryPrefix('minutebook-catalogue-'));
    process.once('exit', () => fs.rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));
    temporaryFiles.set(cachedName(store), path.join(folder, fileName));
    return path.join(folder, fileName);
  }
}

/** True for the files that minutebook chooses by itself, so that nothing else of the user's can be there. */
export function isDefaultCatalogue(store: Store, file: string): boolean {
  const defaults = [path.join(store.place, fileName), path.join(path.dirname(file), cachedName(store))];
  return defaults.some((own) =>
    [own, publicCatalogueFile(own), clearedCatalogueFile(own), modelCatalogueFile(own)].includes(file),
  );
}

/** Public search has its own catalogue, so that hidden text cannot affect matches, ranking or counts. */
export function publicCatalogueFile(file: string): string {
  const { dir, name, ext } = path.parse(file);
  return path.join(dir, `${name}.public${ext}`);
}

/** For the approved documents alone. It is named as the cache of a site, so a removal deletes it, also in earlier releases. */
export const clearedCatalogueFile = (file: string): string => `${file.replace(/\.sqlite$/, '')}.site-cleared.sqlite`;

/** For what a language model may be sent. It is named likewise. */
export const modelCatalogueFile = (file: string): string => `${file.replace(/\.sqlite$/, '')}.site-model.sqlite`;

/** Only an attempt shows it: `access` ignores the access control lists of Windows and of network shares. */
function isWritable(folder: string): boolean {
  const probe = path.join(folder, `.probe-${randomUUID()}`);
  try {
    fs.writeFileSync(probe, '', { flag: 'wx' });
    fs.rmSync(probe, { force: true, maxRetries: 5 });
    return true;
  } catch (error) {
    return !isReadOnly(error) && errnoOf(error) !== 'ENOENT';
  }
}

function nameNeeded(store: Store, reason: string): MinutebookError {
  return new MinutebookError(
    'bad_args',
    `The store ${store.place} ${reason}, and the cache folder cannot be written. Use --catalogue FILE to say where to keep its catalogue.`,
  );
}
