// Scores the three ways to read labelled minutes (offline, `sample`, `all`) by replaying a model's batch results.
// It prints only totals. STORE holds the minutes, imported offline, and is not changed.
// Without --gold, the records of `all` are the reference.
//   npx node bench/model-reads.ts STORE MODEL RESULTS.jsonl [--gold FOLDER] [--keep NEW_STORE]
import { hash } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { compareRecord } from '../evaluation/comparison.ts';
import { readGold } from '../evaluation/gold-set.ts';
import { sum } from '../evaluation/tally.ts';
import { goldOf } from '../pipeline/corrections/gold.ts';
import { openRebuilder } from '../pipeline/inputs/rebuild.ts';
import { currentRecord, type Send } from '../pipeline/model/assist.ts';
import { noUsage } from '../pipeline/model/budget.ts';
import { completionReply } from '../pipeline/model/reply.ts';
import { planOf } from '../pipeline/model/settings.ts';
import { currentRecords } from '../pipeline/records/repository.ts';
import { openStore } from '../pipeline/store/address.ts';
import type { MinutesRecord } from '../schemas/record.ts';
import { readWithModel } from '../teaching/reading/run.ts';
import { scoreTable } from '../training/score-table.ts';

const options = { gold: { type: 'string' }, keep: { type: 'string' } } as const;
const { positionals, values } = parseArgs({ allowPositionals: true, options });
const [imported, model, results] = positionals;
if (!imported || !model || !results) throw new Error("Give a store, the model's name and its batch results.");

const lines = fs.readFileSync(results, 'utf8').trim().split('\n');
const bodies = new Map(
  lines.map((line) => JSON.parse(line)).map((one) => [one.custom_id.split('-')[1], one.response.body]),
);
const send: Send = async (request) => (bodies.has(request.hash) ? completionReply(bodies.get(request.hash)) : null);

using folder = fs.mkdtempDisposableSync(path.join(os.tmpdir(), 'minutebook-bench-'));
const address = values.keep ?? folder.path;
fs.cpSync(imported, address, { recursive: true });
const store = await openStore(address, { create: false });
const rebuilder = openRebuilder({ store, address });
const records = async (): Promise<Map<string, MinutesRecord>> =>
  new Map(
    await Array.fromAsync(currentRecords(store), async ({ id }) => [id, await currentRecord(store, id)] as const),
  );

const ways = new Map([['offline', await records()]]);
const settings = planOf({ model, dryRun: true }).request;
// `all` continues after `sample`, so the usage adds up.
const run = { store, rebuilder, settings, send, usage: noUsage(), jobs: 1, signal: new AbortController().signal };
for (const modelReads of ['sample', 'all'] as const) {
  const { documents, usage, disputes, taught } = await readWithModel(null, {
    ...run,
    mode: 'endpoint',
    choice: { modelReads },
  });
  console.log(modelReads, JSON.stringify({ documents, usage, disputes, profiles: taught?.profiles.length }));
  ways.set(modelReads, await records());
}
await rebuilder.close();

const references = values.gold
  ? (await readGold(values.gold)).map(({ gold, pdf }) => ({ id: hash('sha256', fs.readFileSync(pdf)), gold }))
  : Array.from(await records(), ([id, record]) => ({ id, gold: goldOf(record) }));
const unsent = references.filter(({ id }) => !ways.get('sample')?.get(id)?.extraction.model);
for (const [title, scored] of Object.entries({ minutes: references, 'that `sample` leaves to the tagger': unsent })) {
  const rows = Array.from(
    ways,
    ([way, found]) =>
      [way, sum(scored.map(({ id, gold }) => compareRecord(gold, found.get(id) ?? null).tallies))] as const,
  );
  if (scored.length > 0) console.log(`\n${scored.length} ${title}\n${scoreTable(new Map(rows))}`);
}
