// Detects whether dist/ was built from the source as it is now.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';

/** Everything that a build reads, apart from the dependencies, which the lock file stands for. */
export const sources: readonly string[] = [
  ...[
    'apps',
    'catalogue',
    'evaluation',
    'exports',
    'extractors',
    'languages',
    'models',
    'operations',
    'pipeline',
    'schemas',
    'sources',
    'learning',
    'assist',
  ],
  ...['bin', 'scripts', 'index.ts', 'package.json', 'package-lock.json', 'tsconfig.json', 'tsconfig.build.json'],
];

/** Only in a whole build. */
export const stampName = '.source-hash';

export function sourceHash(root: string): string {
  const hash = createHash('sha256');
  const add = (name: string): void => {
    const file = path.join(root, name);
    const stats = fs.statSync(file, { throwIfNoEntry: false });
    if (stats?.isFile()) hash.update(`${name} ${stats.size}\n`).update(fs.readFileSync(file));
    if (!stats?.isDirectory()) return;
    for (const child of fs.readdirSync(file).sort()) if (!child.startsWith('.')) add(`${name}/${child}`);
  };
  for (const name of sources) add(name);
  return hash.digest('hex');
}

export function isCurrent(root: string): boolean {
  const stamp = path.join(root, 'dist', stampName);
  return fs.existsSync(stamp) && fs.readFileSync(stamp, 'utf8') === sourceHash(root);
}
