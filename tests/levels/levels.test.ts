// Every test file runs at exactly one level, and no configured pattern has outlived its files.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import config from '../../vitest.config.ts';
import { alternativesOf, assignLevels, filesMatching, isTestIn, longTests } from './files.ts';
import { byWordingTests, coldTests, commonSources, isolatedTests, lanes, levels, liveOcrTests } from './levels.ts';
import { touchedLanes } from './touched.ts';

const read = (file: string) => fs.readFileSync(path.join(packageRoot, file), 'utf8');
const projects = (config.test?.projects ?? []) as { test: { include: string[]; exclude?: string[] } }[];
const { withoutLevel, unusedPatterns } = assignLevels();

it('gives every test file a level (else add it to tests/levels/levels.ts)', () => {
  expect(withoutLevel).toEqual([]);
});

it('runs every test file in exactly one project, wherever it lies', () => {
  const run = projects.flatMap(({ test: { include, exclude = [] } }) => {
    const excluded = new Set(exclude.flatMap(filesMatching));
    return include.flatMap(filesMatching).filter((file) => !excluded.has(file));
  });
  expect(run.sort()).toEqual(filesMatching('{,!(node_modules|dist|out)/**/}*.{test,spec}.{ts,tsx,mts,js,mjs}'));
});

it('has a file for every pattern, and for each alternative in its braces', () => {
  const files = longTests();
  const ofTests = [...byWordingTests, ...coldTests, ...isolatedTests, ...liveOcrTests].flatMap(alternativesOf);
  const ofFiles = [
    ...commonSources,
    ...Object.values(lanes).flatMap(({ sources }) => sources),
    ...projects.flatMap(({ test: { include, exclude = [] } }) => [...include, ...exclude]),
  ].flatMap(alternativesOf);
  expect([
    ...unusedPatterns,
    ...ofTests.filter((pattern) => !files.some((file) => isTestIn(file, [pattern]))),
    ...ofFiles.filter((pattern) => filesMatching(pattern).length === 0),
  ]).toEqual([]);
});

it('detects a file without a level, a missing alternative and a pattern that an earlier one covers', () => {
  const files = ['tests/a/one.slow.test.ts', 'tests/b/two.integration.test.ts'];
  expect(assignLevels(files, { first: { tests: ['{a,gone}/**'] }, second: { tests: ['a/one'] } })).toEqual({
    levelOf: new Map([[files[0], 'first']]),
    withoutLevel: [files[1]],
    unusedPatterns: ['gone/**', 'a/one'],
  });
});

it('needs only programs that .ci/servers installs, and each of them', () => {
  const installable = /^all=\(([^)]+)\)/m.exec(read('.ci/servers'))?.[1]?.split(/\s+/);
  expect(new Set(Object.values(levels).flatMap(({ needs }) => needs))).toEqual(new Set(installable));
});

it('documents every lane', () => {
  expect(Object.keys(lanes).filter((lane) => !read('CONTRIBUTING.md').includes(`| \`${lane}\` |`))).toEqual([]);
});

it('finds the lanes of source files, tests, and the helpers and programs that tests use', () => {
  const expected = {
    'README.md': [],
    'tests/facts/votes.slow.test.ts': [],
    'pipeline/readers/ocr/engine/hocr.ts': ['ocr'],
    'exports/deleted-file.ts': ['exports'],
    'tests/assist/llama.integration.test.ts': ['model'],
    'tests/servers/opensearch.ts': ['exports'],
    'tests/exports/site/programs/killed-publish.ts': ['exports'],
    'package-lock.json': Object.keys(lanes),
  };
  const touched = [...touchedLanes(Object.keys(expected))];
  const lanesOf = (file: string) => touched.flatMap(([lane, files]) => (files.includes(file) ? lane : []));
  expect(Object.fromEntries(Object.keys(expected).map((file) => [file, lanesOf(file)]))).toEqual(expected);
});
