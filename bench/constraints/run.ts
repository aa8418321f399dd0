import fs from 'node:fs';
import path from 'node:path';
import { isHeldOut } from '#evaluation/held-out.ts';
import { openPageReader } from '#evaluation/read-pages.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { findBoundaries } from '#extractors/meetings/boundaries.ts';
import { sliceDocument } from '#extractors/meetings/slice.ts';
import { planMeetings } from '#pipeline/stages/edits/plan.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type GoldRecord, goldRecord } from '#schemas/learning/gold.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import { cachedPages } from '#training/data/page-cache.ts';
import { commandWithFolders, type Folders, runCommand } from '#training/options.ts';
import { cachedNetwork } from '../cached-network.ts';
import { changesFacts, type Effect, effectsOn, extractorOf, together } from './effects.ts';
import { installSwitches } from './switches.ts';

interface Options extends Folders {
  readonly only?: string;
  readonly names?: string;
  readonly effects?: string;
  readonly untilChanged?: boolean;
  readonly ocr: boolean;
}

const patterns = [
  'training/{real,known,councils,historical}/**/*.pdf',
  '{corpus/dev,corpus/unlabelled,series}/**/*.pdf',
  '{collections,cities,councils}/*/files/*',
];

function filesIn({ data, only = '' }: Options): string[] {
  return fs
    .globSync(patterns, { cwd: data })
    .map((file) => file.replaceAll(path.sep, '/'))
    .filter((file) => new RegExp(only, 'u').test(file) && !isHeldOut(path.basename(path.dirname(file))))
    .sort();
}

function goldOf(file: string): GoldRecord | undefined {
  const beside = file.replace(/\.\w+$/u, '.gold.json');
  return fs.existsSync(beside) ? goldRecord.parse(JSON.parse(fs.readFileSync(beside, 'utf8'))) : undefined;
}

/** A file with a gold record is one meeting. */
function meetingsIn(document: ReadDocument, hasGold: boolean): Layout[] {
  const layout = layOut(document);
  const meetings = planMeetings('', hasGold ? [] : findBoundaries(layout), []);
  return meetings.map(({ range }) => (range ? layOut(sliceDocument(document, range)) : layout));
}

interface Measured extends Effect {
  readonly organisation: string;
}

/** An archive or a series is one organisation. Elsewhere, each file is taken to be another. */
function organisationOf(file: string): string {
  return /^(?:collections|cities|councils|series)\/[^/]{1,100}/u.exec(file)?.[0] ?? file;
}

function summaryOf(effects: readonly Measured[]): Record<string, number> {
  const count = (test: (effect: Effect) => boolean): number => effects.filter(test).length;
  return {
    'acts on': effects.length,
    'changes facts in': count(changesFacts),
    organisations: new Set(effects.filter(changesFacts).map(({ organisation }) => organisation)).size,
    'of those without gold': count((each) => changesFacts(each) && each.gain === null),
    better: count(({ gain }) => (gain ?? 0) > 0),
    worse: count(({ gain }) => (gain ?? 0) < 0),
    'errors prevented': effects.reduce((sum, { gain }) => sum + (gain ?? 0), 0),
  };
}

async function measure(given: readonly string[], options: Options): Promise<void> {
  const { data, work, names = '' } = options;
  const files = given.length > 0 ? given.map((file) => path.resolve(file)) : filesIn(options);
  const [switches, network] = [installSwitches(new RegExp(names, 'u')), cachedNetwork(work)];
  const reader = await openPageReader({ ...defaultConfiguration, ...(!options.ocr && { ocr: 'never' }) }, 1);
  const cache = path.join(work, options.ocr ? 'pages' : 'pages-without-ocr');
  const effects: Measured[] = [];
  let read = 0;
  if (options.effects) fs.writeFileSync(options.effects, '');
  try {
    for (const file of files) {
      const [source, cached] = [path.resolve(data, file), path.join(cache, `${file.replace(':', '')}.json`)];
      const document = await cachedPages(reader, source, cached).catch((error: unknown) => skip(file, error));
      if (!document) continue;
      read++;
      const gold = goldOf(source);
      for (const layout of meetingsIn(document, gold !== undefined)) {
        const own = await effectsOn(await extractorOf(layout, network), gold, switches);
        effects.push(...own.map((each) => ({ ...each, organisation: organisationOf(file) })));
        if (options.untilChanged)
          for (const each of own.filter(changesFacts)) switches.measured.delete(each.constraint);
        if (options.effects) fs.appendFileSync(options.effects, `${JSON.stringify({ file, effects: own })}\n`);
      }
    }
  } finally {
    await reader.close();
  }
  const byName = Map.groupBy(effects, ({ constraint }) => constraint);
  const rows = [...switches.names, together].map((name) => [name, summaryOf(byName.get(name) ?? [])]);
  console.log(`${switches.names.length} constraints on ${read} files`);
  console.table(Object.fromEntries(rows));
}

function skip(file: string, error: unknown): void {
  if (!(error instanceof MinutebookError)) throw error;
  console.error(`Skipped ${file}: ${error.message}`);
}

await runCommand(
  commandWithFolders('bench/constraints/run.ts')
    .argument('[files...]', "minutes to read in place of the project's real minutes")
    .option('--only <pattern>', 'read only the files whose path matches this regular expression')
    .option('--names <pattern>', 'measure only the constraints whose name matches this regular expression')
    .option('--until-changed', 'stop measuring a constraint once it has changed a fact')
    .option('--no-ocr', 'read only text layers')
    .option('--effects <file>', 'write the facts that each constraint changes as JSON lines, with text of the minutes')
    .action(measure),
);
