// Times the archive page and its routes over 1,000 and 100,000 synthetic documents: node bench/review/list.ts [SIZE...]
// The records are generated on demand, so the server reads a finished catalogue and runs no indexer.
import { mkdtempDisposable } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import type { Page } from 'playwright-core';
import type { App } from '../../apps/server/app.ts';
import type { LiveCatalogue } from '../../apps/server/catalogue/live-catalogue.ts';
import { buildServer } from '../../apps/server/server.ts';
import { readSnapshot } from '../../catalogue/live/snapshot.ts';
import { updateCatalogue } from '../../catalogue/update.ts';
import type { MinutesRecord } from '../../schemas/record.ts';
import { launchBrowser, openTab } from '../../tests/apps/review/browser.ts';
import { granted, testContext } from '../../tests/apps/server/context.ts';
import { inventedRecord, item } from '../../tests/catalogue/invented.ts';
import { inventedArchive, itemsPerMeeting } from '../invented-archive.ts';

const sizes = process.argv.length > 2 ? process.argv.slice(2).map(Number) : [1_000, 100_000];
const runs = 9;
const bodies = 200;
const { key, known } = await granted('read');
let revision = 0;

/** One meeting with one item, between 1990 and 2025. */
function meeting(seed: number): MinutesRecord {
  const date = new Date(Date.UTC(1990, 0, 1 + ((seed * 7_919) % 13_001))).toISOString().slice(0, 10);
  const letter = (index: number): string => String.fromCharCode(65 + index);
  const body = seed % bodies;
  return inventedRecord({
    name: `meeting ${seed}`,
    organization: `${letter(body % 20).repeat(4)}by Kommune`,
    body: `${letter(Math.floor(body / 20)).repeat(4)}udvalget`,
    date,
    items: [item(1, 'Budget')],
  });
}

async function serverOver(size: number, file: string): Promise<App> {
  await updateCatalogue({ store: inventedArchive(size * itemsPerMeeting, meeting), file });
  const base = testContext(known);
  const catalogue: LiveCatalogue = {
    ...base.catalogue,
    status: async () => ({ revision: null, progress: null, error: null }),
    async read(isPublic, use) {
      const found = await readSnapshot(file, isPublic, (db) => use(db, String(revision)));
      if (found === null) throw new Error('The catalogue is missing.');
      return found.result;
    },
  };
  return buildServer({ context: { ...base, catalogue }, board: null, logLevel: 'silent' });
}

interface Subject {
  readonly app: App;
  readonly page: Page;
}

/** Milliseconds of CPU time. */
async function timeRoute({ app }: Subject, url: string): Promise<number> {
  revision += 1;
  const before = process.threadCpuUsage();
  const response = await app.inject({ url, headers: { authorization: `Bearer ${key}` } });
  if (response.statusCode !== 200) throw new Error(response.body);
  const { user, system } = process.threadCpuUsage(before);
  return (user + system) / 1_000;
}

/** Milliseconds from navigation until the chart and the rows are shown. */
async function timePage({ page }: Subject, isChanged: boolean): Promise<number> {
  if (isChanged) revision += 1;
  await page.goto('/', { waitUntil: 'commit' });
  return Number(
    await (await page.waitForFunction(() => document.querySelector('[data-row]') && performance.now())).jsonValue(),
  );
}

const measures: Record<string, (subject: Subject) => Promise<number>> = {
  'archive page': (subject) => timePage(subject, false),
  'archive page after a change': (subject) => timePage(subject, true),
  'list, first page (CPU)': (subject) => timeRoute(subject, '/v1/documents'),
  'list, a late page (CPU)': (subject) => timeRoute(subject, `/v1/documents?cursor=1995-01-01_${'0'.repeat(64)}`),
  'list, filter without matches (CPU)': (subject) => timeRoute(subject, '/v1/documents?q=nothing'),
  'chart counts after a change (CPU)': (subject) => timeRoute(subject, '/v1/overview'),
};

await using resources = new AsyncDisposableStack();
const folder = resources.use(await mkdtempDisposable(path.join(os.tmpdir(), 'minutebook-bench-')));
const browser = resources.use(await launchBrowser());
const subjects: Subject[] = [];
for (const size of sizes) {
  const app = resources.use(await serverOver(size, path.join(folder.path, `${size}.sqlite`)));
  const { page } = resources.use(
    await openTab(browser, `${await app.listen({ host: '127.0.0.1', port: 0 })}/#key=${key}`),
  );
  subjects.push({ app, page });
}
console.log(`Median of ${runs} alternating runs, in milliseconds, for ${sizes.join(' and ')} documents`);
for (const [name, measure] of Object.entries(measures)) {
  const times = subjects.map((): number[] => []);
  for (let run = 0; run < runs; run += 1)
    for (const [index, subject] of subjects.entries()) times[index]?.push(await measure(subject));
  const medians = times.map((values) => values.sort((one, other) => one - other)[Math.floor(runs / 2)] ?? 0);
  console.log(name.padEnd(40), ...medians.map((value) => value.toFixed(1).padStart(8)));
}
