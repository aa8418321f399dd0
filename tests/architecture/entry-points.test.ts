// An entry point parses its input, runs a task of the Archive and formats the result.
import { describe, expect, it } from 'vitest';
import { type SourceFile, sourceFile, sourceFiles } from './source.ts';

/** They start a server or a worker. There may be at most six. */
const starters = [
  'apps/cli/assist/worker.ts',
  'apps/cli/commands/cluster/work.ts',
  'apps/server/app.ts',
  'apps/server/serve.ts',
  'apps/server/server.ts',
];

/** Whatever else reads or changes an archive needs a store or a database from one of these. */
const reserved = {
  'open a store': ['openStore', 'deferredStore', 'openIntake', 'openRebuilder', 'openWorkerNode', 'runDocuments'],
  'save an edit': ['appendEdit', 'appendInput', 'saveCorrection', 'setMetadata', 'undoEdit', 'dismiss'],
  'update the catalogue': ['updateCatalogue', 'updateWatched', 'startIndexer', 'openRefresher', 'localBoundary'],
  'open the catalogue': ['openForReading', 'readSnapshot', 'openLiveCatalogue', 'openLocalCatalogue', 'ask'],
  'get what an Archive owns': ['openLocalResources', 'openLiveResources', 'openServices', 'Resources', 'TaskContext'],
  'hold a store or a database': ['Store', 'ProtectedStore', 'Catalogue', 'LiveCatalogue', 'DatabaseSync'],
};

const files = sourceFiles();
const entryPoints = files.filter(({ room }) => room === 'apps');

/** The names that a file takes from outside `apps/`, also through `await import`. */
function importedNames({ path, text, parsed }: SourceFile): string[] {
  const toRoot = '../'.repeat(path.split('/').length - 1);
  const isOutside = (name: string): boolean => name.startsWith(toRoot) || !name.startsWith('.');
  const lazy = text.matchAll(/\{([^{}]*)\} = await import\('([^']*)'\)|await import\('([^']*)'\)\)\.(\w+)/g);
  return [
    ...parsed.module.staticImports
      .filter(({ moduleRequest }) => isOutside(moduleRequest.value))
      .flatMap(({ entries }) => entries.flatMap(({ importName }) => importName.name ?? [])),
    ...Array.from(lazy).flatMap(([, names, from, other, member]) =>
      isOutside(from ?? other ?? '') ? ((names ?? member)?.match(/\w+/g) ?? []) : [],
    ),
  ];
}

const uses = (file: SourceFile, names: readonly string[]): string[] =>
  importedNames(file).flatMap((name) => (names.includes(name) ? `${file.path} imports ${name}` : []));

describe('apps/', () => {
  it.each(Object.entries(reserved))('does not %s, except to start a process', (_, names) => {
    expect(entryPoints.filter(({ path }) => !starters.includes(path)).flatMap((file) => uses(file, names))).toEqual([]);
  });

  it('has at most six such exceptions, and needs each', () => {
    const all = Object.values(reserved).flat();
    const needed = entryPoints.filter((file) => starters.includes(file.path) && uses(file, all).length > 0);
    expect(needed.map(({ path }) => path)).toEqual(starters);
    expect(starters.length).toBeLessThanOrEqual(6);
  });
});

describe('the check itself', () => {
  it('reserves only names that exist', () => {
    const exported = new Set(
      files.flatMap(({ parsed }) =>
        parsed.module.staticExports.flatMap(({ entries }) => entries.map(({ exportName }) => exportName.name)),
      ),
    );
    expect(
      Object.values(reserved)
        .flat()
        .filter((name) => !exported.has(name)),
    ).toEqual(['DatabaseSync']);
  });

  it.each([
    "import { openStore as open } from '../../pipeline/address.ts';",
    "const { keys, openStore } = await import('../../pipeline/address.ts');",
    "const store = (await import('../../pipeline/address.ts')).openStore('a');",
  ])('sees %s', (text) => {
    expect(uses(sourceFile('apps/cli/a.ts', text), ['openStore'])).toEqual(['apps/cli/a.ts imports openStore']);
  });
});
