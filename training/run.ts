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
import { allDocuments, folds } from './data/corpus.ts';
import { outputLayout, writeExample } from './examples.ts';
import { tagHeldOut } from './held-out.ts';
import { commandWithFolders, type Folders } from './options.ts';
import { runPython } from './python.ts';
import { fitRescoring } from './rescoring.ts';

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

  const withOcr = await openPageReader(defaultConfiguration, os.availableParallelism());
  const withoutOcr = await openPageReader({ ...defaultConfiguration, ocr: 'never' }, 1);
  const documents = await allDocuments(data, { withOcr, withoutOcr }, path.join(work, 'pages'));
  console.log(`Reading ${documents.length} documents.`);
  try {
    for (const document of documents) await writeExample(document, path.join(run, 'examples'));
  } finally {
    await Promise.all([withOcr.close(), withoutOcr.close()]);
  }

  const trainNetwork = (name: string): Promise<void> =>
    runPython(python, 'train.py', run, name, '--epochs', epochs, '--seed', seed);
  await runPython(python, 'word_vectors.py', run);
  await trainNetwork('base');
  const teachers = await new PQueue({ concurrency: os.availableParallelism() }).addAll(
    Array.from({ length: folds }, (_, fold) => async (): Promise<Network> => {
      const [name, folder] = [`teacher-${fold}`, path.join(run, `teacher-${fold}`)];
      await trainNetwork(name);
      await runPython(python, 'export.py', run, folder, name);
      return openNetwork(
        readModelFiles(folder, JSON.parse(await fs.readFile(path.join(folder, 'checksums.json'), 'utf8'))),
      );
    }),
  );
  const [plain] = await Promise.all([tagHeldOut(documents, teachers), trainNetwork('student')]);

  const { forests, heldOut } = await fitRescoring(plain, python, run);
  const { table, report, misses } = crossValidate(plain, heldOut);
  await runPython(python, 'export.py', run, modelFolder, 'student');
  const install = (file: string, text: string): Promise<void> =>
    fs.writeFile(path.join(packageRoot, 'extractors', file), `${text}\n`);
  await install('sources/tagger/rescore/forests.json', JSON.stringify(forests));
  await install('confidence/calibration.json', JSON.stringify(table, null, 2));
  await fs.writeFile(path.join(run, 'misses.jsonl'), misses.map((miss) => `${JSON.stringify(miss)}\n`).join(''));
  console.log(`\n${report}\n\nThe errors are listed in ${path.join(run, 'misses.jsonl')}.`);
}

await commandWithFolders('npm run train --')
  .option('--python <program>', 'a Python with training/network/requirements.txt installed', 'python3')
  .option('--epochs <count>', 'passes over the documents for each network', '8')
  .option('--seed <number>', 'seed of the weights and of the order of documents', '0')
  .option('--fresh', 'start again, as needed after a change to the rules, the features or the minutes')
  .action(train)
  .parseAsync();
