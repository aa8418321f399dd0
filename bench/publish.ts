// Times `minutebook publish --no-pdf` on synthetic stores: a full run, a rerun, and a rerun after one correction (Linux).
//
//   npm run build && node bench/publish.ts [--meetings 1000 --meetings 10000]
//
// A meeting has 12 items and about 1,500 words. All belong to one organization, which is the worst case for linking.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { childCpuSeconds, childMemory } from './child-processes.ts';
import { inventedMeeting, putRecord } from './invented-archive.ts';

const { values } = parseArgs({ options: { meetings: { type: 'string', multiple: true, default: ['1000', '10000'] } } });

/** Time and memory include Pagefind. */
async function measure(label: string, store: string, out: string): Promise<void> {
  const before = { wall: performance.now(), cpu: childCpuSeconds() };
  const options = ['--store', store, '--out', out, '--base-url', 'https://example.org/', '--unreviewed', '--no-pdf'];
  const cli = path.join(packageRoot, 'bin', 'minutebook.mjs');
  const child = spawn(process.execPath, [cli, 'publish', ...options, '--json', '--quiet'], { stdio: 'pipe' });
  let peak = 0;
  const sampling = setInterval(() => {
    peak = Math.max(peak, ...childMemory());
  }, 50);
  const [report, errors, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
  clearInterval(sampling);
  if (code !== 0) throw new Error(`publish exited with ${code}: ${errors}`);
  const { published, files } = JSON.parse(report);
  const [wall, cpu] = [(performance.now() - before.wall) / 1000, childCpuSeconds() - before.cpu];
  console.log(
    `${published} meetings, ${label}: ${wall.toFixed(1)} s, ${cpu.toFixed(1)} CPU s, ${Math.round(peak / 1e6)} MB, ${files.written} files written`,
  );
}

for (const count of values.meetings.map(Number)) {
  using folder = fs.mkdtempDisposableSync(path.join(os.tmpdir(), 'minutebook-bench-'));
  const [store, out] = [path.join(folder.path, 'store'), path.join(folder.path, 'site')];
  await openFolderStore(store, { create: true });
  for (let seed = 0; seed < count; seed++)
    putRecord(store, inventedMeeting(seed), buildWith(defaultConfiguration).version);
  await measure('full run', store, out);
  await measure('no change', store, out);
  const record = inventedMeeting(0);
  const items = record.items.map((item) => ({ ...item, title: `${item.title}, corrected` }));
  putRecord(store, { ...record, items }, buildWith(defaultConfiguration).version);
  await measure('one correction', store, out);
}
