import fs from 'node:fs';
import path from 'node:path';
import { isHeldOut } from '../../evaluation/held-out.ts';
import { openPageReader, type PageReader } from '../../evaluation/read-pages.ts';
import { defaultConfiguration } from '../../pipeline/config/configuration.ts';
import { listSources } from '../../pipeline/intake/files/listing.ts';
import { openSource } from '../../pipeline/intake/files/open.ts';
import { readLimits } from '../../pipeline/limits.ts';
import { extractWithCandidates } from '../../pipeline/workers/extract-pages.ts';
import { type GoldRecord, goldRecord } from '../../schemas/learning/gold.ts';
import { cachedPages } from '../../training/data/page-cache.ts';
import { commandWithFolders, type Folders, runCommand } from '../../training/options.ts';
import { cachedNetwork } from '../cached-network.ts';
import { type Effect, effectsOn } from './effects.ts';
import { installSwitches } from './switches.ts';

interface Options extends Folders {
  readonly only?: string;
  readonly names?: string;
  readonly effects?: string;
}

const patterns = [
  'training/{real,known,councils,historical}/**/*.pdf',
  '{corpus/dev,series}/**/*.pdf',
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

/** Also reads web pages and Word files, which it first converts to PDF as an import does. */
function convertingReader(reader: PageReader): PageReader {
  return {
    close: reader.close,
    async read(file) {
      const [source] = (await listSources([file], null)).sources;
      if (!source) throw new Error(`${file} is not a document.`);
      const { original, release } = await openSource(source, { maxBytes: readLimits.fileBytes });
      return reader.read(original.path).finally(release);
    },
  };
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
  const changes = ({ added, removed }: Effect): boolean => added.length + removed.length > 0;
  return {
    'acts on': effects.length,
    'changes facts in': count(changes),
    organisations: new Set(effects.filter(changes).map(({ organisation }) => organisation)).size,
    'of those without gold': count((each) => changes(each) && each.gain === null),
    better: count(({ gain }) => (gain ?? 0) > 0),
    worse: count(({ gain }) => (gain ?? 0) < 0),
    'errors prevented': effects.reduce((sum, { gain }) => sum + (gain ?? 0), 0),
  };
}

async function measure(options: Options): Promise<void> {
  const { data, work, names = '' } = options;
  const [files, switches, network] = [filesIn(options), installSwitches(new RegExp(names, 'u')), cachedNetwork(work)];
  const reader = convertingReader(await openPageReader(defaultConfiguration, 1));
  const effects: Measured[] = [];
  if (options.effects) fs.writeFileSync(options.effects, '');
  try {
    for (const file of files) {
      const pages = await cachedPages(reader, path.join(data, file), path.join(work, 'pages', `${file}.json`));
      const { found } = await extractWithCandidates(pages, network);
      const own = effectsOn(found, goldOf(path.join(data, file)), switches);
      effects.push(...own.map((each) => ({ ...each, organisation: organisationOf(file) })));
      if (options.effects) fs.appendFileSync(options.effects, `${JSON.stringify({ file, effects: own })}\n`);
    }
  } finally {
    await reader.close();
  }
  const byName = Map.groupBy(effects, ({ constraint }) => constraint);
  console.log(`${switches.names.length} constraints on ${files.length} files`);
  console.table(Object.fromEntries(switches.names.map((name) => [name, summaryOf(byName.get(name) ?? [])])));
}

await runCommand(
  commandWithFolders('bench/constraints/run.ts')
    .option('--only <pattern>', 'read only the files whose path matches this regular expression')
    .option('--names <pattern>', 'measure only the constraints whose name matches this regular expression')
    .option('--effects <file>', 'write the facts that each constraint changes as JSON lines, with text of the minutes')
    .action(measure),
);
