// Updates the folder of a site. Files are staged, and then renamed in an order that keeps every link working.

import fs from 'node:fs';
import path from 'node:path';
import { setImmediate } from 'node:timers/promises';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { ensureFolder } from '#pipeline/system/local-paths.ts';
import { isWrittenBy, ofAnotherStore } from '../../output/store-id.ts';
import type { PublishReport } from '../options.ts';
import { isSitePath } from '../paths.ts';
import { digestOf, keyOf } from '../version.ts';
import { lockFolder } from './lock.ts';
import { manifestText, type Output, readManifest } from './manifest.ts';

/** A path and its content. Large text comes in pieces. */
export type SiteFile = readonly [path: string, content: string | Uint8Array | Iterable<string>];

export interface SiteFolder extends Disposable {
  /** Absolute, with links resolved. */
  readonly root: string;
  /** For temporary files. The next run empties it if this one is killed. */
  readonly staging: string;
  /** The options of the previous run, or null if there is no site yet. */
  readonly previousOptions: readonly string[] | null;
  /** Keeps the files that an earlier run made with this key. Null if there are none, or one is missing or damaged. */
  keep(key: string): Output | null;
  /** Stages those of the files that differ from what is there. */
  add(key: string, files: Iterable<SiteFile>, pages?: number[]): void;
  /** Calls `make` unless the files can be kept. Rejects if the run is aborted. */
  update(key: string, make: () => Iterable<SiteFile>): Promise<void>;
  /** Gives a file of this run a second path. */
  copy(from: string, to: string): void;
  /** All files so far, sorted. */
  paths(): string[];
  /** Copies the files that somebody has changed, and that `commit` would replace or delete. Returns their paths. */
  saveEdited(folder: string): string[];
  /** Moves the staged files into place, and deletes the earlier ones that were neither kept nor added. */
  commit(options: readonly string[]): PublishReport['files'];
}

const stateFolder = '.minutebook';
const manifestName = 'manifest.ndjson';

/** The generated files, without those that the user has added. */
export function writtenFiles(out: string): Output['files'] {
  const { outputs = [] } = readManifest(path.join(out, stateFolder, manifestName)) ?? {};
  return outputs.flatMap(({ files }) => files);
}

export const siteFiles = (out: string): string[] =>
  writtenFiles(out)
    .map(([name]) => name)
    .sort();

/** True if a site has been published to this folder, even an empty one. */
export const hasSiteState = (out: string): boolean => fs.existsSync(path.join(out, stateFolder));

/** Throws `bad_args` if another store has written the site. */
export async function requireOwnSite(store: Store, root: string): Promise<void> {
  const { store: writer, outputs = [] } = readManifest(path.join(root, stateFolder, manifestName)) ?? {};
  const ids = outputs
    .flatMap(({ files }) => files)
    .flatMap(([name]) => /^meetings\/(\w+)\.html$/.exec(name)?.[1] ?? []);
  if (!(await isWrittenBy(store, writer, ids))) throw ofAnotherStore(root, 'website');
}

