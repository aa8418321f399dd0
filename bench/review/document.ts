// Times opening and correcting a 10-page meeting, alone and in a volume: node bench/review/document.ts [MEETINGS] [RUNS]
// It runs the built package, so run `npm run build` first.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempDisposable } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout } from 'node:timers/promises';
import type { Browser, Page } from 'playwright-core';
import { packageRoot } from '../../pipeline/config/installation.ts';
import { documentState, listedMeetings } from '../../pipeline/records/repository.ts';
import { openFolderStore } from '../../pipeline/store/folder.ts';
import { launchBrowser, openTab } from '../../tests/apps/review/browser.ts';
import { upload } from '../../tests/apps/review/document/driver.ts';
import { clubMinutes, textPdf } from '../../tests/apps/review/document/pdfs.ts';

const [meetings = 100, runs = 3] = process.argv.slice(2).map(Number);
const pagesPerMeeting = 10;
/** Between opening a document and its first correction. */
const readingMilliseconds = 5_000;
const things = ['pier', 'crane', 'slipway', 'beacon', 'ferry', 'shed', 'buoy', 'gate', 'pontoon', 'winch', 'kiosk'];

/** One item and about 300 words on each page. */
function meetingPages(meeting: number): string[][] {
  const thing = (index: number): string => things[(meeting + index) % things.length] ?? '';
  return Array.from({ length: pagesPerMeeting }, (_, page) => [
    ...(page === 0 ? clubMinutes(1920 + meeting).slice(0, 5) : Array(5).fill('')),
    `!${page + 1}. Repair of the ${thing(page)}`,
    ...Array.from(
      { length: 18 },
      (_, line) =>
        `The ${thing(page + line)} is in a worse state than the ${thing(page * line)}, and the work will take time.`,
    ),
    '',
    `The board resolved to approve the repair of the ${thing(page)}.`,
  ]);
}

interface Server {
  readonly address: string;
  readonly key: string;
  close(): Promise<unknown>;
}

async function startReview(store: string): Promise<Server> {
  const command = [
    path.join(packageRoot, 'bin', 'minutebook.mjs'),
    'review',
    '--no-open',
    '--port',
    '0',
    '--store',
    store,
  ];
  const child = spawn(process.execPath, command, { stdio: ['ignore', 'pipe', 'inherit'] });
  for await (const line of createInterface(child.stdout)) {
    const [, address, key] = /(http:\S{1,40})\/#key=(\S{1,200})/.exec(line) ?? [];
    if (address && key) return { address, key, close: async () => child.kill() && once(child, 'exit') };
  }
  throw new Error('The server did not start.');
}

/** Resolves to the id of the middle meeting. */
async function importVolume(folder: string, count: number): Promise<string> {
  const pdf = await textPdf(Array.from({ length: count }, (_, meeting) => meetingPages(meeting)).flat());
  const server = await startReview(folder);
  const id = await upload(server, pdf).finally(() => server.close());
  const store = await openFolderStore(folder, { create: false });
  const found = await listedMeetings(store, await documentState(store, id));
  if (found.length !== count) throw new Error(`Found ${found.length} of ${count} meetings.`);
  return found[count >> 1]?.id ?? id;
}

/** Milliseconds from navigation until the first frame with a matching element. */
async function timeOf(page: Page, selector: string): Promise<number> {
  const time = await page.waitForFunction((wanted) => document.querySelector(wanted) && performance.now(), selector);
  return Number(await time.jsonValue());
}

async function timeOpening(page: Page, id: string): Promise<[number, number]> {
  await page.goto(`/documents/${id}?item=i5`, { waitUntil: 'commit' });
  const drawn = '.pdf-page:has(canvas):has(.highlight rect)';
  return Promise.all([timeOf(page, drawn), timeOf(page, `${drawn} .words text`)]);
}

/** Closes the selected item, or opens it again. */
async function timeCorrection(page: Page): Promise<number> {
  const isClosed = (await page.locator('.withheld[aria-selected=true]').count()) > 0;
  const start = await page.evaluate(() => performance.now());
  await page.keyboard.press(isClosed ? 'o' : 'c');
  return (await timeOf(page, `.fact[aria-selected=true]${isClosed ? ':not(.withheld)' : '.withheld'}`)) - start;
}

function median(values: readonly number[]): number {
  return Math.round(values.toSorted((a, b) => a - b)[values.length >> 1] ?? Number.NaN);
}

/** On a new server and browser profile. */
async function measure(browser: Browser, store: string, id: string): Promise<Record<string, number>> {
  const server = await startReview(store);
  try {
    await using tab = await openTab(browser, `${server.address}/documents/none#key=${server.key}`);
    const [shown, selectable] = await timeOpening(tab.page, id);
    await setTimeout(readingMilliseconds);
    const [first = 0, ...later] = await Array.fromAsync({ length: 4 }, () => timeCorrection(tab.page));
    const [, again] = await timeOpening(tab.page, id);
    return {
      'page, highlight and facts shown': shown,
      'text selectable': selectable,
      'text selectable, second opening': again,
      'first correction shown': first,
      'later correction shown': median(later),
    };
  } finally {
    await server.close();
  }
}

await using folder = await mkdtempDisposable(path.join(os.tmpdir(), 'minutebook-'));
const files = await Array.fromAsync([1, meetings], async (count) => ({
  label: `${count * pagesPerMeeting} pages, ms`,
  id: await importVolume(folder.path, count),
  times: [] as Record<string, number>[],
}));
await using browser = await launchBrowser();
for (let run = 0; run < runs; run++)
  for (const { id, times } of files) times.push(await measure(browser, folder.path, id));
console.table(
  Object.keys(files[0]?.times[0] ?? {}).map((step) => ({
    step,
    ...Object.fromEntries(files.map(({ label, times }) => [label, median(times.map((time) => time[step] ?? 0))])),
  })),
);
console.log(`Load average: ${os.loadavg()[0]}`);
