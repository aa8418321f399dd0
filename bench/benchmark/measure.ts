// Gathers, imports and scores one archive of the benchmark.
import path from 'node:path';
import { checkArchive } from '#evaluation/archives/check.ts';
import { type FileKey, mapWords } from '#evaluation/archives/key.ts';
import type { Finding } from '#evaluation/archives/scores.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import type { Build } from '../compare/builds.ts';
import { archiveOf, type ImportSettings, importArchive, openCatalogue } from '../compare/readings.ts';
import { committedKeys, listedFiles } from './archives.ts';
import { gather, type Missing } from './download.ts';
import { layoutReader } from './layouts.ts';
import { wordsAt } from './positions.ts';

export const downloads: string = path.join(packageRoot, '.cache', 'benchmark');

export interface Measured {
  readonly name: string;
  /** The number of files that were imported. */
  readonly files: number;
  readonly missing: readonly Missing[];
  /** Null if no file could be had. */
  readonly store: string | null;
  /** By file, for those that have a key and are not missing. */
  readonly findings: ReadonlyMap<string, readonly Finding[]>;
}

export interface MeasureOptions extends ImportSettings {
  /** They are tried in this order. */
  readonly mirrors: readonly string[];
}

/** An archive that is ready to be scored. */
export interface Imported extends Omit<Measured, 'findings'> {
  /** With their words, for the files that are not missing. */
  readonly keys: readonly FileKey[];
}

export async function measureArchive(name: string, options: MeasureOptions, build: Build): Promise<Measured> {
  return scored(await importListed(name, options, build));
}

export function scored({ keys, ...archive }: Imported): Measured {
  if (archive.store === null) return { ...archive, findings: new Map() };
  using db = openCatalogue(archive.store);
  return { ...archive, findings: checkArchive(db, keys) };
}

/** With `only`, the store has just those files. */
export async function importListed(
  name: string,
  options: MeasureOptions,
  build: Build,
  only?: readonly string[],
): Promise<Imported> {
  const listed = listedFiles(name).filter(({ file }) => only?.includes(file) ?? true);
  const folder = path.join(downloads, only ? 'keyed' : 'minutes', name);
  let missing: Missing[] = [];
  for (const mirror of options.mirrors) {
    missing = gather(listed, folder, { mirror, clones: path.join(downloads, 'clones') });
    if (missing.length === 0) break;
  }
  const present = listed.map(({ file }) => file).filter((file) => !missing.some((each) => each.file === file));
  const files = present.length;
  if (files === 0) return { name, files, missing, store: null, keys: [] };
  const store = await importArchive(archiveOf(name, [folder]), options, build);
  using db = openCatalogue(store);
  const layoutOf = await layoutReader(store, db, listed);
  const keys: FileKey[] = [];
  for (const key of committedKeys(name).filter(({ file }) => present.includes(file))) {
    // Most keys only say that their file has no contested decision.
    const hasPositions = [key.decisions, key.contested, key.items, key.attachments].some((list) => list?.length);
    const layout = hasPositions || key.optional ? await layoutOf(key.file) : null;
    keys.push(mapWords(key, (position) => wordsAt(position, layout)));
  }
  return { name, files, missing, store, keys };
}