/** Locks the folder until it is disposed. Throws `conflict` if another run has it. `store` is the id of its writer. */
export function openSiteFolder(out: string, signal: AbortSignal, store?: string): SiteFolder {
  if (fs.statSync(out, { throwIfNoEntry: false })?.isDirectory() === false)
    throw new MinutebookError('bad_args', `${out} is not a folder. Choose another --out.`);
  ensureFolder(out);
  const root = fs.realpathSync(out);
  const statusOf = statusReader(root);
  const statePath = (name: string): string => {
    if (statusOf(`${stateFolder}/${name}`)?.isSymbolicLink()) throw inTheWay(root, `${stateFolder}/${name}`);
    return path.join(root, stateFolder, name);
  };
  const [manifestFile, journalFile, staging] = [statePath(manifestName), statePath('journal'), statePath('staging')];
  fs.mkdirSync(path.join(root, stateFolder), { recursive: true });
  using opened = new DisposableStack();
  opened.use(lockFolder(statePath('lock'), out));
  const clearStaging = (): void => fs.rmSync(staging, { recursive: true, force: true });
  clearStaging();
  opened.defer(clearStaging);
  fs.mkdirSync(staging);

  const manifest = readManifest(manifestFile);
  const earlier = new Map(manifest?.outputs.map((output) => [output.key, output]));
  /** Our files with their digests. The journal lists those that an interrupted run may have written. */
  const owned = new Map<string, string | null>();
  for (const { files } of earlier.values()) for (const [name, , digest] of files) owned.set(name, digest);
  const journal = fs.existsSync(journalFile) ? fs.readFileSync(journalFile, 'utf8').split('\n').filter(isSitePath) : [];
  for (const name of journal) owned.set(name, null);
  const outputs: Output[] = [];
  const staged: { name: string; file: string; isNew: boolean }[] = [];

  const isIntact = ([name, size, digest]: Output['files'][number]): boolean => {
    const status = owned.get(name) === digest ? statusOf(name) : undefined;
    return status?.isFile() === true && status.size === size;
  };
  const stage = ([name, content]: SiteFile): Output['files'][number] => {
    if (!isSitePath(name)) throw new MinutebookError('internal', `${name} is not a path of a site.`);
    const file = path.join(staging, String(staged.length));
    const isWhole = typeof content === 'string' || content instanceof Uint8Array;
    const [size, digest] = isWhole ? [Buffer.byteLength(content), digestOf(content)] : writePieces(file, content);
    const entry: Output['files'][number] = [name, size, digest];
    if (isIntact(entry)) return entry;
    const status = statusOf(name);
    if (status !== undefined && !(status.isFile() && owned.has(name))) throw inTheWay(root, name);
    if (isWhole) fs.writeFileSync(file, content);
    staged.push({ name, file, isNew: status === undefined });
    return entry;
  };
  const sizes = new Map(manifest?.outputs.flatMap(({ files }) => files.map(([name, size]) => [name, size] as const)));
  const isEdited = (name: string): boolean => {
    const status = owned.get(name) ? statusOf(name) : undefined;
    if (!status?.isFile()) return false;
    // The digest of a download depends on the pieces in which it was written.
    if (status.size !== sizes.get(name) || name.startsWith('downloads/')) return status.size !== sizes.get(name);
    return digestOf(fs.readFileSync(path.join(root, name))) !== owned.get(name);
  };
  const cleanup = opened.move();
  const folder: SiteFolder = {
    root,
    staging,
    previousOptions: manifest?.options ?? (journal.length > 0 ? [] : null),
    keep(key) {
      const output = earlier.get(key);
      if (!output?.files.every(isIntact)) return null;
      outputs.push(output);
      return output;
    },
    add: (key, files, pages) => void outputs.push({ key, files: Array.from(files, stage), pages }),
    async update(key, make) {
      if (folder.keep(key) === null) folder.add(key, make());
      await setImmediate();
      signal.throwIfAborted();
    },
    copy(from, to) {
      const digest = outputs
        .find(({ files }) => files.some(([name]) => name === from))
        ?.files.find(([name]) => name === from)?.[2];
      const key = keyOf('copy', to, digest);
      if (folder.keep(key) !== null) return;
      const source = staged.find(({ name }) => name === from)?.file ?? path.join(root, from);
      folder.add(key, [[to, fs.readFileSync(source)]]);
    },
    paths: () => outputs.flatMap(({ files }) => files.map(([name]) => name)).sort(),
    saveEdited(copies) {
      const untouched = new Set(folder.paths()).difference(new Set(staged.map(({ name }) => name)));
      const edited = [...owned.keys()].filter((name) => !untouched.has(name) && isEdited(name)).sort();
      for (const name of edited) fs.cpSync(path.join(root, name), path.join(copies, name));
      return edited;
    },
    commit(options) {
      const current = new Set(folder.paths());
      const stale = [...owned.keys()].filter((name) => !current.has(name) && statusOf(name)?.isFile());
      const text = manifestText({ store, options, outputs });
      const files = { written: staged.length, unchanged: current.size - staged.length, deleted: stale.length };
      if (manifest !== null && journal.length + staged.length + stale.length === 0)
        if (fs.readFileSync(manifestFile, 'utf8') === text) return files;
      fs.writeFileSync(path.join(staging, 'manifest'), text, { flush: true });
      const touched = new Set([...journal, ...staged.map(({ name }) => name)]);
      fs.writeFileSync(path.join(staging, 'journal'), [...touched].join('\n'), { flush: true });
      fs.renameSync(path.join(staging, 'journal'), journalFile);
      // No page of the earlier site links to a new file, and no new page to a stale one.
      for (const { name, file } of staged.sort((one, other) => rankOf(one) - rankOf(other))) {
        ensureFolder(path.dirname(path.join(root, name)));
        fs.renameSync(file, path.join(root, name));
      }
      for (const name of stale) fs.unlinkSync(path.join(root, name));
      removeEmptyFolders(
        root,
        [...owned.keys()].filter((name) => !current.has(name)),
      );
      fs.renameSync(path.join(staging, 'manifest'), manifestFile);
      fs.unlinkSync(journalFile);
      return files;
    },
    [Symbol.dispose]: () => cleanup.dispose(),
  };
  return folder;
}

/** New files first, and the home page last. */
const rankOf = ({ name, isNew }: { name: string; isNew: boolean }): number =>
  name === 'index.html' ? 2 : isNew ? 0 : 1;

/** Returns the size and digest. */
function writePieces(file: string, pieces: Iterable<string>): [number, string] {
  const descriptor = fs.openSync(file, 'w');
  try {
    let digest = '';
    for (const piece of pieces) {
      fs.writeFileSync(descriptor, piece);
      digest = digestOf(digest + piece);
    }
    return [fs.fstatSync(descriptor).size, digest];
  } finally {
    fs.closeSync(descriptor);
  }
}

function inTheWay(root: string, name: string): MinutebookError {
  return new MinutebookError(
    'bad_args',
    `${path.join(root, name)} is in the way, and publish did not write it. Move it, or choose another --out. The site is unchanged.`,
  );
}

/** Returns an `lstat` for paths below the root. It throws if a parent is a link or a file. */
function statusReader(root: string): (name: string) => fs.Stats | undefined {
  const checked = new Set(['.']);
  const statusOf = (name: string): fs.Stats | undefined => {
    const parent = path.posix.dirname(name);
    if (!checked.has(parent) && statusOf(parent)?.isDirectory() === false) throw inTheWay(root, parent);
    checked.add(parent);
    return fs.lstatSync(path.join(root, name), { throwIfNoEntry: false });
  };
  return statusOf;
}

/** The name of a folder can be that of a body which is no longer published. */
function removeEmptyFolders(root: string, deleted: readonly string[]): void {
  const folders = new Set(deleted.map(path.posix.dirname));
  for (const folder of folders) folders.add(path.posix.dirname(folder));
  folders.delete('.');
  for (const folder of [...folders].sort().reverse()) {
    const absolute = path.join(root, folder);
    if (fs.existsSync(absolute) && fs.readdirSync(absolute).length === 0) fs.rmdirSync(absolute);
  }
}
