// `npm run benchmark`: rebuilds the test set of public minutes, and scores this checkout on it.
import fs from 'node:fs';
import path from 'node:path';
import { Command, Option } from 'commander';
import { errorRates, type Measure, measures } from '../../evaluation/archives/scores.ts';
import { dataFolder } from '../../evaluation/data-folder.ts';
import { packageRoot } from '../../pipeline/config/installation.ts';
import { MinutebookError } from '../../pipeline/errors.ts';
import { writeFigures } from '../../training/accuracy/pages.ts';
import { atLeast, defaultWork, runCommand } from '../../training/options.ts';
import { buildCheckout, defaultCache } from '../compare/builds.ts';
import { archiveNames, committedScores } from './archives.ts';
import { isAddress, publicHost } from './download.ts';
import { commitScores, registerFigures } from './figures.ts';
import { type Measured, measureArchive } from './measure.ts';
import { archiveTable, changeList, coverage, floorFailures, pooledTable } from './report.ts';

interface Options {
  readonly only?: string[];
  readonly changes?: Measure[] | true;
  readonly write?: true;
  readonly mirror?: string;
  readonly jobs?: string;
}

const listable = measures.filter((measure) => measure !== 'chairs' && !errorRates.includes(measure));

function mirrorOf(given: string | undefined): string {
  // npm runs a script in the package's root, and passes the user's folder in INIT_CWD.
  if (given !== undefined) return isAddress(given) ? given : path.resolve(process.env.INIT_CWD ?? '.', given);
  return fs.existsSync(path.join(dataFolder(), 'collections')) ? dataFolder() : publicHost;
}

async function benchmark({ only, changes, write, mirror, jobs }: Options): Promise<void> {
  const settings = { mirror: mirrorOf(mirror), work: defaultWork, jobs };
  const build = buildCheckout(defaultCache);
  const measured: Measured[] = [];
  for (const name of new Set(only ?? archiveNames())) measured.push(await measureArchive(name, settings, build));
  const scored = measured
    .filter(({ findings }) => findings.size > 0)
    .map(({ name, findings }) => ({ name, findings, committed: committedScores(name) }));
  if (scored.length === 0)
    throw new MinutebookError(
      'bad_args',
      `${coverage(measured)}\nNothing could be scored. Check the network, or give --mirror a folder that has the files.`,
    );
  if (changes) console.log(`${changeList(scored, changes === true ? listable : changes)}\n`);
  console.log([archiveTable(scored), pooledTable(scored), coverage(measured)].join('\n\n'));
  if (write) {
    commitScores(measured);
    writeFigures(registerFigures(), packageRoot);
    return console.log('Wrote the scores into bench/archives and docs/accuracy.md. Commit them with your change.');
  }
  const failures = floorFailures(scored);
  if (failures.length === 0) return console.log('No score is below its floor.');
  console.log(
    `\n${failures.join('\n')}\nRead the facts with --changes. If the loss is intended, accept it with --write.`,
  );
  process.exitCode = 1;
}

await runCommand(
  new Command('npm run benchmark --')
    .description('Scores this checkout on real, public minutes. bench/archives/README.md explains the scores.')
    .addOption(new Option('--only <archives...>', 'score only these archives').choices(archiveNames()))
    .addOption(new Option('--changes [measures...]', 'list the facts that became wrong or right').choices(listable))
    .option('--write', 'make these scores the committed ones, which also moves the floors')
    .option('--mirror <place>', `a folder with the files or repositories, or a URL to use instead of ${publicHost}`)
    .option('--jobs <n>', 'documents to process in parallel', atLeast(1))
    .action(benchmark),
);
