// Scores the decisions of each kind of minutes with one measure, offline and with a language model's answers from batch files.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { countedCells, registerFigures, trained, unseenFile } from '#bench/benchmark/figures.ts';
import type { Build } from '#bench/compare/builds.ts';
import { archivesIn, copyOf, importArchive, runMinutebook, updateCatalogue } from '#bench/compare/readings.ts';
import type { FileKey } from '#evaluation/archives/key.ts';
import { requireData } from '#evaluation/data-folder.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { markdownTable } from '../score-table.ts';
import { businessCells, type ImportOptions, scoreStore, type Verdicts } from './archives.ts';
import { goldKeys } from './gold-key.ts';
import { keyedFiles, readKeys } from './keys.ts';
import type { Figures } from './pages.ts';

interface Options extends ImportOptions {
  /** The folder of the batch files. Without it, the model's column stays as it is. */
  readonly answers?: string | undefined;
}

interface Kind {
  readonly label: string;
  readonly set: string;
  /** The set has gold records instead of keys, and is scored as one archive. */
  readonly hasGold?: boolean;
  /** Whether its errors were studied while the code was written. */
  readonly isStudied: boolean;
}

const kinds: readonly Kind[] = [
  { label: 'a council with an agenda system', set: 'validation-cities', isStudied: false },
  { label: 'an association or village council, in free prose', set: 'collections', isStudied: true },
  { label: 'old minutes, transcribed', set: 'validation-historical', hasGold: true, isStudied: false },
  { label: 'a typewritten scan', set: 'scans', isStudied: true },
];

interface Keyed {
  readonly name: string;
  readonly keys: readonly FileKey[];
  readonly files: readonly string[];
  /** Changes with the files. */
  readonly stamp: string;
}

async function archivesOf({ set, hasGold }: Kind, { data }: Options): Promise<Keyed[]> {
  const root = requireData(data, set);
  const archives = (await archivesIn(root)).filter(({ name }) => name !== '.' && !trained.includes(name));
  if (hasGold) return [{ name: set, ...goldKeys(root), stamp: archives.map(({ key }) => key).join() }];
  return archives.map(({ name, key }) => {
    const folder = path.join(root, name);
    return { name, keys: readKeys(folder), files: keyedFiles(folder), stamp: key };
  });
}

/** Applies the answers to a copy of the store. Returns null if requests are left unanswered. */
function assisted(store: string, name: string, answers: string, build: Build): string | null {
  const copy = copyOf(store, 'assisted');
  const [requests, responses] = [
    path.resolve(answers, `${name}.requests.jsonl`),
    path.resolve(answers, `${name}.jsonl`),
  ];
  const assist = (...args: string[]): string =>
    runMinutebook(build, ['assist', '--model-reads', 'all', '--learn-profiles', '--store', copy, ...args]);
  assist('--model', 'large', '--requests', requests);
  if (!fs.existsSync(responses)) return null;
  assist('--responses', responses);
  // A new request file holds only the unanswered requests.
  assist('--model', 'large', '--requests', requests);
  updateCatalogue(copy, build);
  return fs.statSync(requests).size === 0 ? copy : null;
}

export async function expectationFigures(options: Options, build: Build): Promise<Figures> {
  const { answers } = options;
  if (answers !== undefined) fs.mkdirSync(answers, { recursive: true });
  const [rows, unanswered]: [(string | number)[][], string[]] = [[], []];
  for (const kind of kinds) {
    const [offline, withModel]: [Verdicts[], Verdicts[]] = [[], []];
    const archives = await archivesOf(kind, options);
    for (const { name, keys, files, stamp } of archives) {
      const key = hash('sha256', `keyed ${stamp}`).slice(0, 12);
      const store = await importArchive({ name, paths: files, key }, options, build);
      offline.push(scoreStore(store, keys));
      if (answers === undefined) continue;
      const copy = assisted(store, name, answers, build);
      if (copy) withModel.push(scoreStore(copy, keys));
      else unanswered.push(`${name}.requests.jsonl`);
    }
    if (kind.set === 'validation-cities') writeUnseen(offline, unanswered.length > 0 ? [] : withModel);
    const count = archives.flatMap(({ files }) => files).length;
    const modelCell = answers === undefined ? documentedModelCell(kind.label, build.root) : cellOf(withModel);
    rows.push([kind.label, count, cellOf(offline), modelCell, kind.isStudied ? 'yes' : 'no']);
  }
  if (unanswered.length > 0)
    throw new MinutebookError(
      'bad_args',
      `${answers} has unanswered requests in ${unanswered.join(', ')}. Add the results for NAME.requests.jsonl to NAME.jsonl, and repeat the command.`,
    );
  const head = ['kind of minutes', 'files', 'offline', 'with a large model', 'we studied these files'];
  const { version } = JSON.parse(fs.readFileSync(path.join(build.root, 'package.json'), 'utf8'));
  const note =
    answers === undefined
      ? `The offline column was measured with minutebook ${version}, and the model's column with an earlier version.`
      : `Measured with minutebook ${version}.`;
  return { ...registerFigures(), expectations: `${markdownTable(head, rows)}\n\n${note}` };
}

/** Without a model's answers, its scores stay as they are. */
function writeUnseen(offline: readonly Verdicts[], withModel: readonly Verdicts[]): void {
  const scores = {
    ...JSON.parse(fs.readFileSync(unseenFile, 'utf8')),
    offline: countedCells(offline.flat()),
    ...(withModel.length > 0 && { model: countedCells(withModel.flat()) }),
  };
  fs.writeFileSync(unseenFile, `${JSON.stringify(scores, null, 2)}\n`);
}

export function documentedModelCell(label: string, root: string): string {
  const lines = fs.readFileSync(path.join(root, 'docs', 'accuracy.md'), 'utf8').split('\n');
  const [, , , , cell] = lines.find((line) => line.startsWith(`| ${label} |`))?.split('|') ?? [];
  return cell?.trim() ?? '–';
}

function cellOf(scored: readonly Verdicts[]): string {
  const [score, wrong] = businessCells(scored);
  return `**${score}** (${wrong} false)`;
}
