// An entry point parses its input, runs a task of the Archive and formats the result.
import type { DatabaseSync } from 'node:sqlite';
import { describe, expect, expectTypeOf, it } from 'vitest';
import type { ServerContext } from '#apps/server/app.ts';
import type { Archive } from '#operations/archive/archive.ts';
import type { Catalogue } from '#operations/archive/context.ts';
import type { HooksOf, ResultOf, TaskName } from '#operations/tasks/registry.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { wayFinder } from './references.ts';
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

/** Every store and every connection to a catalogue comes from one of these. */
const openers = [
  'pipeline/store/objects/folder.ts#openFolderStore',
  'pipeline/store/objects/s3/s3.ts#openS3Store',
  'catalogue/database.ts#openForReading',
  'catalogue/database.ts#openForWriting',
];

/** Help and schemas take the names from the table of export formats. Its writers run only on a store that they are given. */
const notFollowed = ['operations/archive/archive.ts', 'exports/formats.ts', ...starters];

/** True if a value has a store or a catalogue within three steps: as a property, an element, a result or an argument. */
type Holds<Value, Steps extends unknown[] = []> = 0 extends 1 & Value
  ? never
  : Value extends Pick<Store, 'putIfAbsent'> | Pick<Catalogue, 'changed'> | DatabaseSync
    ? true
    : Steps['length'] extends 3
      ? never
      : Holds<Parts<Value>, [...Steps, unknown]>;

type Parts<Value> = Value extends (...given: infer Given) => infer Result
  ? Given[number] | Awaited<Result>
  : Value extends readonly (infer Element)[]
    ? Element
    : Value extends object
      ? Value[keyof Value]
      : never;

describe('apps/', () => {
  it('reaches no function that opens a store or a catalogue, except through the Archive', () => {
    const wayFrom = wayFinder(files, openers, (file) => notFollowed.includes(file));
    expect(entryPoints.flatMap((file) => wayFrom(file)?.join(' → ') ?? [])).toEqual([]);
  });

  // The type checker runs this test.
  it('is given no store and no catalogue by the Archive, a task or the server', () => {
    type Leaking = { [Name in TaskName]: true extends Holds<ResultOf<Name> | HooksOf<Name>> ? Name : never }[TaskName];
    expectTypeOf<Leaking>().toBeNever();
    expectTypeOf<Holds<Omit<Archive, 'run'> | Omit<ServerContext, 'archive'>>>().toBeNever();
    expectTypeOf<Holds<{ open(): Promise<{ store: Store }> }>>().toEqualTypeOf<true>();
  });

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
  it.each(openers)('finds the way of the Archive to %s', (opener) => {
    const archive = files.find(({ path }) => path === 'operations/archive/archive.ts');
    expect(archive && wayFinder(files, [opener], () => false)(archive)?.at(-1)).toBe(opener);
  });

  it.each([
    ["export { open as get } from './store.ts';", "import { get } from '../via.ts'; get();"],
    ["export * from './store.ts';", "import { open } from '../via.ts'; open();"],
    [
      "import { open } from './store.ts'; export const get = () => open();",
      "import * as all from '../via.ts'; all.get();",
    ],
    [
      "export const get = async () => (await import('./store.ts')).open();",
      "import('../via.ts').then(({ get }) => get());",
    ],
  ])('is not misled by %s', (via, text) => {
    const app = sourceFile('apps/a.ts', text);
    const all = [app, sourceFile('via.ts', via), sourceFile('store.ts', 'export function open() {}')];
    expect(wayFinder(all, ['store.ts#open'], () => false)(app)?.at(-1)).toBe('store.ts#open');
  });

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
