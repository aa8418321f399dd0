// Measures how the CPU time for reading and joining equal sums grows with their number.
//
//   node bench/equal-sums.ts
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { countSums } from '#catalogue/links/amount-writing.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import { claimsOf } from '#extractors/assemble/same/record-claims.ts';
import { lexiconFor } from '#extractors/languages/languages.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import type { Amount, Item, MinutesRecord } from '#schemas/record.ts';
import { decision, item } from '#tests/catalogue/invented.ts';
import { inventedMeeting, putRecord } from './invented-archive.ts';

const meetings = 24;
const sizes = [40, 400];

function grant(number: number, position: number, name: string, purpose: string): Item['decisions'][number] {
  const payee = { name, evidence: decision(number, name).evidence };
  const amount: Amount = { value: 500, currency: 'DKK', verbatim: '500 kr.', kind: 'expenditure', payee };
  const text = `Byrådet bevilgede 500 kr. til ${name} til ${purpose}.`;
  return decision(number, text, { id: `i${number}.d${position}`, outcome: 'adopted', amounts: [amount] });
}

const shapes: Readonly<Record<string, (sums: number) => Item[]>> = {
  'one payee, in one item': (length) => [
    item(1, 'Tilskud', { decisions: Array.from({ length }, (_, at) => grant(1, at + 1, 'Holm ApS', `lejr ${at}`)) }),
  ],
  'many payees, in items of one title': (length) =>
    Array.from({ length }, (_, at) =>
      item(at + 1, 'Tilskud til sommerlejr', { decisions: [grant(at + 1, 1, `Roklub ${at}`, 'lejren')] }),
    ),
};

/** The least of three runs. */
function cpuSeconds(work: () => void): number {
  const runs = Array.from({ length: 3 }, () => {
    const started = process.cpuUsage();
    work();
    const { user, system } = process.cpuUsage(started);
    return (user + system) / 1e6;
  });
  return Math.min(...runs);
}

async function measure(items: Item[]): Promise<number> {
  using folder = fs.mkdtempDisposableSync(path.join(os.tmpdir(), 'minutebook-bench-'));
  const store = await openFolderStore(folder.path, { create: true });
  // Every third meeting is one of the council.
  const records = Array.from({ length: meetings }, (_, at): MinutesRecord => ({ ...inventedMeeting(3 * at), items }));
  for (const record of records) putRecord(store.place, record);
  const { file } = await updateCatalogue({ store, file: path.join(folder.path, 'catalogue.sqlite') });
  using db = new DatabaseSync(file);
  const scopes = db.prepare('SELECT DISTINCT scope FROM meetings').all();
  if (db.prepare('SELECT 1 FROM amounts WHERE counted').get() === undefined) throw new Error('No sum was counted.');
  return cpuSeconds(() => {
    for (const record of records) claimsOf(record, lexiconFor(record.language));
    for (const { scope } of scopes) countSums(db, scope === null ? null : String(scope)).write();
  });
}

console.log(
  `| CPU seconds for ${meetings} meetings | ${sizes.map((size) => `${size} sums each`).join(' | ')} | growth |`,
);
for (const [name, itemsOf] of Object.entries(shapes)) {
  const took = await Array.fromAsync(sizes, (size) => measure(itemsOf(size)));
  const growth = Number(took.at(-1)) / Number(took[0]);
  console.log(`| ${name} | ${took.map((each) => each.toPrecision(2)).join(' | ')} | ${growth.toFixed(1)} |`);
}
