// Compares the time of public requests on an unchanged store of 2,000 meetings with that of another built checkout.
//
//   npm run build && npx node bench/public-requests.ts CHECKOUT
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import pRetry from 'p-retry';
import { newKey } from '../apps/server/access-keys.ts';
import { exitOnBadInput } from '../evaluation/script-errors.ts';
import packageFile from '../package.json' with { type: 'json' };
import { packageRoot } from '../pipeline/config/installation.ts';
import { MinutebookError } from '../pipeline/errors.ts';
import { noteEdit } from '../pipeline/store/edits/recent.ts';
import { openStore } from '../pipeline/store/objects/address.ts';
import { keep } from '../tests/catalogue/invented.ts';
import { freePort } from '../tests/servers/program.ts';
import { inventedMeeting, inventedQuestions } from './invented-archive.ts';

const meetings = 2_000;
exitOnBadInput();
const [, , other] = process.argv;
if (other === undefined) throw new MinutebookError('bad_args', 'Name the checkout to compare with.');
using folder = fs.mkdtempDisposableSync(path.join(os.tmpdir(), 'minutebook-bench-'));
const store = await openStore(folder.path, { create: true });
const records = Array.from({ length: meetings }, (_, seed) => inventedMeeting(seed)).map((record) => ({
  ...record,
  extraction: { ...record.extraction, pipelineVersion: packageFile.version },
}));
for (const record of records) await keep(store, record);
await noteEdit(store, records[0]?.id ?? '');
const { key, line } = newKey(['public'], '');

const sides = await Array.fromAsync([other, packageRoot], async (root, index) => {
  const place = ['--store', folder.path, '--catalogue', path.join(folder.path, `${index}.sqlite`), '--quiet'];
  const argsOf = (...args: string[]): string[] => [path.join(root, 'bin', 'minutebook.mjs'), ...args, ...place];
  const search = (): unknown => execFileSync(process.execPath, argsOf('search', 'udvalg', '--public'));
  search();
  return { argsOf, search, port: await freePort() };
});
type Side = (typeof sides)[number];

/** The two take turns, so that other work on the machine slows both alike. */
async function compare(name: string, rounds: number, ask: (side: Side, round: number) => unknown): Promise<void> {
  const times: number[][] = [[], []];
  for (let round = 0; round < rounds; round++)
    for (const side of round % 2 ? sides : sides.toReversed()) {
      const start = performance.now();
      await ask(side, round);
      times[sides.indexOf(side)]?.push(performance.now() - start);
    }
  const [theirs = 0, ours = 0] = times.map((list) => list.sort((a, b) => a - b)[rounds >> 1]);
  console.log(
    `${name}: median ${ours.toFixed(1)} ms against ${theirs.toFixed(1)} ms, ratio ${(ours / theirs).toFixed(2)}`,
  );
}

async function get({ port }: Side, route: string): Promise<void> {
  const response = await fetch(`http://127.0.0.1:${port}/v1/${route}`, { headers: { authorization: `Bearer ${key}` } });
  const text = await response.text();
  if (!response.ok) throw new Error(text);
}

await compare('search --public', 5, ({ search }) => search());
const env = { ...process.env, MINUTEBOOK_API_KEYS: line };
const servers = sides.map(({ argsOf, port }) =>
  spawn(process.execPath, argsOf('serve', '--port', String(port)), { env, stdio: 'ignore' }),
);
try {
  for (const side of sides) await pRetry(() => get(side, 'overview'), { factor: 1, retries: 60 });
  const questions = inventedQuestions(40).map(encodeURIComponent);
  await compare('record route', 400, (side, round) => get(side, `documents/${records[round]?.id}/record`));
  await compare('search route', 40, (side, round) => get(side, `search?q=${questions[round]}`));
} finally {
  await Promise.all(servers.map((server) => server.kill() && once(server, 'exit')));
}
