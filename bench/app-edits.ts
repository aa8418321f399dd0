// Times three edits of a real archive through the server's HTTP API, until all its processes are at rest (Linux).
//
//   npm run build && node bench/app-edits.ts --store STORE
//
// STORE is copied, and needs the records and the catalogue of this version. The edits are made in its largest body, whose
// last meetings are taken out and uploaded again.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { openForReading } from '#catalogue/database.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { childCpuSeconds } from './child-processes.ts';

const { values } = parseArgs({ options: { store: { type: 'string' } } });
if (!values.store) throw new Error('Give --store STORE.');
/** The first run of each edit loads its code. */
const runs = 4;

using work = fs.mkdtempDisposableSync(path.join(os.tmpdir(), 'minutebook-bench-'));
const store = path.join(work.path, 'store');
fs.cpSync(values.store, store, { recursive: true });

function lastMeetings(): { id: string; path: string }[] {
  using db = openForReading(path.join(store, 'catalogue.sqlite'));
  return rowsOf(
    db,
    `SELECT id, coalesce(path, name) AS path FROM meetings m JOIN documents d USING (id)
      WHERE body_id = (SELECT body_id FROM meetings WHERE body_id NOT NULL GROUP BY 1 ORDER BY count(*) DESC)
        AND preferred AND (SELECT count(*) FROM documents WHERE file_id = m.id) = 1
        AND EXISTS (SELECT 1 FROM attendance WHERE meeting = m.id) AND EXISTS (SELECT 1 FROM items WHERE meeting = m.id)
      ORDER BY date DESC, id LIMIT ${3 * runs}`,
  );
}

const meetings = lastMeetings();
const files = meetings
  .splice(0, runs)
  .map((meeting) => ({ ...meeting, bytes: fs.readFileSync(path.join(store, keys.original(meeting.id))) }));
for (const entry of fs.readdirSync(store, { recursive: true, encoding: 'utf8' }))
  if (files.some(({ id }) => entry.includes(id))) fs.rmSync(path.join(store, entry), { recursive: true, force: true });

const serve = [path.join(packageRoot, 'bin', 'minutebook.mjs'), 'serve', '--store', store];
const created = JSON.parse(
  execFileSync(process.execPath, [...serve, '--new-key', 'review,write', '--json'], { encoding: 'utf8' }),
);
const server = spawn(process.execPath, [...serve, '--port', '0', '--ocr', 'never'], {
  env: { ...process.env, MINUTEBOOK_API_KEYS: created.line },
});
const { promise: address, resolve, reject } = Promise.withResolvers<string>();
server.once('exit', () => reject(new Error('The server did not start.')));
createInterface(server.stderr).on('line', (line) => {
  const [, url] = /listening at (http:[^"]{1,40})/.exec(line) ?? [];
  if (url) resolve(url);
});

async function call<Result>(route: string, body?: object): Promise<Result> {
  const isJson = body !== undefined && !(body instanceof FormData);
  const response = await fetch(`${await address}/v1/${route}`, {
    headers: { authorization: `Bearer ${created.key}`, ...(isJson && { 'content-type': 'application/json' }) },
    ...(body && { method: 'POST', body: body instanceof FormData ? body : JSON.stringify(body) }),
  });
  if (response.status === 503) return setTimeout(1_000).then(() => call(route, body));
  if (!response.ok) throw new Error(`${route}: ${await response.text()}`);
  return (await response.json()) as Result;
}

/** Searches as a reader would, and waits until a second passes with next to no work. */
async function settle(): Promise<void> {
  for (let before = -1; childCpuSeconds() - before > 0.1; await setTimeout(1_000)) before = childCpuSeconds();
  await call('search?q=budget&limit=1');
}

async function time(label: string, prepare: (run: number) => Promise<() => Promise<unknown>>): Promise<void> {
  const took = await Array.fromAsync({ length: runs }, async (_, run) => {
    const edit = await prepare(run);
    await settle();
    const before = childCpuSeconds();
    await edit();
    await settle();
    return (childCpuSeconds() - before).toFixed(2);
  });
  console.log(`${label}: ${took.join(', ')} CPU s`);
}

const correcting = (editOf: (record: MinutesRecord) => object) => async () => {
  const route = `documents/${meetings.pop()?.id}/corrections`;
  const { revision, record } = await call<{ revision: string; record: MinutesRecord }>(route);
  return () => call(route, { revision, edits: [{ op: 'set', ...editOf(record) }] });
};

try {
  await call('search?q=budget&limit=1');
  await time(
    'a corrected title',
    correcting(({ items }) => ({ fact: '/items/0', values: { title: `New ${items[0]?.title}` } })),
  );
  await time(
    'a corrected attendee',
    correcting(({ attendance }) => ({ fact: '/attendance/0', values: { name: `Ann ${attendance[0]?.name}` } })),
  );
  await time('one new meeting, with its reading', async (run) => async () => {
    const form = new FormData();
    for (const file of files.slice(run, run + 1)) form.append('files', new Blob([file.bytes]), file.path);
    await call('documents?alreadyPublic=true', form);
  });
} finally {
  server.kill();
  if (server.exitCode === null) await once(server, 'exit');
}
