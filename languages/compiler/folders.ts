// Reads the language folders. Each is compiled once and then cached, because parsing and checking takes seconds.
import { hash, randomUUID } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import type { CompiledLanguage } from './compile.ts';

export const languagesFolder: string = path.dirname(import.meta.dirname);

/** The names of the language folders, in alphabetical order. */
export function languageCodes(root: string = languagesFolder): string[] {
  return fs
    .readdirSync(root)
    .filter((name) => /^[a-z]{2,3}$/.test(name))
    .sort();
}

/** The texts of a folder's files with the given extension, by file name. */
export function textsIn(folder: string, extension: string): Record<string, string> {
  const names = fs.readdirSync(folder).filter((name) => name.endsWith(extension) && !name.startsWith('.'));
  return Object.fromEntries(names.sort().map((name) => [name, fs.readFileSync(path.join(folder, name), 'utf8')]));
}

const schemas = `${languagesFolder}/../extractors/languages`;

/** A change to the compiler or the schemas invalidates the cache. */
const compilerHash = hash(
  'sha256',
  JSON.stringify([import.meta.dirname, schemas, `${schemas}/word-lists`].map((at) => textsIn(at, '.ts'))),
);

/** Compiles the folder `root/code`, unless the cache holds the result for the same files. */
export async function loadLanguage(code: string, root: string = languagesFolder): Promise<CompiledLanguage> {
  const files = textsIn(path.join(root, code), '.yaml');
  const key = hash('sha256', compilerHash + JSON.stringify(files));
  const cacheFile = path.join(root, '.cache', `${code}.json`);
  const cached = readCache(cacheFile);
  if (cached?.key === key) return cached.language;
  const { compileLanguage } = await import('./compile.ts');
  const language = compileLanguage(code, files);
  writeCache(cacheFile, { key, language });
  return language;
}

interface CacheEntry {
  readonly key: string;
  readonly language: CompiledLanguage;
}

function readCache(file: string): CacheEntry | null {
  try {
    return JSON.parse(fs.readFileSync(file, 'utf8'));
  } catch {
    // A missing or damaged entry is compiled again.
    return null;
  }
}

function writeCache(file: string, entry: CacheEntry): void {
  const temporary = `${file}.${randomUUID()}`;
  try {
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.writeFileSync(temporary, JSON.stringify(entry));
    fs.renameSync(temporary, file);
  } catch {
    // A sandboxed process or a read-only checkout works without the cache.
  }
}

let loaded: Promise<(CompiledLanguage & { readonly code: string })[]> | undefined;

/** All languages, in the order of their codes. */
export function loadLanguages(): NonNullable<typeof loaded> {
  loaded ??= Promise.all(languageCodes().map(async (code) => ({ code, ...(await loadLanguage(code)) })));
  return loaded;
}
