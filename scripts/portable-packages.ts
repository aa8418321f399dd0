// Finds the packages that minutebook loads on a platform, and downloads those that this checkout lacks.
import { execFileSync, execSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import packageFile from '../package.json' with { type: 'json' };
import runtimes from './portable-runtimes.json' with { type: 'json' };

export const platforms = {
  'windows-x64': { os: 'win32', cpu: 'x64' },
  'windows-arm64': { os: 'win32', cpu: 'arm64' },
  'macos-arm64': { os: 'darwin', cpu: 'arm64' },
  'macos-x64': { os: 'darwin', cpu: 'x64' },
  'linux-x64': { os: 'linux', cpu: 'x64' },
  'linux-arm64': { os: 'linux', cpu: 'arm64' },
} as const;
export type Platform = keyof typeof platforms;

interface LockEntry extends Partial<Record<'os' | 'cpu' | 'libc', string | string[]>> {
  readonly version: string;
  readonly integrity?: string;
  readonly dependencies?: object;
  readonly optionalDependencies?: object;
  readonly peerDependencies?: object;
  readonly peerDependenciesMeta?: Record<string, { optional?: boolean }>;
}

export const readJson = <T>(...names: string[]): T => JSON.parse(fs.readFileSync(path.join(...names), 'utf8'));
/** Only the ZIP file has its own Node.js, so those packages are locked in a file of their own. */
const locked: Record<string, LockEntry> = {
  ...readJson<{ packages: Record<string, LockEntry> }>(packageRoot, 'package-lock.json').packages,
  ...Object.fromEntries(Object.entries(runtimes).map(([name, entry]) => [`node_modules/${name}`, entry])),
};

/** By their place in package-lock.json, such as `node_modules/fastify`. */
export function packagesFor(platform: Platform): Map<string, LockEntry> {
  const { os, cpu } = platforms[platform];
  const fits = (allowed: LockEntry['os'], value: string): boolean => [allowed ?? value].flat().includes(value);
  const found = new Map<string, LockEntry>();
  const add = (name: string, parent: string): void => {
    const place = path.posix.join(parent, 'node_modules', name);
    const entry = locked[place];
    if (!entry && parent !== '.') add(name, path.posix.dirname(parent));
    if (!entry || found.has(place) || !fits(entry.os, os) || !fits(entry.cpu, cpu) || !fits(entry.libc, 'glibc'))
      return;
    found.set(place, entry);
    // Its other dependencies serve only its install script.
    if (name === 'onnxruntime-node') return void add('onnxruntime-common', place);
    const { dependencies, optionalDependencies, peerDependencies = {}, peerDependenciesMeta } = entry;
    const peers = Object.keys(peerDependencies).filter((peer) => !peerDependenciesMeta?.[peer]?.optional);
    for (const child of [...Object.keys({ ...dependencies, ...optionalDependencies }), ...peers]) add(child, place);
  };
  for (const name of Object.keys({ ...packageFile.dependencies, ...runtimes, ...packageFile.peerDependencies }))
    add(name, '.');
  return found;
}

/** The package's folder in this checkout, or else a new one in `staging`. No script of the package is run. */
export function packageFolder(place: string, staging: string): string {
  const { version, integrity } = locked[place] ?? {};
  const installed = path.join(packageRoot, place);
  if (fs.existsSync(path.join(installed, 'package.json')))
    if (readJson<LockEntry>(installed, 'package.json').version === version) return installed;
  const name = `${place.split('node_modules/').at(-1)}@${version}`;
  if (!integrity) throw new Error(`package-lock.json has no checksum for ${name}. Add its "integrity" there.`);
  const cwd = fs.mkdtempSync(path.join(staging, 'package-'));
  let output: string;
  try {
    output = execSync(`npm pack ${name} --json --prefer-offline --ignore-scripts`, { cwd, encoding: 'utf8' });
  } catch (cause) {
    throw new Error(`npm could not download ${name}. Check your connection and your npm registry.`, { cause });
  }
  const [packed] = Object.values<{ filename: string; integrity: string }>(JSON.parse(output));
  if (packed?.integrity !== integrity) throw new Error(`${name} does not match its checksum.`);
  execFileSync('tar', ['-xzf', packed.filename, '--strip-components=1'], { cwd });
  fs.rmSync(path.join(cwd, packed.filename));
  return cwd;
}
