// `npm run accuracy`: scores the installed tagger, and the rules alone, on the validation and regression sets.
// It prints only totals, so that nobody tunes on the errors of the validation set.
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
import type { MinutesRecord } from '../schemas/record.ts';
import { recordOf } from './cross-validation.ts';
import { cachedPages } from './data/page-cache.ts';
import { commandWithFolders, type Folders } from './options.ts';
import { markdownTable, scoreTable } from './score-table.ts';

const sets = { validation: ['validation', 'series'], development: ['corpus/dev'], municipal: ['municipal'] };

/** Details that the scores do not show. */
const details: Readonly<Record<string, (record: MinutesRecord) => readonly unknown[]>> = {
  titles: ({ attendance }) => attendance.map(({ title }) => title),
  parties: ({ attendance }) => attendance.map(({ party }) => party),
  motions: ({ items }) => items.flatMap(({ votes }) => votes.map(({ motion }) => motion)),
  movers: ({ items }) => items.flatMap(({ votes }) => votes.map(({ mover }) => mover)),
  references: (record) =>
    [record, ...record.items].flatMap(({ attachments }) => attachments.map(({ reference }) => reference)),
};

async function samplesOf({ data, work }: Folders, reader: PageReader): Promise<Sample[]> {
  const samples: Sample[] = [];
  for (const [set, folders] of Object.entries(sets))
    for (const source of folders)
      for (const { gold, pdf, folder, name } of await readGold(path.join(data, source))) {
        if (source === 'series' && !isHeldOut(folder)) continue;
        const pages = await cachedPages(reader, pdf, path.join(work, 'pages', source, folder, `${name}.json`));
        const sample = { gold, organisation: folder, weight: 0 };
        samples.push(
          { ...sample, set, record: recordOf(await extractDraft(pages)) },
          { ...sample, set: `${set}, rules alone`, record: recordOf(await extractDraft(pages, null)) },
        );
      }
  return samples;
}

async function report(folders: Folders): Promise<void> {
  const reader = await openPageReader(defaultConfiguration, os.availableParallelism());
  const samples = await samplesOf(folders, reader).finally(reader.close);
  const bySet = [...Map.groupBy(samples, ({ set }) => set)];
  const scores = bySet.map(([set, own]): [string, Tallies] => [
    `${set} (${own.length})`,
    sum(own.map(({ gold, record }) => compareRecord(gold, record).tallies)),
  ]);
  const filled = bySet.map(([set, own]) => [
    set,
    ...Object.values(details).map((valuesOf) => own.flatMap(({ record }) => valuesOf(record)).filter(Boolean).length),
  ]);
  const tables = [
    scoreTable(new Map(scores)),
    markdownTable(['details filled', ...Object.keys(details)], filled),
    calibrationReport(samples.filter(({ set }) => set in sets)),
  ];
  console.log(tables.join('\n\n'));
}

await commandWithFolders('npm run accuracy --').action(report).parseAsync();
