// Compares `minutebook push` with posting the exported files, each into a fresh server. Needs Linux, `npm run build` and .ci/servers.
//
//   node bench/push.ts [--items 200000] [--to opensearch] [--to meilisearch] [--push-only]
//
// Both are timed until the items are searchable. Writing the change journal, which `export` needs too, is timed apart.
import { execFile } from 'node:child_process';
import { hash } from 'node:crypto';
import { mkdir, mkdtempDisposable, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { parseArgs, promisify } from 'node:util';
import * as z from 'zod';
import type { Engine } from '../exports/push/engines.ts';
import { packageRoot } from '../pipeline/config/installation.ts';
import { keys } from '../pipeline/store/keys.ts';
import { postExport, searchEnvironment, startEngine } from '../tests/servers/search.ts';
import { childCpuSeconds } from './child-processes.ts';
import { itemsPerRecord, recordOf } from './synthetic-records.ts';

const { values } = parseArgs({
  options: {
    items: { type: 'string', default: '200000' },
    'push-only': { type: 'boolean' },
    to: { type: 'string', multiple: true, default: ['opensearch', 'meilisearch'] },
  },
});
await using scratch = await mkdtempDisposable(path.join(os.tmpdir(), 'minutebook-bench-'));
const store = path.join(scratch.path, 'store');

async function fillStore(): Promise<void> {
  for (let number = 0; number * itemsPerRecord < Number(values.items); number++) {
    const id = hash('sha256', `bench ${number}`);
    const file = path.join(store, keys.record(id, '0.0.0-bench'));
    await mkdir(path.dirname(file), { recursive: true });
    // Current records list their closures. Without the field, the public view searches the text for them.
    await writeFile(file, JSON.stringify({ ...recordOf(id, number), closures: [] }, null, 2));
  }
}

/** Returns the command's own resource use. */
async function minutebook(...args: string[]): Promise<string> {
  const report = "data:text/javascript,process.on('exit',()=>console.log(JSON.stringify(process.resourceUsage())))";
  const command = [
    '--import',
    report,
    path.join(packageRoot, 'bin/minutebook.mjs'),
    ...args,
    '--store',
    store,
    '--quiet',
  ];
  const { stdout } = await promisify(execFile)(process.execPath, command, { env: searchEnvironment });
  const { maxRSS, userCPUTime, systemCPUTime }: NodeJS.ResourceUsage = JSON.parse(
    stdout.slice(stdout.lastIndexOf('{')),
  );
  return `(minutebook: ${((userCPUTime + systemCPUTime) / 1e6).toFixed(1)} s CPU, ${(maxRSS / 1024).toFixed(0)} MB)`;
}

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return childCpuSeconds() + (user + system) / 1e6;
}

async function timed(label: string, run: () => Promise<unknown>): Promise<number> {
  const [started, cpu] = [performance.now(), cpuSeconds()];
  const note = (await run()) ?? '';
  const seconds = (performance.now() - started) / 1000;
  console.log(`${label.padEnd(20)}${seconds.toFixed(1)} s, ${(cpuSeconds() - cpu).toFixed(1)} s CPU in all ${note}`);
  return seconds;
}

async function onFreshServer(engine: Engine, label: string, run: (url: string) => Promise<unknown>): Promise<number> {
  const { url, close } = await startEngine[engine]();
  return timed(`${engine} ${label}`, () => run(url)).finally(close);
}

await fillStore();
await timed('change journal', () => minutebook('changes', '--limit', '1'));
for (const engine of z.array(z.enum(['opensearch', 'meilisearch'])).parse(values.to)) {
  const pushed = await onFreshServer(engine, 'push', (url) => minutebook('push', '--to', engine, '--url', url));
  if (values['push-only']) continue;
  const out = path.join(scratch.path, 'export');
  await timed(`${engine} export`, () => minutebook('export', '--to', engine, '--out', out));
  const posted = await onFreshServer(engine, 'post', (url) => postExport(engine, url, out));
  console.log(`push runs at ${(posted / pushed).toFixed(2)} times the rate of posting`);
}
