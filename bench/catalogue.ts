// Measures the CPU time of building, updating and reading the catalogues of two invented archives, and how much it grows.
//
//   node bench/catalogue.ts [--meetings 300 --meetings 3000] [--towns 20]
//
// A meeting has 12 items. The towns share the meetings equally, and the edits are made in the first.
// A first, small archive warms up the process, whose start-up would otherwise hide the growth.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { DatabaseSync } from 'node:sqlite';
import { parseArgs } from 'node:util';
import { documentsQuery, listDocumentPage } from '#catalogue/browse/documents.ts';
import { listOpenMatters, openMattersQuery } from '#catalogue/browse/open-matters.ts';
import { countOpenQuestions } from '#catalogue/browse/open-questions.ts';
import { overviewOf } from '#catalogue/browse/overview.ts';
import { listPeople, peopleQuery } from '#catalogue/browse/people.ts';
import { listSpending } from '#catalogue/browse/spending.ts';
import { latestBusinessOf, latestQuery, summaryOf } from '#catalogue/browse/summary.ts';
import { openForReading } from '#catalogue/database.ts';
import { appendEdit } from '#catalogue/links/edits/repository.ts';
import { editFor } from '#catalogue/links/edits/requests.ts';
import { search } from '#catalogue/search/search.ts';
import { type UpdateOptions, updateCatalogue } from '#catalogue/update.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { inventedMeeting, inventedQuestions, putRecord } from './invented-archive.ts';

const { values } = parseArgs({
  options: {
    meetings: { type: 'string', multiple: true, default: ['300', '3000'] },
    towns: { type: 'string', default: '1' },
  },
});
const towns = Number(values.towns);

const warmUpMeetings = 150;
/** Each operation but the build is run so often, and the median counts. */
const runs = 3;

type Catalogue = Pick<UpdateOptions, 'store' | 'file'>;
type Operation = (catalogue: Catalogue, run: number, meetings: number) => unknown;

function reading<Result>({ file }: Catalogue, use: (db: DatabaseSync) => Result): Result {
  using db = openForReading(file);
  return use(db);
}

/** Updates the catalogue as a server does, which knows the document that has changed. */
function saved(catalogue: Catalogue, record: MinutesRecord): Promise<unknown> {
  putRecord(catalogue.store.place, record);
  return updateCatalogue({ ...catalogue, only: [record.id] });
}

/** Corrects a meeting of the council, which is the largest body. */
const correcting =
  (first: number, change: (record: MinutesRecord) => Partial<MinutesRecord>): Operation =>
  (catalogue, run) => {
    const record = inventedMeeting(3 * (first + run));
    return saved(catalogue, { ...record, ...change(record) });
  };

/** Merges the first two of the ids that a query gives. */
const merging =
  (subject: 'body' | 'person', ids: string): Operation =>
  async (catalogue) => {
    const edit = reading(catalogue, (db) => {
      const targets = Array.from(db.prepare(`${ids} LIMIT 2`).all(), ({ id }) => String(id));
      return editFor(db, { subject, action: 'merge', targets });
    });
    await appendEdit(catalogue.store, edit);
    await updateCatalogue({ ...catalogue, only: [] });
  };

const bodiesBySize = 'SELECT body_id AS id FROM meetings WHERE body_id NOT NULL GROUP BY 1 ORDER BY count(*) DESC, 1';

const operations: Readonly<Record<string, Operation>> = {
  'finding that nothing has changed': (catalogue) => updateCatalogue(catalogue),
  'the start page': (catalogue) =>
    reading(catalogue, (db) => [
      overviewOf(db, false),
      listDocumentPage(db, documentsQuery.parse({ only: 'meetings', extracts: 'nested' })),
      latestBusinessOf(db, latestQuery.parse({})),
      countOpenQuestions(db, new Set()),
    ]),
  "a meeting's summary": (catalogue, run) => reading(catalogue, (db) => summaryOf(db, { id: inventedMeeting(run).id })),
  People: (catalogue) => reading(catalogue, (db) => listPeople(db, peopleQuery.parse({}))),
  Spending: (catalogue) => reading(catalogue, listSpending),
  'Pending matters': (catalogue) => reading(catalogue, (db) => listOpenMatters(db, openMattersQuery.parse({}))),
  '100 searches': (catalogue) =>
    reading(catalogue, (db) => inventedQuestions(100).map((question) => search(db, question, {}, 10))),
  'one new meeting': (catalogue, run, meetings) => saved(catalogue, inventedMeeting(meetings + 3 * run)),
  'a corrected attendee': correcting(0, ({ attendance }) => ({
    attendance: attendance.map((each, at) => (at === 0 ? { ...each, name: `Ane ${each.name}` } : each)),
  })),
  'a corrected title': correcting(runs, ({ items }) => ({
    items: items.map((each, at) => (at === 5 ? { ...each, title: `Ny ${each.title}` } : each)),
  })),
  'a merge of two people': merging(
    'person',
    `SELECT id FROM people WHERE body_id = (${bodiesBySize}) ORDER BY member DESC, id`,
  ),
  'a merge of two bodies': merging('body', bodiesBySize),
};

/** Of this process alone, because other work on the machine would count on a clock. */
async function cpuSeconds(work: () => unknown): Promise<number> {
  const started = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(started);
  return (user + system) / 1e6;
}

interface Measured {
  readonly seconds: ReadonlyMap<string, number>;
  readonly megabytes: number;
}

async function measure(total: number, towns: number): Promise<Measured> {
  const meetings = Math.round(total / towns);
  using folder = fs.mkdtempDisposableSync(path.join(os.tmpdir(), 'minutebook-bench-'));
  const store = await openFolderStore(folder.path, { create: true });
  for (let town = 0; town < towns; town++)
    for (let seed = 0; seed < meetings; seed++) putRecord(store.place, inventedMeeting(seed, town));
  const catalogue = { store, file: path.join(folder.path, 'catalogue.sqlite') };
  const seconds = new Map([['building the catalogue', await cpuSeconds(() => updateCatalogue(catalogue))]]);
  for (const [name, operation] of Object.entries(operations)) {
    const took = await Array.fromAsync({ length: runs }, (_, run) =>
      cpuSeconds(() => operation(catalogue, run, meetings)),
    );
    seconds.set(name, took.sort((one, other) => one - other)[runs >> 1] ?? Number.NaN);
  }
  return { seconds, megabytes: fs.statSync(catalogue.file).size / 1e6 };
}

const sizes = values.meetings.map(Number);
const { seconds: names } = await measure(warmUpMeetings, 1);
const results = await Array.fromAsync(sizes, (size) => measure(size, towns));
const printRow = (...cells: string[]): void => console.log(`| ${cells.join(' | ')} |`);
printRow('CPU seconds', ...sizes.map((size) => `${size.toLocaleString('en')} meetings`), 'growth');
for (const name of names.keys()) {
  const took = results.map(({ seconds }) => seconds.get(name) ?? Number.NaN);
  printRow(name, ...took.map((each) => each.toPrecision(2)), (Number(took.at(-1)) / Number(took[0])).toFixed(1));
}
console.log(`The files have ${results.map(({ megabytes }) => megabytes.toFixed(0)).join(' and ')} MB.`);
console.log(`Memory peaked at ${(process.resourceUsage().maxRSS / 1024).toFixed(0)} MB.`);
