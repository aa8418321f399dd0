// Scores the three ways to read a folder of minutes: offline, `sample` and `all`. The model's answers come from files.
//   node bench/model-reads.ts requests MINUTES ANSWERS STORES    writes ANSWERS/NAME.txt, to be answered in NAME.json
//   node bench/model-reads.ts score MINUTES ANSWERS STORES [--gold FOLDER]
// STORES gets the stores `offline`, `sample` and `all`. A repeated command resumes, so name a new folder after a change
// to the code. Minutes without an answer are neither sent nor scored. Without --gold, the model's reading is the reference.
import { execFile } from 'node:child_process';
import { hash } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { json } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import { compareRecord } from '#evaluation/comparison.ts';
import { compareAmounts } from '#evaluation/details.ts';
import { readGold } from '#evaluation/gold-set.ts';
import { exitOnBadInput } from '#evaluation/script-errors.ts';
import { f1, overall, overallGroups, pooled, sum } from '#evaluation/tally.ts';
import { goldOf } from '#pipeline/jobs/review/corrections/gold.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { currentRecords, readRecord } from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { undecidedDisputes } from '#schemas/dispute.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { markdownTable, points } from '#training/score-table.ts';
import { answerFor, savedAnswers } from './saved-answers.ts';

const options = { gold: { type: 'string' }, jobs: { type: 'string', default: '1' } } as const;
exitOnBadInput();
const { positionals, values } = parseArgs({ allowPositionals: true, options });
const [step, minutes = '', answers = '', stores = ''] = positionals;
if (!stores || (step !== 'requests' && step !== 'score'))
  throw new MinutebookError(
    'bad_args',
    'Give `requests` or `score`, and the folders of the minutes, the answers and the stores.',
  );

type Way = 'offline' | 'sample' | 'all';
type Records = ReadonlyMap<string, MinutesRecord>;
interface Body {
  readonly messages: readonly { readonly content: string }[];
  readonly response_format?: { readonly json_schema: { readonly schema: object } };
}

/** Returns the command's JSON report. Failed documents set an exit code, but are part of the result. */
function minutebook(way: Way, ...args: string[]): Promise<string> {
  const main = path.join(import.meta.dirname, '../apps/cli/main.ts');
  const all = [main, ...args, '--store', path.join(stores, way), '--jobs', values.jobs, '--json'];
  return new Promise((resolve, reject) =>
    execFile(process.execPath, all, { maxBuffer: 2 ** 28 }, (error, stdout, stderr) =>
      error && (error.signal || stdout === '') ? reject(new Error(stderr)) : resolve(stdout),
    ),
  );
}

/** Makes a store once, from a copy of another. Returns the report of the command that made it. */
async function made(way: Way, from: Way | null, make: () => Promise<string>): Promise<string> {
  const [folder, report] = [path.join(stores, way), path.join(stores, `${way}.json`)];
  if (from && !fs.existsSync(folder)) fs.cpSync(path.join(stores, from), folder, { recursive: true });
  if (!fs.existsSync(report)) fs.writeFileSync(report, await make());
  return fs.readFileSync(report, 'utf8');
}

async function recordsOf(way: Way): Promise<Records> {
  const store = await openStore(path.join(stores, way), { create: false });
  const loaded = await Array.fromAsync(currentRecords(store), (ref) => readRecord(store, ref));
  return new Map(loaded.flatMap((each) => (each ? [[each.record.id, each.record]] : [])));
}

/** A file with several meetings or parts has NAME.txt, NAME.2.txt and so on. A request that is answered is kept. */
async function writeRequests(records: Records): Promise<void> {
  const batch = path.join(stores, 'requests.jsonl');
  await minutebook('offline', 'assist', '--model', 'saved', '--all', '--requests', batch);
  const lines = fs.readFileSync(batch, 'utf8').trim().split('\n');
  const requests: { custom_id: string; body: Body }[] = lines.map((line) => JSON.parse(line));
  const nameOf = (prefix = ''): string => [...records].find(([id]) => id.startsWith(prefix))?.[1].file.name ?? prefix;
  fs.mkdirSync(answers, { recursive: true });
  for (const [file, own] of Map.groupBy(requests, ({ custom_id }) => nameOf(custom_id.split('-')[0])))
    for (const [i, { body }] of own.entries()) {
      const stem = path.join(answers, i === 0 ? file : `${file}.${i + 1}`);
      if (!fs.existsSync(`${stem}.json`)) fs.writeFileSync(`${stem}.txt`, `${body.messages.at(-1)?.content}\n`);
    }
  const { messages, response_format: format } = requests[0]?.body ?? {};
  const instructions = `${messages?.[0]?.content}\n\n# JSON Schema of the answer\n${JSON.stringify(format?.json_schema.schema)}\n`;
  fs.writeFileSync(path.join(answers, 'INSTRUCTIONS.md'), instructions);
  console.log(`${requests.length} requests for ${records.size} documents are in ${answers}.`);
}

