// `npm run train`: trains the tagger, calibrates confidences, and installs both. Run it again to resume.
import fs from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import PQueue from 'p-queue';
import { openPageReader } from '../evaluation/read-pages.ts';
import { defaultConfiguration } from '../pipeline/config/configuration.ts';
import { packageRoot } from '../pipeline/config/installation.ts';
import { modelFolder, readModelFiles } from '../pipeline/tagger/model-files.ts';
import { type Network, openNetwork } from '../pipeline/tagger/network.ts';
import { crossValidate } from './cross-validation.ts';
import { folds, inventedDocuments, realDocuments } from './data/corpus.ts';
import { outputLayout, writeExample } from './examples.ts';
import { commandWithFolders, type Folders } from './options.ts';
import { runPython } from './python.ts';

interface Options extends Folders {
  readonly python: string;
  readonly epochs: string;
  readonly seed: string;
  readonly fresh?: true;
}

async function train({ data, work, python, epochs, seed, fresh }: Options): Promise<void> {
  const run = path.join(work, `seed-${seed}-epochs-${epochs}`);
  if (fresh) await fs.rm(run, { recursive: true, force: true });
  await fs.mkdir(path.join(run, 'examples'), { recursive: true });
  await fs.writeFile(path.join(run, 'outputs.json'), JSON.stringify(outputLayout));

  const reader = await openPageReader(defaultConfiguration, os.availableParallelism());
  const documents = [...(await realDocuments(data, reader, path.join(work, 'pages'))), ...inventedDocuments()];
  console.log(`Reading ${documents.length} documents.`);
  try {
    for (const document of documents) await writeExample(document, path.join(run, 'examples'));
  } finally {
    await reader.close();
  }

  await runPython(python, 'distil.py', run);
  const numbers = Array.from({ length: folds }, (_, fold) => fold);
  const members = await new PQueue({ concurrency: os.availableParallelism() }).addAll(
    numbers.map((fold) => async (): Promise<Network> => {
      const folder = path.join(run, `member-${fold}`);
      await runPython(python, 'train.py', run, '--fold', fold, '--epochs', epochs, '--seed', seed);
      await runPython(python, 'export.py', run, folder, fold);
      return openNetwork(
        readModelFiles(folder, JSON.parse(await fs.readFile(path.join(folder, 'checksums.json'), 'utf8'))),
      );
    }),
  );

  const { table, report, misses } = await crossValidate(documents, members);
  await runPython(python, 'export.py', run, modelFolder, ...numbers);
  await fs.writeFile(
    path.join(packageRoot, 'extractors/confidence/calibration.json'),
    `${JSON.stringify(table, null, 2)}\n`,
  );
  await fs.writeFile(path.join(run, 'misses.jsonl'), misses.map((miss) => `${JSON.stringify(miss)}\n`).join(''));
  console.log(`\n${report}\n\nThe errors are listed in ${path.join(run, 'misses.jsonl')}.`);
}

await commandWithFolders('npm run train --')
  .option('--python <program>', 'a Python with training/network/requirements.txt installed', 'python3')
  .option('--epochs <count>', 'passes over the documents for each member', '14')
  .option('--seed <number>', 'seed of the weights and of the order of documents', '0')
  .option('--fresh', 'start again, as needed after a change to the rules, the features or the minutes')
  .action(train)
  .parseAsync();
