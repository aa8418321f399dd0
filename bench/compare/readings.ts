// Imports each subfolder into a store of its own, so that one archive does not affect the catalogue of another.
import { spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import type { DatabaseSync } from 'node:sqlite';
import { openForReading } from '#catalogue/database.ts';
import { listSources } from '#pipeline/jobs/intake/files/listing.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { currentRecords, readRecord } from '#pipeline/store/records/repository.ts';
import { errorTable, MinutebookError } from '#pipeline/system/errors.ts';
import type { Build } from './builds.ts';
import { type ReadMeeting, readMeetingOf } from './changes.ts';

export interface Archive {
  /** The subfolder, or `.` for the files that are in none. */
  readonly name: string;
  readonly paths: readonly string[];
  /** Changes when a file is added, removed or saved. */
  readonly key: string;
}

export async function archivesIn(folder: string): Promise<Archive[]> {
  if (!fs.statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    throw new MinutebookError('bad_args', `${folder} is not a folder. Give a folder of minutes.`);
  const { sources } = await listSources([folder], null, { textFiles: true });
  if (sources.length === 0)
    throw new MinutebookError('bad_args', `${folder} has no documents. Give a folder of minutes.`);
  const entries = new Set(
    sources.map((source) => path.join(folder, path.relative(folder, source.path).split(path.sep)[0] ?? '')),
  );
  const groups = Map.groupBy(entries, (entry) => (fs.statSync(entry).isDirectory() ? path.basename(entry) : '.'));
  return Array.from(groups, ([name, own]) => archiveOf(name, name === '.' && groups.size === 1 ? [folder] : own));
}

export function archiveOf(name: string, paths: readonly string[]): Archive {
  return { name, paths, key: hash('sha256', JSON.stringify(paths.map(stampsOf))).slice(0, 12) };
}

function stampsOf(entry: string): string[] {
  const names = fs.statSync(entry).isDirectory() ? fs.readdirSync(entry, { recursive: true, encoding: 'utf8' }) : [''];
  return names.sort().map((name) => {
    const stats = fs.statSync(path.join(entry, name), { throwIfNoEntry: false });
    return `${entry} ${name} ${stats?.size} ${stats?.mtimeMs}`;
  });
}

export async function readArchive(
  archive: Archive,
  build: Build,
  flags: readonly string[],
  earlier?: Pick<Build, 'stores'>,
): Promise<ReadMeeting[]> {
  return meetingsIn(await storeOf(archive, build, flags, earlier));
}

export interface ImportSettings {
  /** A change to the source discards the stores, so their pages and OCR are also kept below this folder. */
  readonly work: string;
  readonly jobs?: string | undefined;
}

/** Returns the store. It hides the optional OCR models, so that every machine gets the same scores. */
export async function importArchive(archive: Archive, { work, jobs }: ImportSettings, build: Build): Promise<string> {
  const kept = { stores: path.resolve(work, 'pages', 'archives') };
  const stores = path.join(build.stores, 'scored');
  const settings = { MINUTEBOOK_OCR_MODELS: path.join(stores, 'no-models') };
  const store = await storeOf(archive, { ...build, stores, settings }, jobs ? ['--jobs', jobs] : [], kept);
  await copyCaches(store, path.join(kept.stores, archive.key));
  return store;
}

/** Resumes an interrupted import. As in `reextract`, the pages and OCR of `earlier` are used if their versions are current. */
async function storeOf(
  archive: Archive,
  build: Build,
  flags: readonly string[],
  earlier?: Pick<Build, 'stores'>,
): Promise<string> {
  const store = path.join(build.stores, archive.key);
  const finished = `${store}.finished`;
  if (!fs.existsSync(finished)) {
    console.error(`Reading ${archive.name} with ${build.name}`);
    fs.mkdirSync(build.stores, { recursive: true });
    if (earlier) await copyCaches(path.join(earlier.stores, archive.key), store);
    runMinutebook(build, ['import', ...archive.paths, '--text-files', '--store', store, ...flags]);
    updateCatalogue(store, build);
    fs.writeFileSync(finished, '');
  }
  return store;
}

/** A fresh copy of a store, beside it. */
export function copyOf(store: string, purpose: string): string {
  const copy = `${store}-${purpose}`;
  fs.rmSync(copy, { recursive: true, force: true });
  fs.cpSync(store, copy, { recursive: true });
  return copy;
}

/** Any query updates the catalogue, which decides the sums that are counted. */
export function updateCatalogue(store: string, build: Build): void {
  runMinutebook(build, ['query', 'select 1', '--format', 'csv', '--store', store]);
}

async function copyCaches(from: string, to: string): Promise<void> {
  await openStore(to, { create: true });
  for (const cache of ['pages', 'ocr'].filter((name) => fs.existsSync(path.join(from, name))))
    fs.cpSync(path.join(from, cache), path.join(to, cache), { recursive: true });
}

/** Runs without the user's settings, which may name a language model, and returns the output. A document that fails does not stop the comparison. */
export function runMinutebook({ name, root, stores, settings }: Build, args: readonly string[]): string {
  const inherited = Object.entries(process.env).filter(([key]) => !key.startsWith('MINUTEBOOK_'));
  const env = { ...Object.fromEntries(inherited), ...settings };
  const command = [path.join(root, 'bin', 'minutebook.mjs'), ...args, '--quiet'];
  const { status, stdout } = spawnSync(process.execPath, command, {
    cwd: stores,
    env,
    stdio: ['ignore', 'pipe', 2],
    encoding: 'utf8',
    maxBuffer: Number.POSITIVE_INFINITY,
  });
  if (status === null || status === errorTable.bad_args.exitCode || status >= errorTable.store_unavailable.exitCode)
    throw new MinutebookError(
      'internal',
      `minutebook ${args[0]} failed with ${name} (exit code ${status}). Fix the cause, and repeat the command.`,
    );
  if (status !== 0) console.error(`Some documents failed with ${name} (exit code ${status}).`);
  return stdout;
}

export const openCatalogue = (store: string): DatabaseSync => openForReading(path.join(store, 'catalogue.sqlite'));

async function meetingsIn(place: string): Promise<ReadMeeting[]> {
  const catalogue = openCatalogue(place);
  const amounts = catalogue.prepare('SELECT meeting, value, currency FROM decision_amounts WHERE counted').all();
  catalogue.close();
  const byMeeting = Map.groupBy(amounts, ({ meeting }) => meeting);
  const store = await openStore(place, { create: false });
  const meetings: ReadMeeting[] = [];
  for await (const ref of currentRecords(store)) {
    const loaded = await readRecord(store, ref);
    const sums = byMeeting.get(ref.id)?.map(({ value, currency }) => `${value} ${currency ?? ''}`.trim()) ?? [];
    if (loaded) meetings.push(readMeetingOf(loaded.record, sums));
  }
  return meetings;
}
