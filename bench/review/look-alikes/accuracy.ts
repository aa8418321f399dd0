// A simulated reviewer corrects three meetings of each archive, and accepts the ticked look-alikes without reading them.
// The meetings are those at a quarter, half and three quarters of the dates in key.json, without those of business.json.
//
//   npm run build && node bench/review/look-alikes/accuracy.ts [DATA] [--stores FOLDER] [--only ARCHIVE]
//
// With --stores, it copies the imported archives from that folder instead of importing them.
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { openForReading, type ReadCatalogue } from '#catalogue/database.ts';
import { findOffer } from '#catalogue/look-alikes/offers.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import { dataFolder, requireData } from '#evaluation/data-folder.ts';
import { exitOnBadInput } from '#evaluation/script-errors.ts';
import { overlaps } from '#extractors/text/span.ts';
import { correctLookAlikes } from '#operations/tasks/look-alikes/batches.ts';
import { type Archive, saveCorrection } from '#pipeline/jobs/review/corrections/save.ts';
import { findCorrections, readCorrections } from '#pipeline/jobs/review/corrections/state.ts';
import { openRebuilder } from '#pipeline/jobs/workers/rebuild.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { readText } from '#pipeline/store/records/repository.ts';
import type { LookAlike } from '#schemas/edits/look-alikes.ts';
import { digestOf, labels, locate, neededEdits } from './labels.ts';

const author = 'simulated reviewer';
/** Opening the list, and correcting what is ticked. */
const actionsPerList = 2;
/** Ends the work on a meeting that its corrections do not bring to its labels. */
const maxEdits = 40;

exitOnBadInput();
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { stores: { type: 'string' }, only: { type: 'string' } },
});
const data = requireData(positionals[0] ?? dataFolder());
const run = (command: string, ...args: string[]): string => execFileSync(command, args, { encoding: 'utf8' }).trim();

for (const name of values.only ? [values.only] : Object.keys(labels)) {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-bench-'));
  await measure(name, folder).finally(() => fs.rmSync(folder, { recursive: true }));
}

async function measure(name: string, folder: string): Promise<void> {
  const collection = requireData(data, 'collections', name);
  if (values.stores) fs.cpSync(path.join(values.stores, name), folder, { recursive: true });
  else
    run(
      process.execPath,
      'bin/minutebook.mjs',
      'import',
      path.join(collection, 'files'),
      '--store',
      folder,
      '--jobs',
      '1',
      '--quiet',
    );
  const score = (): string => run('python3', requireData(data, 'eval', 'check-business.py'), collection, folder);
  console.log(`${name}\n  before: ${score()}`);
  const store = await openStore(folder, { create: false });
  const rebuilder = openRebuilder({ store, address: folder });
  const { ticked, corrections, lists, saved } = await review({ store, rebuilder }, name).finally(rebuilder.close);
  const verdicts = await Array.fromAsync(ticked, (each) => verdictOf(store, name, each));
  const count = (verdict?: boolean): number => verdicts.filter((each) => each === verdict).length;
  const roles = Array.from(
    Map.groupBy(ticked, ({ role }) => role),
    ([role, { length }]) => `${role} ${length}`,
  );
  console.log(`  after:  ${score()}`);
  console.log(`  actions: ${corrections + actionsPerList * lists} (${corrections} corrections and ${lists} lists)`);
  console.log(`  ticked: ${ticked.length} (${roles.join(', ')}), of which ${saved} saved`);
  console.log(`  right ${count(true)}, wrong ${count(false)}, not judged ${count()}`);
}

async function review(
  archive: Archive,
  name: string,
): Promise<{ ticked: LookAlike[]; corrections: number; lists: number; saved: number }> {
  const { store } = archive;
  const file = path.join(store.place, 'catalogue.sqlite');
  const read: ReadCatalogue = async (use) => {
    using db = openForReading(file);
    return use(db);
  };
  const work = { ticked: [] as LookAlike[], corrections: 0, lists: 0, saved: 0 };
  for (const [prefix, wanted] of Object.entries(labels[name]?.meetings ?? {})) {
    const { id } = await findCorrections(store, prefix);
    const text = await textOf(store, id);
    for (let made = 0; ; made++) {
      const [edit] = neededEdits((await findCorrections(store, id)).record, text, wanted);
      if (!edit) break;
      if (made === maxEdits) throw new Error(`${prefix} still needs ${JSON.stringify(edit)}.`);
      const { undoable, record } = await saveCorrection(archive, id, { author, edits: [edit] });
      work.corrections += 1;
      // The reviewer gives a new fact its values before looking for others.
      if (edit.op === 'add' && neededEdits(record, text, wanted).next().value?.op === 'set') continue;
      await updateCatalogue({ store, file });
      const offer = await findOffer(store, read, { document: id, number: undoable ?? 0 });
      const lookAlikes = offer.lookAlikes.filter(({ sure }) => sure);
      const batch = { id: randomBytes(4).toString('hex'), source: offer.source };
      work.saved += (await correctLookAlikes(archive, { batch, author, lookAlikes })).places;
      work.lists += Math.sign(lookAlikes.length);
      work.ticked.push(...lookAlikes);
    }
  }
  return work;
}

async function textOf(store: Store, id: string): Promise<string> {
  const { state, document } = await readCorrections(store, id);
  return Buffer.from(await readText(store, state.record, document.record?.version ?? '')).toString();
}

/** Prints a place that has no judgement, with the entry that labels.json needs for it. */
async function verdictOf(store: Store, name: string, place: LookAlike): Promise<boolean | undefined> {
  const { document, start, end, op, role } = place;
  const text = await textOf(store, document);
  const change = [op, role, ...Object.values(place.values)].join(' ');
  const found = labels[name]?.judgements.find(
    ([prefix, ...label]) => document.startsWith(prefix) && label[3] === change && overlaps(locate(text, label), place),
  );
  if (found) return found[5];
  const entry = [document.slice(0, 12), start, end - start, digestOf(text.slice(start, end)), change];
  const context = `${text.slice(Math.max(0, start - 110), start)}[[${text.slice(start, end)}]]${text.slice(end, end + 130)}`;
  console.log(`  to judge: ${JSON.stringify(entry)} ${JSON.stringify(context)}`);
  return undefined;
}
