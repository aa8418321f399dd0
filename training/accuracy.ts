// `npm run accuracy`: scores the installed tagger, and the rules alone, on the validation and regression sets.
// It prints only totals, so that nobody tunes on the errors of a validation set.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { Sample } from '../evaluation/calibration/fit.ts';
import { calibrationReport } from '../evaluation/calibration/report.ts';
import { compareRecord } from '../evaluation/comparison.ts';
import { readGold } from '../evaluation/gold-set.ts';
import { isHeldOut } from '../evaluation/held-out.ts';
import { openPageReader, type PageReader } from '../evaluation/read-pages.ts';
import { sum, type Tallies } from '../evaluation/tally.ts';
import { defaultConfiguration } from '../pipeline/config/configuration.ts';
import { extractDraft } from '../pipeline/run/extract-pages.ts';
import { volumeAccuracy } from './boundaries/accuracy.ts';
import { recordOf } from './cross-validation.ts';
import { cachedPages } from './data/page-cache.ts';
import { detailTable } from './detail-accuracy.ts';
import { commandWithFolders, type Folders } from './options.ts';
import { scoreTable } from './score-table.ts';

const validationSets = {
  general: ['validation', 'series'],
  councils: ['validation-councils'],
  historical: ['validation-historical'],
};
const sets = { ...validationSets, development: ['corpus/dev'], municipal: ['municipal'] };

async function samplesOf({ data, work }: Folders, reader: PageReader): Promise<(Sample & { pdf: string })[]> {
  const samples: (Sample & { pdf: string })[] = [];
  for (const [set, folders] of Object.entries(sets))
    for (const source of folders)
      for (const { gold, pdf, folder, name } of await readGold(path.join(data, source))) {
        if (source === 'series' && !isHeldOut(folder)) continue;
        const pages = await cachedPages(reader, pdf, path.join(work, 'pages', source, folder, `${name}.json`));
        const sample = { gold, pdf, organisation: folder, weight: 0 };
        samples.push({ ...sample, set, record: recordOf(await extractDraft(pages)) });
        if (set in validationSets)
          samples.push({ ...sample, set: `${set}, rules alone`, record: recordOf(await extractDraft(pages, null)) });
      }
  return samples;
}

async function report(folders: Folders): Promise<void> {
  const reader = await openPageReader(defaultConfiguration, os.availableParallelism());
  const read = async () => [await samplesOf(folders, reader), await volumeAccuracy(folders, reader)] as const;
  const [samples, volumes] = await read().finally(reader.close);
  const scores = Array.from(
    Map.groupBy(samples, ({ set }) => set),
    ([set, own]): [string, Tallies] => [
      `${set} (${own.length})`,
      sum(own.map(({ gold, record }) => compareRecord(gold, record).tallies)),
    ],
  );
  const tagged = samples.filter(({ set }) => set in sets);
  const detailed = tagged
    .map((each) => ({ ...each, labels: each.pdf.replace(/pdf$/u, 'details.json') }))
    .filter(({ labels }) => fs.existsSync(labels));
  console.log([scoreTable(new Map(scores)), volumes, detailTable(detailed), calibrationReport(tagged)].join('\n\n'));
}

await commandWithFolders('npm run accuracy --').action(report).parseAsync();
