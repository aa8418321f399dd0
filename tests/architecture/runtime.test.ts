// What a user meets on another Node.js, or before the first build.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { testFolder } from '../catalogue/archive.ts';

it('starts a worker on a later Node.js with no V8 option but its memory limit', () => {
  const script = `
    import childProcess from 'node:child_process';
    import { syncBuiltinESMExports } from 'node:module';
    Object.defineProperty(process.versions, 'node', { value: '99.0.0' });
    childProcess.fork = (_program, _args, { execArgv }) => process.exit(console.log(...execArgv));
    syncBuiltinESMExports();
    const { startWorker } = await import('./pipeline/jobs/workers/worker-process.ts');
    startWorker({ program: 'worker', limits: { heapMegabytes: 512 } });`;
  const { stdout } = spawnSync(process.execPath, ['--input-type=module', '-e', script], { cwd: packageRoot });
  expect(String(stdout).trim()).toBe('--max-old-space-size=512');
});

it('says how to build the command if dist/ is missing', () => {
  const program = path.join(testFolder(), 'bin', 'minutebook.mjs');
  fs.cpSync(path.join(packageRoot, 'bin'), path.dirname(program), { recursive: true });
  const { status, stderr } = spawnSync(process.execPath, [program]);
  expect([status, String(stderr)]).toEqual([1, expect.stringContaining('Run `npm run build`')]);
});

it('says how to get libatomic if the Node.js of the ZIP file lacks it', () => {
  const folder = testFolder();
  const script = fs.readFileSync(path.join(packageRoot, 'scripts', 'portable-start.sh'), 'utf8');
  fs.writeFileSync(path.join(folder, 'minutebook'), script.replace('@MODE@', 'command'));
  fs.mkdirSync(path.join(folder, 'program'));
  const loader = 'echo "error while loading shared libraries: libatomic.so.1" >&2; exit 127';
  fs.writeFileSync(path.join(folder, 'program', 'node'), `#!/bin/sh\n${loader}\n`, { mode: 0o755 });
  const { status, stderr } = spawnSync('sh', [path.join(folder, 'minutebook'), 'status']);
  expect([status, String(stderr)]).toEqual([1, expect.stringContaining('apt install libatomic1')]);
});
