// `npm run benchmark`: rebuilds the test set of public minutes, and scores this checkout on it.
import fs from 'node:fs';
import path from 'node:path';
import { Command, Option } from 'commander';
import { errorRates, type Measure, measures } from '#evaluation/archives/scores.ts';
import { dataFolder } from '#evaluation/data-folder.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { writeFigures } from '#training/accuracy/pages.ts';
import { atLeast, defaultWork, runCommand } from '#training/options.ts';
import { buildCheckout, defaultCache } from '../compare/builds.ts';
import { measureAnswers } from './answers/replay.ts';
import { addTrialOptions, scoreOwnModel, type TrialOptions } from './answers/trial-command.ts';
import { archiveNames, committedScores, pointsName } from './archives.ts';
import { isAddress, publicHost } from './download.ts';
import { commitScores, registerFigures } from './figures.ts';
import { measureArchive } from './measure.ts';
import { measurePoints } from './points/measure.ts';
import { archiveTable, changeList, coverage, coverageFailures, floorFailures, pooledTable } from './report.ts';

interface Options extends TrialOptions {
  readonly only?: string[];
  readonly changes?: Measure[] | true;
  readonly answers?: true;
  readonly write?: true;
  readonly mirror?: string[];
  readonly jobs?: string;
}

const listable = measures.filter((measure) => measure !== 'chairs' && !errorRates.includes(measure));

function mirrorsOf(given: readonly string[] | undefined): string[] {
  // npm runs a script in the package's root, and passes the user's folder in INIT_CWD.
  if (given) return given.map((place) => (isAddress(place) ? place : path.resolve(process.env.INIT_CWD ?? '.', place)));
  return fs.existsSync(path.join(dataFolder(), 'collections')) ? [dataFolder(), publicHost] : [publicHost];
}

async function benchmark(options: Options): Promise<void> {
  const { only, changes, answers, write, mirror, jobs } = options;
  const settings = { mirrors: mirrorsOf(mirror), work: defaultWork, jobs };
  const names = [...new Set(only ?? archiveNames())].filter((name) => name !== pointsName);
  const build = buildCheckout(defaultCache);
  if (options.model ?? options.provider) return scoreOwnModel(names, { ...options, ...settings }, build);
  if (!answers && (only?.includes(pointsName) ?? true)) {
    const { lines, holds } = await measurePoints(settings, build, write ?? false);
    console.log(`${lines.join('\n')}\n`);
    if (!holds) process.exitCode = 1;
    if (names.length === 0) return;
  }
  const [measure, part] = answers ? [measureAnswers, 'answer-scores' as const] : [measureArchive, 'scores' as const];
  const measured = await Array.fromAsync(names, (name) => measure(name, settings, build));
  const scored = measured
    .filter(({ findings }) => findings.size > 0)
    .map(({ name, findings }) => ({ name, findings, committed: committedScores(name, part) }));
  if (scored.length === 0)
    throw new MinutebookError(
      'bad_args',
      `${coverage(measured)}\nNothing could be scored. Check the network, or give --mirror a folder that has the files.`,
    );
  if (changes) console.log(`${changeList(scored, changes === true ? listable : changes)}\n`);
  console.log([archiveTable(scored), pooledTable(scored), coverage(measured)].join('\n\n'));
  if (write) {
    commitScores(measured, part);
    writeFigures(registerFigures(), packageRoot);
    return console.log('Wrote the scores into bench/archives and the docs. Commit them with your change.');
  }
  const [fallen, lacking] = [floorFailures(scored), coverageFailures(measured)];
  if (fallen.length + lacking.length === 0) return console.log('No score is below its floor.');
  const advice = 'Read the facts with --changes. If the loss is intended, accept it with --write.';
  console.log(['', ...fallen, ...(fallen.length > 0 ? [advice] : []), ...lacking].join('\n'));
  process.exitCode = 1;
}

await runCommand(
  addTrialOptions(
    new Command('npm run benchmark --')
      .description('Scores this checkout on real, public minutes. bench/archives/README.md explains the scores.')
      .addOption(
        new Option('--only <archives...>', 'score only these archives').choices([...archiveNames(), pointsName]),
      )
      .addOption(new Option('--changes [measures...]', 'list the facts that became wrong or right').choices(listable))
      .option('--answers', 'score the committed answers of a large model, instead of the offline reader')
      .option('--write', 'make these scores the committed ones, which also moves the floors')
      .option(
        '--mirror <places...>',
        `folders with the files or repositories, or URLs, to use instead of ${publicHost}`,
      )
      .option('--jobs <n>', 'documents to process in parallel', atLeast(1)),
  ).action(benchmark),
);
