// Imports point one way and never in a circle, and the extractors use no files, sockets, clock or chance.
import fs from 'node:fs';
import path from 'node:path';
import { Visitor } from 'oxc-parser';
import { describe, expect, it } from 'vitest';
import { importsOf, root, type SourceFile, sourceFile, sourceFiles } from './source.ts';

const files = sourceFiles();

/** The top-level folders. Each may import only those before it. Fixtures, tests, training and bench may import all. */
const topLevel =
  'schemas extractors pipeline sources catalogue exports evaluation learning assist operations apps'.split(' ');

/** The same within the two largest folders, in the order in which docs/architecture.md lists their parts. */
function documentedParts(folder: string): string[] {
  const manual = fs.readFileSync(path.join(root, 'docs', 'architecture.md'), 'utf8');
  const section = manual.split(`### \`${folder}/\``)[1]?.split('\n#')[0] ?? '';
  const names = Array.from(section.matchAll(/^\| (`[^|]+`) \|/gm), ([, cell = '']) => cell.split(', ')).flat();
  return names.map((name) => name.replaceAll(/[`/]/g, ''));
}

const parts: Record<string, readonly string[]> = {
  extractors: documentedParts('extractors'),
  pipeline: documentedParts('pipeline'),
};

/** The only packages that pure code may import. They hash, validate and compare, and do no I/O. */
const harmless = ['libphonenumber-js/max', 'zod', 'node:crypto', 'natural/lib/natural/distance/index.js'];

/** Global names that give access to I/O, the clock or random numbers. */
const worldly = new Set([
  'process',
  'fetch',
  'performance',
  'setTimeout',
  'setInterval',
  'setImmediate',
  'require',
  'crypto',
  'WebSocket',
  'XMLHttpRequest',
  'navigator',
]);

const fromRoot = (target: string): string => target.split('/')[0] ?? '';
const paths = new Set(files.map(({ path }) => path));

function pointsDown(from: string, to: string): boolean {
  const [folder = '', part = ''] = from.split('/');
  const [targetFolder = '', targetPart = ''] = to.split('/');
  if (!topLevel.includes(folder) || !to.includes('/')) return false;
  if (targetFolder === 'fixtures') return true;
  if (folder !== targetFolder) return topLevel.indexOf(targetFolder) > topLevel.indexOf(folder);
  const order = parts[folder] ?? [];
  return order.indexOf(targetPart) > order.indexOf(part);
}

function wrongWay(file: SourceFile): string[] {
  return importsOf(file)
    .filter(({ target }) => pointsDown(file.path, target))
    .map(({ target }) => `${file.path} imports ${target}`);
}

function worldlyUses(file: SourceFile): string[] {
  const found: string[] = [];
  const report = (what: string): void => void found.push(`${file.path} uses ${what}`);
  new Visitor({
    Identifier(node) {
      if (worldly.has(node.name)) report(node.name);
    },
    MemberExpression(node) {
      if (node.object.type !== 'Identifier' || node.property.type !== 'Identifier') return;
      const name = `${node.object.name}.${node.property.name}`;
      if (name === 'Math.random' || name === 'Date.now') report(name);
    },
    NewExpression(node) {
      if (node.arguments.length > 0 || node.callee.type !== 'Identifier') return;
      if (node.callee.name === 'Date') report('new Date() without a date');
    },
  }).visit(file.parsed.program);
  return found;
}

/** The first circle of imports that `start` leads to, or an empty list. `safe` files need not be checked again. */
function circleFrom(start: string, edges: ReadonlyMap<string, readonly string[]>, safe: Set<string>): string[] {
  const walk = (at: string, trail: readonly string[]): string[] => {
    if (trail.includes(at)) return [...trail.slice(trail.indexOf(at)), at];
    if (safe.has(at)) return [];
    for (const next of edges.get(at) ?? []) {
      const circle = walk(next, [...trail, at]);
      if (circle.length > 0) return circle;
    }
    safe.add(at);
    return [];
  };
  return walk(start, []);
}

function circles(some: readonly SourceFile[]): string[] {
  const edges = new Map(some.map((file) => [file.path, importsOf(file).map(({ target }) => target)]));
  const safe = new Set<string>();
  return some.flatMap(({ path }) => {
    const circle = circleFrom(path, edges, safe);
    for (const known of circle) safe.add(known);
    return circle.length === 0 ? [] : [circle.join(' → ')];
  });
}

describe('the source layout', () => {
  it('has files in it to look at', () => {
    expect(files.filter(({ room }) => room === 'schemas').length).toBeGreaterThan(0);
    expect(files.flatMap(importsOf).filter(({ target }) => paths.has(target)).length).toBeGreaterThan(files.length);
  });

  it('lets a folder import only the folders that are listed before it', () => {
    expect(files.flatMap(wrongWay)).toEqual([]);
  });

  it.each(Object.keys(parts))('has exactly the parts of %s/ that the manual lists', (folder) => {
    expect(parts[folder]?.toSorted()).toEqual(
      fs
        .readdirSync(path.join(root, folder))
        .filter((name) => !name.startsWith('.'))
        .toSorted(),
    );
  });

  it('keeps the assembler and the parsers from reaching a source, also through other files', () => {
    const edges = new Map(files.map((file) => [file.path, importsOf(file).map(({ target }) => target)]));
    const reached = new Set([...edges.keys()].filter((file) => /^extractors\/(?:assemble|parse)\//.test(file)));
    expect(reached.size).toBeGreaterThan(50);
    for (const file of reached) for (const target of edges.get(file) ?? []) reached.add(target);
    expect([...reached].filter((file) => /^extractors\/(?:rules|tagger|annotators)\//.test(file))).toEqual([]);
  });

  it('has no circles of imports, types included', () => {
    expect(circles(files)).toEqual([]);
  });

  it('keeps the schemas and extractors free of modules that reach the world', () => {
    const reaching = files
      .filter(({ room }) => room === 'extractors' || room === 'schemas')
      .filter(({ path }) => path !== 'schemas/publish.ts')
      .flatMap((file) => importsOf(file).map(({ target }) => ({ path: file.path, target })))
      .filter(({ target }) => !topLevel.includes(fromRoot(target)) && !harmless.includes(target))
      // These modules are constants in every bundle.
      .filter(({ target }) => !target.startsWith('languages/compiled/'))
      .map(({ path, target }) => `${path} imports ${target}`);
    expect(reaching).toEqual([]);
  });

  it('keeps clock, chance and process out of the extractors', () => {
    expect(files.filter(({ room }) => room === 'extractors').flatMap(worldlyUses)).toEqual([]);
  });
});

describe('the check itself', () => {
  it('sees an import that points up, also of a type or for later', () => {
    const file = sourceFile(
      'extractors/parse/wrong.ts',
      `import type { A } from '../../pipeline/a.ts'; export { b } from '../../apps/b.ts'; import('../../fixtures/c.ts');`,
    );
    expect(wrongWay(file)).toHaveLength(3);
  });

  it('sees an import that points down within pipeline/ and extractors/', () => {
    const importing = (file: string, target: string) => wrongWay(sourceFile(file, `import '${target}';`));
    expect(importing('pipeline/store/a.ts', '../stages/b.ts')).toHaveLength(1);
    expect(importing('pipeline/stages/b.ts', '../store/a.ts')).toEqual([]);
    expect(importing('extractors/text/a.ts', '../layout/b.ts')).toHaveLength(1);
  });

  it('sees a circle', () => {
    const [one, two] = [
      sourceFile('schemas/one.ts', `import { two } from './two.ts';`),
      sourceFile('schemas/two.ts', `import type { one } from './one.ts';`),
    ];
    expect(circles([one, two])).toEqual(['schemas/one.ts → schemas/two.ts → schemas/one.ts']);
  });

  it('sees the clock and chance', () => {
    const file = sourceFile(
      'extractors/wrong.ts',
      'new Date(); new Date(0); Date.now(); Math.random(); process.cwd();',
    );
    expect(worldlyUses(file)).toHaveLength(4);
  });
});
