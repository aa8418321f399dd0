// `npm run train`: trains the tagger, fits its trees and confidences, and installs them. Run it again to resume.
import fs from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import PQueue from 'p-queue';
import { openPageReader } from '#evaluation/read-pages.ts';
import { modelFolder } from '#pipeline/stages/tagger/model-files.ts';
import type { Network } from '#pipeline/stages/tagger/network.ts';
import { portableConfiguration } from '#pipeline/system/config/configuration.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { allDocuments, folds, type TrainingDocument } from './data/corpus.ts';
import { listOwnGold, type OwnGold } from './data/own-gold.ts';
import { outputLayout, writeExample } from './examples.ts';
import { fitToTeachers } from './fitting.ts';
import { type Fitted, installedFit, networkIn, writeFit } from './model-folder.ts';
import { atLeast, commandWithSources, runCommand, type Sources } from './options.ts';
import { runPython } from './python.ts';
import { forContinuing, recipeFor } from './recipe.ts';
import { prepareRun } from './run-folder.ts';

interface Options extends Sources {
  readonly python: string;
  readonly epochs: string;
  readonly seed: string;
  readonly out?: string;
  readonly fresh?: true;
  readonly continue?: true;
}

async function train(options: Options): Promise<void> {
  const { gold, work, python, epochs, seed, out } = options;
  const own = await listOwnGold(gold);
  for (const folder of [work, out ?? modelFolder])
    await fs.mkdir(folder, { recursive: true }).catch((cause: unknown) => {
      throw new MinutebookError('bad_args', `The folder ${folder} cannot be created.`, { cause });
    });
  await runPython(python, 'check.py', ...(options.continue ? ['continued'] : []));

  const run = path.join(work, `${options.continue ? 'continued-' : ''}seed-${seed}-epochs-${epochs}`);
  const documents = await writeExamples(run, own, options);
  const { network } = recipeFor(documents, options.continue);
  if (network === 'averaged') await continueInstalled(run, options);
  else await runPython(python, 'word_vectors.py', run);
  const fitted = network === 'student' ? await distil(run, documents, options) : null;
  if (network === 'single') await trainNetwork(run, network, options);
  await runPython(python, 'export.py', run, out ?? modelFolder, network);
  if (fitted || out) writeFit(fitted ?? installedFit, out);
  console.log(
    out
      ? `Wrote the model to ${out}. Score it with \`npm run accuracy -- --model\`. To install it, repeat this command without --out.`
      : 'Installed the model. Score it with `npm run accuracy`, and run `npm run build` before you use it.',
  );
}

async function writeExamples(run: string, own: OwnGold[], options: Options): Promise<TrainingDocument[]> {
  const { data, work, fresh } = options;
  const withOcr = await openPageReader(portableConfiguration, os.availableParallelism());
  const withoutOcr = await openPageReader({ ...portableConfiguration, ocr: 'never' }, 1);
  try {
    if (own.length > 0) console.log(`Checking ${own.length} gold records against their PDFs.`);
    const all = await allDocuments(data, own, { withOcr, withoutOcr }, path.join(work, 'pages'));
    const documents = options.continue ? forContinuing(all) : all;
    if (fresh) await fs.rm(run, { recursive: true, force: true });
    prepareRun(run, documents);
    await fs.writeFile(path.join(run, 'outputs.json'), JSON.stringify(outputLayout));
    console.log(`${recipeFor(documents, options.continue).description}\nReading ${documents.length} documents.`);
    for (const document of documents) await writeExample(document, path.join(run, 'examples'));
    return documents;
  } finally {
    await Promise.all([withOcr.close(), withoutOcr.close()]);
  }
}

function trainNetwork(run: string, name: string, { python, epochs, seed }: Options): Promise<void> {
  return runPython(python, 'train.py', run, name, '--epochs', epochs, '--seed', seed);
}

async function continueInstalled(run: string, options: Options): Promise<void> {
  // Existing files stay, so that a repeated run does not start from the model that it has installed itself.
  await fs.cp(modelFolder, path.join(run, 'start'), { recursive: true, force: false });
  await trainNetwork(run, 'continued', options);
  await runPython(options.python, 'average.py', run);
}

/** Trains the base, the teachers and the student, and fits to what the teachers predict. */
async function distil(run: string, documents: readonly TrainingDocument[], options: Options): Promise<Fitted> {
  const cores = new PQueue({ concurrency: os.availableParallelism() });
  await trainNetwork(run, 'base', options);
  const teachers = await cores.addAll(
    Array.from({ length: folds }, (_, fold) => async (): Promise<Network> => {
      const [name, folder] = [`teacher-${fold}`, path.join(run, `teacher-${fold}`)];
      await trainNetwork(run, name, options);
      await runPython(options.python, 'export.py', run, folder, name);
      return networkIn(folder);
    }),
  );
  const [fitted] = await Promise.all([
    fitToTeachers(documents, teachers, options.python, run),
    trainNetwork(run, 'student', options),
  ]);
  return fitted;
}

await runCommand(
  commandWithSources('npm run train --')
    .option('--out <folder>', 'write the model there, and leave the installed one as it is')
    .option('--python <program>', 'a Python with training/network/requirements.txt installed', 'python3')
    .option('--epochs <count>', 'passes over the documents', atLeast(1), '10')
    .option('--seed <number>', 'seed of the weights and of the order of documents', atLeast(0), '0')
    .option('--continue', 'go on from the installed network, which is several times faster than starting anew')
    .option('--fresh', 'start again, as needed after a change to the features or the minutes')
    .action(train),
);
