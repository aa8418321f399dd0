// Gathers, imports and scores one archive of the benchmark.
import path from 'node:path';
import { checkArchive } from '../../evaluation/archives/check.ts';
import { type FileKey, mapWords } from '../../evaluation/archives/key.ts';
import type { Finding } from '../../evaluation/archives/scores.ts';
import { packageRoot } from '../../pipeline/config/installation.ts';
import type { Build } from '../compare/builds.ts';
import { archiveOf, type ImportSettings, importArchive, openCatalogue } from '../compare/readings.ts';
import { committedKeys, listedFiles } from './archives.ts';
import { gather, type Missing } from './download.ts';
import { layoutReader } from './layouts.ts';
import { wordsAt } from './positions.ts';

const downloads = path.join(packageRoot, '.cache', 'benchmark');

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

export async function measureArchive(
  name: string,
  options: ImportSettings & { readonly mirror: string },
  build: Build,
): Promise<Measured> {
  const [listed, folder] = [listedFiles(name), path.join(downloads, 'minutes', name)];
  const missing = gather(listed, folder, { mirror: options.mirror, clones: path.join(downloads, 'clones') });
  const files = listed.length - missing.length;
  if (files === 0) return { name, files, missing, store: null, findings: new Map() };
  const store = await importArchive(archiveOf(name, [folder]), options, build);
  using db = openCatalogue(store);
  const layoutOf = await layoutReader(store, db, listed);
  const keys: FileKey[] = [];
  for (const key of committedKeys(name).filter(({ file }) => !missing.some((each) => each.file === file))) {
    // Most keys only say that their file has no contested decision.
    const hasPositions = [key.decisions, key.contested, key.items, key.attachments].some((list) => list?.length);
    const layout = hasPositions || key.optional ? await layoutOf(key.file) : null;
    keys.push(mapWords(key, (position) => wordsAt(position, layout)));
  }
  return { name, files, missing, store, findings: checkArchive(db, keys) };
}
