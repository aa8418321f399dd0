// `npm run accuracy`: measures the offline reader, and writes the figures into the docs.
// It prints only totals, so that nobody tunes on the errors of a validation set.
import os from 'node:os';
import path from 'node:path';
import { Option } from 'commander';
import { cachedNetwork } from '#bench/cached-network.ts';
import { buildCheckout, defaultCache } from '#bench/compare/builds.ts';
import { openPageReader, type PageReader } from '#evaluation/read-pages.ts';
import { portableConfiguration } from '#pipeline/system/config/configuration.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { archiveFigures, benchmarkFigures, cityFigures } from './accuracy/archives.ts';
import { expectationFigures } from './accuracy/expectations.ts';
import {
  extractAll,
  heldOutMinutes,
  type Model,
  ownMinutes,
  resultTable,
  validationFigures,
} from './accuracy/labelled.ts';
import { type Figures, writeFigures } from './accuracy/pages.ts';
import { closureFigures, notationFigures } from './accuracy/passages.ts';
import { type Choice, type Part, parts, planOf } from './accuracy/plan.ts';
import { volumeAccuracy } from './boundaries/accuracy.ts';
import { type Labelled, realMinutes, regressionSets, validationSets } from './data/test-sets.ts';
import { loadModel } from './model-folder.ts';
import { atLeast, commandWithSources, runCommand, type Sources } from './options.ts';

interface Options extends Sources, Choice {
  readonly cache: string;
  readonly python: string;
  readonly jobs?: string;
}

async function* unseenMinutes(sources: Sources, reader: PageReader): AsyncIterable<Labelled> {
  const { data, work } = sources;
  yield* ownMinutes(sources, reader);
  yield* data === false ? heldOutMinutes() : realMinutes(validationSets, { data, work }, reader);
}

async function measure(part: Part, options: Options, model: Model, reader: PageReader): Promise<Figures> {
  // `planOf` allows the parts that use this only if there are real minutes.
  const real = { ...options, data: options.data || '' };
  const cache = path.resolve(options.cache);
  switch (part) {
    case 'validation':
      return validationFigures(await extractAll(unseenMinutes(options, reader), model));
    case 'no-tagger':
      return { [part]: resultTable(await extractAll(unseenMinutes(options, reader), { network: null })) };
    case 'regression':
      return { [part]: resultTable(await extractAll(realMinutes(regressionSets, real, reader), model)) };
    case 'volumes':
      return { [part]: await volumeAccuracy(real, reader, ['validation']) };
    case 'closures':
      return closureFigures();
    case 'archives':
      return archiveFigures(real, buildCheckout(cache));
    case 'cities':
      return cityFigures(real, buildCheckout(cache));
    case 'benchmark':
      return benchmarkFigures(real, buildCheckout(cache));
    case 'expectations':
      return expectationFigures(real, buildCheckout(cache));
    case 'offline-expectations':
      return expectationFigures({ ...real, answers: undefined }, buildCheckout(cache));
    case 'notations':
      buildCheckout(cache);
      return notationFigures(real);
  }
}

async function report(options: Options): Promise<void> {
  const plan = planOf(options);
  const model = options.model === undefined ? { network: cachedNetwork(options.work) } : await loadModel(options.model);
  if (options.data === false) console.error('Without the real minutes (MINUTEBOOK_DATA), invented ones are scored.');
  const reader = await openPageReader(portableConfiguration, Number(options.jobs ?? os.availableParallelism()));
  try {
    for (const { part, writes } of plan) {
      const figures = await measure(part, options, model, reader);
      for (const [name, markdown] of Object.entries(figures)) console.log(`## ${name}\n\n${markdown}\n`);
      if (!writes) continue;
      writeFigures(figures, packageRoot);
      console.error(`Wrote the figures for ${part} into the docs.\n`);
    }
  } finally {
    await reader.close();
  }
}

await runCommand(
  commandWithSources('npm run accuracy --')
    .description('Measures the offline reader. docs/evaluation.md explains the tables.')
    .addOption(new Option('--only <parts...>', 'measure only these parts').choices(parts))
    .option('--model <folder>', 'score the model that `npm run train -- --out` wrote, instead of the installed one')
    .option('--answers <folder>', "the folder of a language model's batch files, which the part `expectations` needs")
    .option('--cache <folder>', 'where imported archives are kept, as for `npm run compare`', defaultCache)
    .option('--python <program>', 'the Python that scores members and notations', 'python3')
    .option('--jobs <n>', 'documents to process in parallel', atLeast(1))
    .action(report),
);