/** `all` continues from `sample`, as their answers are the same. */
async function readWithAnswers(records: Records): Promise<void> {
  const saved = savedAnswers(answers);
  const served = { same: 0, changed: [] as string[], unmatched: [] as string[] };
  await using server = http.createServer(async (request, response) => {
    const text = ((await json(request)) as Body).messages.at(-1)?.content ?? '';
    const found = answerFor(text, saved);
    if (!found) served.unmatched.push(text.slice(0, 200));
    else if (found.request === text.trim()) served.same += 1;
    else served.changed.push(found.name);
    const message = found ? { content: found.answer } : { refusal: 'No answer is saved.' };
    response.setHeader('content-type', 'application/json');
    response.end(JSON.stringify({ choices: [{ finish_reason: 'stop', message }] }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/v1`;
  const ids = [...records.values()].flatMap(({ id, file }) => (saved.some(({ name }) => name === file.name) ? id : []));
  console.log(`${ids.length} of ${records.size} documents have saved answers.`);
  const args = ['assist', '--model', 'saved', '--model-url', url, '--where', `id IN ('${ids.join("','")}')`];
  for (const way of ['sample', 'all'] as const) {
    const report = await made(way, way === 'all' ? 'sample' : 'offline', async () => {
      Object.assign(served, { same: 0, changed: [], unmatched: [] });
      return JSON.stringify({
        ...JSON.parse(await minutebook(way, ...args, '--learn-profiles', '--model-reads', way)),
        served,
      });
    });
    const { documents, stop, droppedPointers, taught, served: requests } = JSON.parse(report);
    console.log(`\n${way}: ${JSON.stringify({ documents, stop, droppedPointers, requests })}`);
    for (const template of taught?.templates ?? []) console.log(`  template ${JSON.stringify(template)}`);
  }
}

function printAnswers(way: Way, records: Records): void {
  const answered = [...records.values()].filter(({ extraction }) => extraction.model);
  const disputes = answered.map((record) => undecidedDisputes(record).length).sort((a, b) => a - b);
  const median = ((disputes[(disputes.length - 1) >> 1] ?? 0) + (disputes[disputes.length >> 1] ?? 0)) / 2;
  console.log(
    `\n${way}: ${answered.length} answers used; disputes a meeting: median ${median} (${disputes.join(' ')})`,
  );
  for (const { file, issues } of records.values())
    for (const { code, message } of issues)
      if (code.startsWith('MODEL_')) console.log(`  ${code} ${file.name}: ${message}`);
}

/** `overall` is the mean of the groups. `all facts` counts each fact once, details too, as the agreement does. */
async function printScores(ways: Readonly<Record<Way, Records>>): Promise<void> {
  const references = values.gold
    ? (await readGold(values.gold)).map(({ gold, pdf }) => ({ id: hash('sha256', fs.readFileSync(pdf)), gold }))
    : [...ways.all].flatMap(([id, record]) => (record.extraction.model ? { id, gold: goldOf(record) } : []));
  const isSent = ({ extraction, issues }: MinutesRecord): boolean =>
    extraction.model !== undefined || issues.some(({ code }) => code.startsWith('MODEL_'));
  const unsent = references.filter(({ id }) => ![ways.sample.get(id) ?? []].flat().some(isSent));
  const groups = [...overallGroups, 'votes.movers', 'ballots'] as const;
  const none = { items: [] };
  for (const [title, scored] of Object.entries({ 'in all': references, 'that `sample` did not send': unsent })) {
    const rows = Object.entries(ways).map(([way, found]) => {
      const tallies = sum(scored.map(({ id, gold }) => compareRecord(gold, found.get(id) ?? null).tallies));
      const amounts = scored.map(({ id }) => compareAmounts(ways.all.get(id) ?? none, found.get(id) ?? none));
      const columns = [...groups.map((group) => tallies[group]), pooled(values.gold ? [] : amounts)];
      const cells = columns.map((tally) => `${points(f1(tally))} (${tally.right + tally.missed})`);
      return [way, points(overall(tallies)), points(f1(pooled(columns))), ...cells];
    });
    const head = ['F1 (facts)', 'overall', 'all facts', ...groups, 'amounts'];
    console.log(`\n${scored.length} meetings ${title}\n${markdownTable(head, rows)}`);
  }
}

fs.mkdirSync(stores, { recursive: true });
await made('offline', null, () => minutebook('offline', 'import', minutes, '--text-files'));
const offline = await recordsOf('offline');
if (step === 'requests') await writeRequests(offline);
else {
  await readWithAnswers(offline);
  const ways = { offline, sample: await recordsOf('sample'), all: await recordsOf('all') };
  for (const way of ['sample', 'all'] as const) printAnswers(way, ways[way]);
  await printScores(ways);
}
