// `npm run accuracy`: scores a tagger, and the rules alone, on the user's gold and on the validation and regression sets.
// Without those sets it takes the held-out invented minutes.
// It prints only totals, so that nobody tunes on the errors of a validation set.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { Sample } from '../evaluation/calibration/fit.ts';
import { calibrationReport } from '../evaluation/calibration/report.ts';
import { compareRecord } from '../evaluation/comparison.ts';
import { withoutConsentEntries } from '../evaluation/consent-entries.ts';
import { openPageReader, type PageReader } from '../evaluation/read-pages.ts';
import { sum, type Tallies } from '../evaluation/tally.ts';
import { defaultConfiguration } from '../pipeline/config/configuration.ts';
import { packageRoot } from '../pipeline/config/installation.ts';
import { extractDraft } from '../pipeline/workers/extract-pages.ts';
import type { ReadDocument } from '../schemas/pages.ts';
import { volumeAccuracy } from './boundaries/accuracy.ts';
import { recordOf } from './cross-validation.ts';
import { typesettings } from './data/corpus.ts';
import { inventedPages } from './data/invented.ts';
import { goldFromMarkup } from './data/markup-gold.ts';
import { listOwnGold, type OwnGold, ownPages, usable } from './data/own-gold.ts';
import { type Labelled, realMinutes, regressionSets, validationSets } from './data/test-sets.ts';
import { detailTable } from './detail-accuracy.ts';
import { loadModel } from './model-folder.ts';
import { commandWithSources, runCommand, type Sources } from './options.ts';
import { scoreTable } from './score-table.ts';

interface Options extends Sources {
  readonly model?: string;
}

function* heldOutMinutes(): Iterable<Labelled> {
  const folder = path.join(packageRoot, 'fixtures', 'held-out');
  for (const file of fs.globSync('*.txt', { cwd: folder }).sort()) {
    const [name, markup] = [path.basename(file, '.txt'), fs.readFileSync(path.join(folder, file), 'utf8')];
    const gold = goldFromMarkup(markup, name.slice(0, 2));
    for (let variant = 0; variant < typesettings; variant++)
      yield { set: 'invented, held-out', gold, pages: inventedPages(markup, name, variant).document };
  }
}

async function* labelledMinutes({ data, gold, work }: Sources, reader: PageReader): AsyncIterable<Labelled> {
  const pagesOf = (each: OwnGold): Promise<ReadDocument> => ownPages(each, reader, path.join(work, 'pages'));
  for (const each of await usable(await listOwnGold(gold), pagesOf))
    yield { set: `own: ${each.directory}`, gold: each.gold, pages: await pagesOf(each) };
  yield* data === false
    ? heldOutMinutes()
    : realMinutes({ ...validationSets, ...regressionSets }, { data, work }, reader);
}

async function report(options: Options, reader: PageReader): Promise<string> {
  const { data, work, model } = options;
  const { network, table } = model === undefined ? {} : await loadModel(model);
  const samples: Sample[] = [];
  const tagged: (Sample & { labels: string })[] = [];
  for await (const { set, gold, pages, labels = '' } of labelledMinutes(options, reader)) {
    const whole = recordOf(await extractDraft(pages, network), table);
    // The gold of these sets was labelled without consent entries.
    const record = set in validationSets || set in regressionSets ? withoutConsentEntries(whole, gold) : whole;
    const sample = { set, gold, record, labels, organisation: '', weight: 0 };
    tagged.push(sample);
    samples.push(sample);
    if (!(set in regressionSets))
      samples.push({ ...sample, set: `${set}, rules alone`, record: recordOf(await extractDraft(pages, null)) });
  }
  const scores = Array.from(
    Map.groupBy(samples, ({ set }) => set),
    ([set, own]): [string, Tallies] => [
      `${set} (${own.length})`,
      sum(own.map(({ gold, record }) => compareRecord(gold, record).tallies)),
    ],
  );
  const detailed = tagged.filter(({ labels }) => fs.existsSync(labels));
  // Volumes go through the whole product, which loads only the installed model.
  const volumes = data !== false && model === undefined && (await volumeAccuracy({ data, work }, reader));
  const details = detailed.length > 0 && detailTable(detailed);
  return [scoreTable(new Map(scores)), volumes, details, calibrationReport(tagged)].filter(Boolean).join('\n\n');
}

await runCommand(
  commandWithSources('npm run accuracy --')
    .option('--model <folder>', 'score the model that `npm run train -- --out` wrote, instead of the installed one')
    .action(async (options: Options) => {
      const reader = await openPageReader(defaultConfiguration, os.availableParallelism());
      console.log(await report(options, reader).finally(reader.close));
    }),
);
