// The commands behind `npm run test:level`, `npm run lanes` and .ci/run.
import { execFileSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { Argument, Command } from 'commander';
import { dataFolder } from '#evaluation/data-folder.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { testsOf } from './files.ts';
import { lanes, levels } from './levels.ts';

const program = new Command();
const level = new Argument('<level>').choices(Object.keys(levels));
const print = (line: string): void => void process.stdout.write(`${line}\n`);

function git(...args: string[]): string[] {
  try {
    return execFileSync('git', args, { cwd: packageRoot, encoding: 'utf8' }).split('\0').filter(Boolean);
  } catch {
    return program.error('The changes cannot be listed. Name a commit of this checkout: npm run lanes -- main');
  }
}

/** Without them its tests would be skipped, and a release would pass without its floors. */
function requireRealMinutes(): void {
  if (!fs.existsSync(dataFolder()))
    program.error('This lane needs the real minutes, which are not distributed. Set MINUTEBOOK_DATA to their folder.');
  // In a folder that is named this way, a missing set is an error too.
  process.env.MINUTEBOOK_DATA = dataFolder();
}

program
  .command('lanes')
  .description('print the names of the lanes')
  .action(() => print(Object.keys(lanes).join(' ')));

program
  .command('needs')
  .description('print what .ci/servers must install for a level')
  .addArgument(level)
  .action((name: string) => print(levels[name]?.needs.join(' ') ?? ''));

program
  .command('run')
  .description('run the tests of a level')
  .addArgument(level)
  .argument('[options...]', 'options for Vitest')
  .allowUnknownOption()
  .action((name: string, options: string[]) => {
    if (name === 'accuracy') requireRealMinutes();
    const args = [path.join('node_modules', 'vitest', 'vitest.mjs'), 'run', ...testsOf(name), ...options];
    process.exitCode = spawnSync(process.execPath, args, { cwd: packageRoot, stdio: 'inherit' }).status ?? 1;
  });

program
  .command('touched')
  .description('print the lanes that the changes since a commit touch, uncommitted ones included')
  .argument('[commit]', 'the commit or branch that the change started from', 'HEAD')
  .action(async (commit: string) => {
    const changed = [
      ...git('diff', '-z', '--name-only', '--no-renames', '--merge-base', commit, '--'),
      ...git('ls-files', '-z', '--others', '--exclude-standard'),
    ];
    const touched = (await import('./touched.ts')).touchedLanes(changed);
    for (const [lane, [first, ...more]] of touched)
      print(`.ci/run ${lane.padEnd(10)}# ${first}${more.length > 0 ? ` and ${more.length} more` : ''}`);
    if (touched.size === 0) print(`The changes since ${commit} touch no lane, so .ci/run is enough.`);
  });

await program.parseAsync();
