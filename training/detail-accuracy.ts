// `npm run accuracy:details`: scores the details of decisions on held-out minutes. It prints only totals.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { compareDetails, detailLabels } from '../evaluation/details.ts';
import { openPageReader } from '../evaluation/read-pages.ts';
import { precision, recall, type Tally } from '../evaluation/tally.ts';
import { defaultConfiguration } from '../pipeline/config/configuration.ts';
import { extractDraft } from '../pipeline/run/extract-pages.ts';
import { cachedPages } from './data/page-cache.ts';
import { commandWithFolders, type Folders } from './options.ts';
import { markdownTable, points } from './score-table.ts';

async function report({
  data,
  work,
  labels = path.join(data, 'training', 'details'),
}: Folders & { labels?: string }): Promise<void> {
  const files = fs.globSync('*.json', { cwd: labels }).sort();
  if (files.length === 0) command.error(`${labels} has no labels. Use --labels to name their folder.`);
  const reader = await openPageReader(defaultConfiguration, os.availableParallelism());
  const totals = new Map<string, Tally>();
  try {
    for (const file of files) {
      const gold = detailLabels.parse(JSON.parse(fs.readFileSync(path.join(labels, file), 'utf8')));
      const cache = path.join(work, 'pages', gold.pdf.replace(/pdf$/u, 'json'));
      const { items } = await extractDraft(await cachedPages(reader, path.join(data, gold.pdf), cache));
      for (const [fact, own] of Object.entries(
        compareDetails(
          gold,
          items.flatMap(({ decisions }) => decisions),
        ),
      )) {
        const { right = 0, wrong = 0, missed = 0 } = totals.get(fact) ?? {};
        totals.set(fact, { right: right + own.right, wrong: wrong + own.wrong, missed: missed + own.missed });
      }
    }
  } finally {
    await reader.close();
  }
  const rows = Array.from(totals, ([fact, each]) => [
    fact,
    each.right + each.missed,
    each.right + each.wrong,
    points(precision(each)),
    points(recall(each)),
  ]);
  console.log(markdownTable([`${files.length} minutes`, 'labelled', 'extracted', 'precision', 'recall'], rows));
}

const command = commandWithFolders('npm run accuracy:details --').option(
  '--labels <folder>',
  'folder of the labels (default: training/details in --data)',
);
await command.action(report).parseAsync();
