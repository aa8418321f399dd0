// `npm run compare`: shows how this checkout reads a folder of minutes differently from a commit.
import path from 'node:path';
import { Command, Option } from 'commander';
import { oneLine } from '#apps/cli/terminal.ts';
import { differenceLine } from '#apps/cli/views/differences-view.ts';
import { tableText } from '#apps/cli/views/table-view.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { buildCheckout, buildCommit, defaultCache } from './builds.ts';
import { type Comparison, compareReadings, largestFirst, type Measure, measures } from './changes.ts';
import { archivesIn, readArchive } from './readings.ts';

interface Options {
  readonly show?: Measure[] | true;
  readonly only?: string[];
  readonly json?: true;
  readonly jobs?: string;
  readonly cache: string;
}

/** Characters of a title or decision. Motions often begin alike. */
const shownLength = 160;

/** npm runs a script in the package's root, and passes the user's folder in INIT_CWD. */
function absolute(given: string): string {
  return path.resolve(process.env.INIT_CWD ?? '.', given);
}

async function compare(revision: string, folder: string, { show, only, json, jobs, cache }: Options): Promise<void> {
  const archives = await archivesIn(absolute(folder));
  const names = archives.map(({ name }) => name);
  const unknown = only?.find((name) => !names.includes(name));
  if (unknown)
    throw new MinutebookError('bad_args', `There is no subfolder ${unknown}. Choose from ${names.join(', ')}.`);
  const [commit, checkout] = [buildCommit(revision, absolute(cache)), buildCheckout(absolute(cache))];
  const flags = jobs ? ['--jobs', jobs] : [];
  const comparisons: Comparison[] = [];
  for (const archive of archives.filter(({ name }) => only?.includes(name) ?? true)) {
    const before = await readArchive(archive, commit, flags);
    comparisons.push(compareReadings(archive.name, before, await readArchive(archive, checkout, flags, commit)));
  }
  const sorted = largestFirst(comparisons);
  if (json) return console.log(JSON.stringify(sorted, null, 2));
  console.log(`Facts with ${commit.name} → with this checkout (differences)\n`);
  console.log(tableText(['folder', ...measures], sorted.map(rowOf)));
  if (show) for (const comparison of sorted) printChanges(comparison, show === true ? measures : show);
}

function rowOf({ folder, counts }: Comparison): string[] {
  const cells = counts.map(
    ({ before, after, differences }) =>
      `${before}${after === before ? '' : ` → ${after}`}${differences > 0 ? ` (${differences})` : ''}`,
  );
  return [folder, ...cells];
}

function printChanges({ folder, changes }: Comparison, shown: readonly Measure[]): void {
  const wanted = changes.filter(({ measure }) => shown.includes(measure));
  for (const [file, own] of Map.groupBy(wanted, (change) => change.file)) {
    console.log(`\n${oneLine(`${folder}/${file}`)}`);
    for (const change of own) console.log(`  ${change.measure.padEnd(14)}${differenceLine(change, shownLength)}`);
  }
}

const program = new Command('npm run compare --')
  .argument('<commit>', 'the hash, branch or tag to compare this checkout with')
  .argument('<folder>', 'minutes, with a subfolder for each archive')
  .addOption(new Option('--show [columns...]', 'list the differing facts, by default of all columns').choices(measures))
  .option('--only <subfolders...>', 'compare only these subfolders')
  .option('--json', 'print the counts and all differences in full as JSON')
  .option('--jobs <n>', 'documents to process in parallel')
  .option('--cache <folder>', 'where builds and readings are kept', defaultCache)
  .showHelpAfterError()
  .action(compare);
await program.parseAsync().catch((error: unknown) => {
  if (!(error instanceof MinutebookError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
});
