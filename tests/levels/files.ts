// Finds the test files of each level. All paths start at the package's root, and use `/`.
import fs from 'node:fs';
import path from 'node:path';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { type Level, levels } from './levels.ts';

/** Ends the name of every test file that `npm test` leaves out. */
const longEnding = /\.(?:slow|integration|windows)\.test\.ts$/;

export const fromRoot = (file: string): string => path.relative(packageRoot, file).replaceAll(path.sep, '/');

export const filesMatching = (pattern: string): string[] =>
  fs
    .globSync(pattern, { cwd: packageRoot })
    .map((file) => file.replaceAll(path.sep, '/'))
    .sort();

export const longTests = (): string[] => filesMatching('tests/**/*.test.ts').filter((file) => longEnding.test(file));

/** `patterns` have the form of `Level.tests`. */
export const isTestIn = (file: string, patterns: readonly string[]): boolean =>
  patterns.some((pattern) => path.posix.matchesGlob(file.replace(longEnding, ''), `tests/${pattern}`));

/** `a/{b,c}` gives `a/b` and `a/c`. */
export function alternativesOf(pattern: string): string[] {
  const [braces, list] = /\{([^{}]{1,500})\}/.exec(pattern) ?? [];
  return braces && list ? list.split(',').flatMap((one) => alternativesOf(pattern.replace(braces, one))) : [pattern];
}

export interface Assignment {
  /** The level of each file, in the order in which the files start. */
  readonly levelOf: ReadonlyMap<string, string>;
  readonly withoutLevel: readonly string[];
  /** They match no file, or only those of earlier patterns. */
  readonly unusedPatterns: readonly string[];
}

export function assignLevels(
  files: readonly string[] = longTests(),
  table: Readonly<Record<string, Pick<Level, 'tests'>>> = levels,
): Assignment {
  const levelOf = new Map<string, string>();
  const unusedPatterns: string[] = [];
  for (const [level, { tests }] of Object.entries(table))
    for (const pattern of tests.flatMap(alternativesOf)) {
      const own = files.filter((file) => !levelOf.has(file) && isTestIn(file, [pattern]));
      for (const file of own) levelOf.set(file, level);
      if (own.length === 0) unusedPatterns.push(pattern);
    }
  return { levelOf, withoutLevel: files.filter((file) => !levelOf.has(file)), unusedPatterns };
}

export const testsOf = (level: string): string[] =>
  [...assignLevels().levelOf].flatMap(([file, own]) => (own === level ? file : []));
