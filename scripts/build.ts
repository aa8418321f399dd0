// `npm run build`: compiles the package beside dist/, and replaces that only with a whole build.
//
// With --if-changed, a current build is kept. `npx minutebook` in a checkout runs that before its first command.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { isRunning } from '#pipeline/system/temporary-folders.ts';
import packageFile from '../package.json' with { type: 'json' };
import { isCurrent, sourceHash, stampName } from './build-stamp.ts';

/** `compile` fills the folder that it is given. */
export async function replaceDist(root: string, compile: (folder: string) => Promise<void>): Promise<void> {
  const [dist, builds] = [path.join(root, 'dist'), path.join(root, '.build')];
  const work = path.join(builds, String(process.pid));
  const remove = (folder: string): void => fs.rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  remove(work);
  fs.mkdirSync(work, { recursive: true });
  for (const pid of fs.readdirSync(builds)) if (!isRunning(Number(pid))) remove(path.join(builds, pid));
  try {
    const [next, previous] = [path.join(work, 'next'), path.join(work, 'previous')];
    const hash = sourceHash(root);
    await compile(next);
    fs.writeFileSync(path.join(next, stampName), hash);
    if (fs.existsSync(dist)) fs.renameSync(dist, previous);
    try {
      fs.renameSync(next, dist);
    } catch (error) {
      if (fs.existsSync(previous) && !fs.existsSync(dist)) fs.renameSync(previous, dist);
      throw error;
    }
  } finally {
    remove(work);
  }
}

async function compileAll(folder: string): Promise<void> {
  const [{ bundle }, { bundleApp }] = await Promise.all([import('./bundle.ts'), import('./bundle-app.ts')]);
  await Promise.all([bundle(folder), bundleApp(path.join(folder, 'review'))]);
  const tsc = path.join(packageRoot, 'node_modules', 'typescript', 'bin', 'tsc');
  const options = ['-p', 'tsconfig.build.json', '--outDir', path.join(folder, 'types')];
  execFileSync(process.execPath, [tsc, ...options], { cwd: packageRoot, stdio: 'inherit' });
  // The declarations import each other by name, and a user has no source for those names to point to.
  const names = Object.keys(packageFile.imports).map((name) => [`${name}.ts`, `./${name.slice(1)}.d.ts`]);
  const manifest = { type: 'module', imports: Object.fromEntries(names) };
  fs.writeFileSync(path.join(folder, 'types', 'package.json'), JSON.stringify(manifest));
}

if (import.meta.main && !(process.argv.includes('--if-changed') && isCurrent(packageRoot)))
  await replaceDist(packageRoot, compileAll);
