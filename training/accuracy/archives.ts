// Imports whole archives and cities into the cache of `npm run compare`, and scores them.
import path from 'node:path';
import { archiveNames } from '#bench/benchmark/archives.ts';
import { publicHost } from '#bench/benchmark/download.ts';
import { commitScores, registerFigures } from '#bench/benchmark/figures.ts';
import { type Measured, measureArchive } from '#bench/benchmark/measure.ts';
import type { Build } from '#bench/compare/builds.ts';
import { archivesIn, type ImportSettings, importArchive, openCatalogue } from '#bench/compare/readings.ts';
import { checkChairs } from '#evaluation/archives/chairs.ts';
import { checkArchive } from '#evaluation/archives/check.ts';
import type { FileKey } from '#evaluation/archives/key.ts';
import { countsOf, type Judged, type Measure, scoreOf } from '#evaluation/archives/scores.ts';
import { requireData } from '#evaluation/data-folder.ts';
import { mean } from '#evaluation/tally.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { markdownTable } from '../score-table.ts';
import { keyedFiles, readChairs, readKeys } from './keys.ts';
import type { Figures } from './pages.ts';
import { type Scorers, scoreMembers } from './scorers.ts';

export interface ImportOptions extends ImportSettings, Scorers {}

/** The verdicts on one archive. Their type hides the facts, which must not be read for a validation set. */
export type Verdicts = readonly Judged[];

/** By folder, in the order of the table. The tagger was not trained on those in bold. */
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

export function scoreStore(store: string, keys: readonly FileKey[]): Verdicts {
  using db = openCatalogue(store);
  return [...checkArchive(db, keys).values()].flat();
}

/** Shares its import with `npm run benchmark`, and takes the files from the real minutes. */
async function measureListed(
  name: string,
  options: ImportOptions,
  build: Build,
): Promise<Measured & { store: string }> {
  const measured = await measureArchive(name, { ...options, mirrors: [options.data, publicHost] }, build);
  const [missing] = measured.missing;
  if (missing || measured.store === null)
    throw new MinutebookError('bad_args', `${options.data} lacks ${missing?.file} of the archive ${name}. Restore it.`);
  return { ...measured, store: measured.store };
}

/** Also writes the committed scores. */
export async function benchmarkFigures(options: ImportOptions, build: Build): Promise<Figures> {
  const measured = await Array.fromAsync(archiveNames(), (name) => measureListed(name, options, build));
  commitScores(measured);
  return registerFigures();
}

export async function archiveFigures(options: ImportOptions, build: Build): Promise<Figures> {
  const scored = await Array.fromAsync(Object.keys(descriptions), async (name) => {
    const folder = requireData(options.data, 'collections', name);
    const { files, store, findings } = await measureListed(name, options, build);
    const members = scoreMembers(options, folder, store);
    using db = openCatalogue(store);
    return { name, files, members, verdicts: [...findings.values(), checkChairs(db, readChairs(folder))].flat() };
  });
  return { archives: archiveTable(scored) };
}

export function archiveTable(
  scored: readonly { name: string; files: number; members: number; verdicts: Verdicts }[],
): string {
  const row = (label: string, own: typeof scored): (string | number)[] => {
    const verdicts = own.map((each) => each.verdicts);
    const files = own.reduce((sum, each) => sum + each.files, 0);
    const members = mean(own.map((each) => each.members))?.toFixed(0) ?? '–';
    return [label, files, members, ...businessCells(verdicts), meanScore(verdicts, 'chairs')];
  };
  const rows = scored.map((each) => row(descriptions[each.name] ?? 'another archive', [each]));
  const head = ['archive', 'files', 'meetings and members', ...businessColumns, 'chairs'];
  const all = scored.flatMap(({ verdicts }) => verdicts);
  const [totals, chairs] = [countsOf(all, 'spending'), countsOf(all, 'chairs')];
  return (
    `${markdownTable(head, [...rows, row('all, with mean scores', scored)])}\n\n` +
    `Wrong totals: ${totals.false} too high, ${totals.half} too low with an amount marked unknown, and ${totals.missed} too low without one. ` +
    `A false chair is shown for ${chairs.false} of ${chairs.total} meetings.`
  );
}

/** One row for each set, because only the totals of the validation cities may be seen. */
export async function cityFigures(options: ImportOptions, build: Build): Promise<Figures> {
  const row = async (set: string, label: string): Promise<(string | number)[]> => {
    const root = requireData(options.data, set);
    const cities = (await archivesIn(root)).filter(({ name }) => name !== '.');
    const scored = await Array.fromAsync(cities, async (city): Promise<Verdicts> => {
      if (set === 'cities') return [...(await measureListed(city.name, options, build)).findings.values()].flat();
      return scoreStore(await importArchive(city, options, build), readKeys(path.join(root, city.name)));
    });
    const minutes = cities.flatMap(({ name }) => keyedFiles(path.join(root, name))).length;
    const cells = businessCells(scored);
    // The table of expectations has the decisions of the validation set.
    if (set !== 'cities') cells.fill('–', 0, 2);
    return [label, cities.length, minutes, meanScore(scored, 'items'), ...cells];
  };
  const rows = [
    await row('cities', 'we studied their errors'),
    await row('validation-cities', '**validation: only the scores were seen**'),
  ];
  return { cities: markdownTable(['set', 'cities', 'scored minutes', 'items', ...businessColumns], rows) };
}

export function businessCells(scored: readonly Verdicts[]): string[] {
  const share = (part: number, whole: number): string => (whole === 0 ? '–' : `${part} of ${whole}`);
  const [decisions, spending] = [countsOf(scored.flat(), 'decisions'), countsOf(scored.flat(), 'spending')];
  return [
    meanScore(scored, 'decisions'),
    share(decisions.false + decisions.wrong, decisions.total - decisions.missed),
    share(spending.right, spending.total),
  ];
}

function meanScore(scored: readonly Verdicts[], measure: Measure): string {
  return mean(scored.flatMap((verdicts) => scoreOf(verdicts, measure) ?? []))?.toFixed(0) ?? '–';
}
