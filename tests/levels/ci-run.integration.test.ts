// Runs .ci/run in a small checkout, in which npm and the installers only log their calls.
import { execFileSync, spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { end, until } from '../apps/command.ts';
import { scratchFolder } from '../scratch.ts';
import { isGone } from '../servers/cluster.ts';

/** The level `$FAIL` fails, and `$HANG` waits to be stopped. Each level reports 15 files. */
const programs = {
  'bin/npm': `case "$1 $2" in
    'test --') level=fast ;; 'run test:level') level=$4 ;; *) exit 0 ;;
    esac
    echo "$level" >>.cache/calls
    for n in $(seq 15); do echo "$n $level-$n.test.ts"; done >"$MINUTEBOOK_TEST_TIMES"
    [ "$level" = "$HANG" ] && echo $$ >.cache/part && mv .cache/part .cache/pid && exec sleep 600
    [ "$level" != "$FAIL" ]`,
  'bin/npx': 'if [ "$5" = lanes ]; then echo one two; else echo "tool-of-$6"; fi',
  '.ci/servers': 'echo "$@" >>.cache/installed',
  '.ci/python': '',
};

function checkout() {
  const root = fs.mkdtempSync(path.join(scratchFolder(), 'checkout-'));
  const at = (name: string) => path.join(root, name);
  for (const name of ['.ci/run', '.ci/summary.mjs', '.gitignore', 'package.json', 'package-lock.json'])
    fs.cpSync(path.join(packageRoot, name), at(name));
  for (const name of ['bin', '.cache', 'node_modules']) fs.mkdirSync(at(name));
  for (const [name, code] of Object.entries(programs))
    fs.writeFileSync(at(name), `#!/bin/sh\n${code}\n`, { mode: 0o755 });
  const env = { PATH: `${at('bin')}:${process.env.PATH}` };
  for (const line of ['init', 'add .', '-c user.name=Test -c user.email=test@example.org commit -m Start'])
    execFileSync('git', line.split(' '), { cwd: root, env, stdio: 'pipe' });
  const begin = (args: string[], more = {}) => {
    for (const log of ['calls', 'installed']) fs.writeFileSync(at(`.cache/${log}`), '');
    return spawn(at('.ci/run'), args, { env: { ...env, ...more }, stdio: ['ignore', 'pipe', 'pipe'] });
  };
  const logged = (log: string) =>
    fs
      .readFileSync(at(`.cache/${log}`), 'utf8')
      .trim()
      .replaceAll('\n', ' ');
  const run = async (args: string[], more = {}) => ({
    ...(await end(begin(args, more))),
    levels: logged('calls'),
    installed: logged('installed'),
  });
  return { at, begin, logged, run };
}

it('runs `npm test` and the core tests, and lists the 20 slowest files and every step', async () => {
  const result = await checkout().run([], { FAIL: 'fast' });
  expect(result).toMatchObject({ code: 1, levels: 'fast core', installed: 'tool-of-core' });
  const seconds = result.stdout.match(/\d+(?= s {2}\w+-\d+\.test)/g);
  expect([seconds?.length, seconds?.[0], seconds?.at(-1)]).toEqual([20, '15', '6']);
  expect(
    result.stdout
      .match(/^\S+(?= +\d+ s {2}(?:ok|FAILED))/gm)
      ?.sort()
      .join(' '),
  ).toBe('check core core-servers demo install python test');
  expect(result.stdout).toMatch(/\n0 passed, 1 failed, 0 skipped\n$/);
});

it('runs a lane with its own programs only, and refuses an unknown one', async () => {
  const { run } = checkout();
  expect(await run(['two'])).toMatchObject({ code: 0, levels: 'two', installed: 'tool-of-two' });
  expect(await run(['one', 'tow'])).toMatchObject({ code: 2, levels: '', stderr: expect.stringContaining('one two') });
});

it('continues a release run after an interruption or failure, and starts again after a change', async () => {
  const { at, begin, logged, run } = checkout();
  const interrupted = begin(['release'], { HANG: 'one' });
  const ended = end(interrupted);
  await until(() => fs.existsSync(at('.cache/pid')));
  interrupted.kill('SIGTERM');
  expect((await ended).code).toBe(130);
  await expect.poll(() => isGone(Number(logged('pid'))), { timeout: 60_000 }).toBe(true);
  expect(await run(['release'], { FAIL: 'one' })).toMatchObject({ code: 1, levels: 'one two' });
  expect(await run(['release'])).toMatchObject({ code: 0, levels: 'one' });
  for (const file of ['package.json', 'new-file.ts']) {
    fs.appendFileSync(at(file), '\n');
    expect(await run(['release'])).toMatchObject({ code: 0, levels: 'fast core one two' });
  }
});
