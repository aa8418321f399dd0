// Imports whole archives and cities into the cache of `npm run compare`, and scores them.
import fs from 'node:fs';
import path from 'node:path';
import type { Build } from '../../bench/compare/builds.ts';
import { type Archive, archivesIn, copyCaches, readArchive } from '../../bench/compare/readings.ts';
import { requireData } from '../../evaluation/data-folder.ts';
import { mean } from '../../evaluation/tally.ts';
import type { Folders } from '../options.ts';
import { markdownTable } from '../score-table.ts';
import type { Figures } from './pages.ts';
import { type Business, type Scorers, scoreBusiness, scoreMembers } from './scorers.ts';

export interface ImportOptions extends Folders, Scorers {
  readonly jobs?: string;
}

interface Imported {
  readonly name: string;
  readonly folder: string;
  readonly store: string;
}

/** The tagger was not trained on these archives, which the table shows in bold. */
export const untrained: readonly string[] = ['arrowhead', 'leipzig', 'ville', 'watson'];

/** By folder, in the order of the table. */
const descriptions: Readonly<Record<string, string>> = {
  arrowhead: "**US homeowners' association**",
  leipzig: '**German village council**',
  ville: '**French village council**',
  watson: '**US township**',
  alslevnord: "Danish landowners' association",
  cerney: 'English parish council',
  erlangen: 'German district council',
  mymairie: 'French town council',
  nkc: 'Danish sports club',
  taquari: 'Brazilian town council',
  township: 'Canadian township',
  vance: 'US county',
};

const businessColumns = ['decisions', 'false decisions', 'right totals'];

/** Returns the store. */
export async function importArchive(archive: Archive, { work, jobs }: ImportOptions, build: Build): Promise<string> {
  // A change to the source discards the stores, so their pages and OCR are also kept here.
  const kept = { stores: path.resolve(work, 'pages', 'archives') };
  const store = path.join(build.stores, archive.key);
  await readArchive(archive, build, jobs ? ['--jobs', jobs] : [], kept);
  await copyCaches(store, path.join(kept.stores, archive.key));
  return store;
}

async function importSet(set: string, options: ImportOptions, build: Build): Promise<Imported[]> {
  const root = requireData(options.data, set);
  const archives = (await archivesIn(root)).filter(({ name }) => name !== '.');
  return Array.fromAsync(archives, async (archive) => ({
    name: archive.name,
    folder: path.join(root, archive.name),
    store: await importArchive(archive, options, build),
  }));
}

export async function archiveFigures(options: ImportOptions, build: Build): Promise<Figures> {
  const scored = (await importSet('collections', options, build)).map(({ name, folder, store }) => ({
    name,
    files: fs
      .readdirSync(path.join(folder, 'files'), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile()).length,
    members: scoreMembers(options, folder, store),
    ...scoreBusiness(options, folder, store),
  }));
  return { archives: archiveTable(scored) };
}

export function archiveTable(scored: readonly (Business & { name: string; files: number; members: number })[]): string {
  const order = Object.keys(descriptions);
  const row = (label: string, own: typeof scored): (string | number)[] => [
    label,
    sumOf(own, ({ files }) => files),
    meanScore(own.map(({ members }) => members)),
    ...businessCells(own),
    meanScore(own.map(({ chairs }) => chairs.score)),
  ];
  const rows = scored
    .toSorted((a, b) => order.indexOf(a.name) - order.indexOf(b.name))
    .map((each) => row(descriptions[each.name] ?? 'another archive', [each]));
  const head = ['archive', 'files', 'meetings and members', ...businessColumns, 'chairs'];
  const totals = (key: 'wrong' | 'flagged' | 'missed'): number => sumOf(scored, ({ spending }) => spending[key]);
  const chairs = (key: 'wrong' | 'total'): number => sumOf(scored, (each) => each.chairs[key]);
  return (
    `${markdownTable(head, [...rows, row('all, with mean scores', scored)])}\n\n` +
    `Wrong totals: ${totals('wrong')} too high, ${totals('flagged')} too low with an amount marked unknown, and ${totals('missed')} too low without one. ` +
    `A false chair is shown for ${chairs('wrong')} of ${chairs('total')} meetings.`
  );
}

/** One row for each set, because only the totals of the validation cities may be seen. */
export async function cityFigures(options: ImportOptions, build: Build): Promise<Figures> {
  const row = async (set: string, label: string): Promise<(string | number)[]> => {
    const cities = await importSet(set, options, build);
    const scored = cities.map(({ folder, store }) => scoreBusiness(options, folder, store));
    const minutes = sumOf(cities, ({ folder }) => keyedFiles(folder).length);
    return [label, cities.length, minutes, meanScore(scored.map(({ items }) => items.score)), ...businessCells(scored)];
  };
  const rows = [
    await row('cities', 'errors guided the code'),
    await row('validation-cities', '**validation: only the scores were seen**'),
  ];
  return { cities: markdownTable(['set', 'cities', 'scored minutes', 'items', ...businessColumns], rows) };
}

/** The files of an archive whose decisions are labelled. */
export function keyedFiles(archive: string): string[] {
  const key: { files: { file: string }[] } = JSON.parse(fs.readFileSync(path.join(archive, 'business.json'), 'utf8'));
  const names = new Set(key.files.map(({ file }) => file.normalize()));
  const files = fs.globSync('files/**', { cwd: archive }).sort();
  return files.filter((file) => names.has(path.basename(file).normalize())).map((file) => path.join(archive, file));
}

export function businessCells(scored: readonly Business[]): string[] {
  const share = (part: number, whole: number): string => (whole === 0 ? '–' : `${part} of ${whole}`);
  const decisions = (key: 'wrong' | 'total'): number => sumOf(scored, (each) => each.decisions[key]);
  const spending = (key: 'right' | 'total'): number => sumOf(scored, (each) => each.spending[key]);
  return [
    meanScore(scored.map((each) => each.decisions.score)),
    share(decisions('wrong'), decisions('total')),
    share(spending('right'), spending('total')),
  ];
}

function sumOf<Entry>(entries: readonly Entry[], count: (entry: Entry) => number): number {
  return entries.reduce((sum, entry) => sum + count(entry), 0);
}

function meanScore(scores: readonly (number | null)[]): string {
  return mean(scores.filter((score) => score !== null))?.toFixed(0) ?? '–';
}
