// Builds the two versions of minutebook that are compared.
import { execFileSync, execSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { sourceHash } from '#scripts/build-stamp.ts';

export interface Build {
  readonly name: string;
  readonly root: string;
  /** The folder for the stores that this source has made. */
  readonly stores: string;
  /** Environment variables for its commands. */
  readonly settings?: Readonly<Record<string, string>>;
}

export const defaultCache: string = path.join(packageRoot, '.cache', 'compare');

/** Includes uncommitted changes. Deletes the stores of earlier states, whose stage versions may be the same. */
export function buildCheckout(cache: string): Build {
  npm('run --silent build -- --if-changed', packageRoot);
  const stores = path.join(cache, 'checkout', sourceHash(packageRoot).slice(0, 12));
  if (!fs.existsSync(stores)) fs.rmSync(path.dirname(stores), { recursive: true, force: true });
  return { name: 'this checkout', root: packageRoot, stores };
}

export function buildCommit(revision: string, cache: string, repository: string = packageRoot): Build {
  const query = ['rev-parse', '--verify', '--short=12', '--end-of-options', `${revision}^{commit}`];
  const found = spawnSync('git', query, { cwd: repository, encoding: 'utf8' });
  if (found.status !== 0)
    throw new MinutebookError(
      'bad_args',
      `git finds no commit ${revision} in ${repository}. Give a hash, branch or tag.`,
    );
  const name = found.stdout.trim();
  const root = path.join(cache, name, 'source');
  const finished = path.join(root, '.built');
  const modules = path.join(root, 'node_modules');
  const lockOf = (folder: string): string => fs.readFileSync(path.join(folder, 'package-lock.json'), 'utf8');
  const canShare = (): boolean => lockOf(root) === lockOf(repository);
  if (!fs.existsSync(finished) || (fs.lstatSync(modules).isSymbolicLink() && !canShare())) {
    console.error(`Building ${name}`);
    fs.rmSync(root, { recursive: true, force: true });
    execFileSync('git', ['clone', '--quiet', '--shared', '--no-checkout', repository, root]);
    execFileSync('git', ['checkout', '--quiet', '--detach', name], { cwd: root });
    if (canShare()) fs.symlinkSync(path.join(repository, 'node_modules'), modules, 'junction');
    else npm('ci --ignore-scripts --no-audit --no-fund', root);
    npm('run --silent build', root);
    fs.writeFileSync(finished, '');
  }
  return { name, root, stores: path.join(cache, name, 'stores') };
}

/** Standard output is kept for the report. */
function npm(command: string, cwd: string): void {
  execSync(`npm ${command}`, { cwd, stdio: ['ignore', 2, 2] });
}
