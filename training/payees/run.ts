// `npm run train:payees`: fits the ranker of payees.
import fs from 'node:fs';
import path from 'node:path';
import { openPageReader } from '#evaluation/read-pages.ts';
import { minProbability } from '#extractors/assemble/details/payees/ranker.ts';
import { extractDraft } from '#pipeline/jobs/workers/extract-pages.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { filesByChecksum } from '../data/checksums.ts';
import { trainingArchives } from '../data/corpus.ts';
import { cachedPages } from '../data/page-cache.ts';
import { commandWithFolders, type Folders, runCommand } from '../options.ts';
import { type Example, examplesIn, labelledFiles } from './examples.ts';
import { fitRanker } from './fit.ts';
import { heldOutWeights, scoreOf } from './held-out.ts';

const weightsFile = path.join(packageRoot, 'extractors', 'assemble', 'details', 'payees', 'weights.json');
const sources = ['training', 'corpus', 'series', ...trainingArchives.map((name) => path.join('collections', name))];
/** The L2 penalty. The report shows the settings beside it and beside `minProbability`. */
const ridge = 1;

async function train({ data, work }: Folders): Promise<void> {
  const examples = await examplesOf(data, path.join(work, 'pages', 'payees'));
  fs.writeFileSync(weightsFile, `${JSON.stringify(fitRanker(examples, ridge), null, 2)}\n`);
  console.log(`${examples.length} sums. With organisations left out:`);
  for (const penalty of [ridge, ridge / 3, ridge * 3]) {
    const fitted = heldOutWeights(examples, penalty);
    for (const min of [minProbability, minProbability - 0.1, minProbability + 0.1])
      console.log(`penalty ${penalty.toFixed(1)}, probability ${min.toFixed(1)}: ${scoreOf(fitted, min)}`);
  }
}

async function examplesOf(data: string, cache: string): Promise<Example[]> {
  const files = filesByChecksum(sources.map((source) => path.join(data, source)));
  const reader = await openPageReader({ ocr: 'auto', limits: {} }, 1);
  try {
    const examples: Example[] = [];
    for (const entry of labelledFiles()) {
      const file = files.get(entry.file);
      if (!file)
        throw new MinutebookError('bad_args', `The labelled file ${entry.file} is not in ${data}. Check --data.`);
      const pages = await cachedPages(reader, file, path.join(cache, `${entry.file}.json`));
      examples.push(...examplesIn(await extractDraft(pages), entry));
    }
    return examples;
  } finally {
    await reader.close();
  }
}

await runCommand(commandWithFolders('npm run train:payees --').description('Fits the ranker of payees.').action(train));
