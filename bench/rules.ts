// Scores each role with and without the facts that its rules propose. It prints only totals.
//
//   node bench/rules.ts [--data FOLDER] [--work FOLDER] [--teachers FOLDER]
//
// The installed network reads the validation sets. With the folder of a training run, each teacher also reads its fold.
import path from 'node:path';
import { compareRecord } from '#evaluation/comparison.ts';
import { openPageReader, type PageReader } from '#evaluation/read-pages.ts';
import { f1, type Group, pooled, sum, type Tallies, type Tally } from '#evaluation/tally.ts';
import { meetingFields } from '#extractors/annotations/annotation.ts';
import { annotateFound } from '#extractors/annotators/annotators.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import type { Annotated } from '#extractors/assemble/draft.ts';
import type { MinutesFacts } from '#extractors/assemble/facts.ts';
import { extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import { foundFrom } from '#pipeline/stages/resolve.ts';
import { score } from '#pipeline/stages/tag.ts';
import type { Network } from '#pipeline/stages/tagger/network.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import type { GoldRecord } from '#schemas/learning/gold.ts';
import { folds, realDocuments } from '#training/data/corpus.ts';
import { type Labelled, realMinutes, validationSets } from '#training/data/test-sets.ts';
import { commandWithFolders, type Folders, runCommand } from '#training/options.ts';
import { markdownTable, points, scoreTable } from '#training/score-table.ts';
import { cachedNetwork } from './cached-network.ts';

interface Options extends Folders {
  readonly teachers?: string;
}

interface Result {
  readonly measure: string;
  readonly source: 'validation' | 'cross-validation';
  readonly withRules: Tally;
  readonly withoutRules: Tally;
}

/** Roles that do not depend on each other share a trial, to save time. */
const trials: readonly { readonly roles: readonly string[]; readonly groups: readonly Group[] }[] = [
  {
    roles: [...meetingFields, 'attendee', 'attachment'],
    groups: ['attendance.status', 'attendance.role', 'attachments', 'attachments.reference'],
  },
  { roles: ['heading'], groups: ['items', 'items.number'] },
  { roles: ['decision'], groups: ['decisions', 'decisions.outcome'] },
  { roles: ['vote'], groups: ['votes', 'votes.movers', 'ballots'] },
];

type Unseen = Labelled & Pick<Result, 'source'> & { readonly network: Network };

async function* unseenMinutes(options: Options, reader: PageReader): AsyncIterable<Unseen> {
  const { data, work, teachers } = options;
  const installed = cachedNetwork(work);
  for await (const each of realMinutes(validationSets, options, reader))
    yield { ...each, source: 'validation', network: installed };
  if (teachers === undefined) return;
  const networks = Array.from({ length: folds }, (_, i) => cachedNetwork(work, path.join(teachers, `teacher-${i}`)));
  for (const { gold, fold, kind, load } of await realDocuments(data, reader, path.join(work, 'pages'))) {
    const network = networks[fold ?? -1];
    if (gold && network)
      yield { set: kind, gold, pages: (await load(0)).document, source: 'cross-validation', network };
  }
}

async function factsWithout(roles: readonly string[], all: Annotated, network: Network): Promise<MinutesFacts> {
  const rules = { ...all, annotations: all.annotations.filter(({ role }) => !roles.includes(role)) };
  return assemble(annotateFound(await foundFrom(rules, await score(rules, { network }), { network })));
}

function fieldTally(field: (typeof meetingFields)[number], gold: GoldRecord, facts: MinutesFacts): Tally {
  const only = { ...gold, attendance: undefined, items: undefined, meeting: { [field]: gold.meeting?.[field] } };
  return compareRecord(only, facts).tallies.meeting;
}

function roleTable(results: readonly Result[]): string {
  const sources = [...new Set(results.map(({ source }) => source))];
  const cell = (own: readonly Result[]): string =>
    (['withRules', 'withoutRules'] as const).map((way) => points(f1(pooled(own.map((each) => each[way]))))).join(' / ');
  return markdownTable(
    ['F1 with / without its rules', ...sources, 'together'],
    Array.from(
      Map.groupBy(results, ({ measure }) => measure),
      ([measure, own]) => [
        measure,
        ...sources.map((name) => cell(own.filter(({ source }) => source === name))),
        cell(own),
      ],
    ),
  );
}

async function report(options: Options, reader: PageReader): Promise<string> {
  const results: Result[] = [];
  const totals = new Map<string, Tallies>();
  for await (const { set, gold, pages, source, network } of unseenMinutes(options, reader)) {
    const rules = await extractRuleFacts(pages);
    const whole = await factsWithout([], rules, network);
    const { tallies } = compareRecord(gold, whole);
    const name = `${source}, ${set}`;
    totals.set(name, sum([totals.get(name) ?? sum([]), tallies]));
    for (const { roles, groups } of trials) {
      const facts = await factsWithout(roles, rules, network);
      const without = compareRecord(gold, facts).tallies;
      for (const field of meetingFields.filter((each) => roles.includes(each))) {
        const [withRules, withoutRules] = [fieldTally(field, gold, whole), fieldTally(field, gold, facts)];
        results.push({ measure: field, source, withRules, withoutRules });
      }
      for (const group of groups)
        results.push({ measure: group, source, withRules: tallies[group], withoutRules: without[group] });
    }
  }
  return `${scoreTable(totals)}\n\n${roleTable(results)}`;
}

await runCommand(
  commandWithFolders('node bench/rules.ts')
    .option('--teachers <folder>', 'folder of a training run, such as training/work/seed-0-epochs-10')
    .action(async (options: Options) => {
      const reader = await openPageReader(defaultConfiguration, 1);
      console.log(await report(options, reader).finally(reader.close));
    }),
);
