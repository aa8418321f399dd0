// Finds the lanes that a change calls for.
import path from 'node:path';
import { importsOf, type SourceFile, sourceFiles } from '../architecture/source.ts';
import { assignLevels } from './files.ts';
import { commonSources, lanes } from './levels.ts';

/** Nearly every test imports the whole product, so imports are followed only through these folders. */
const testCode = /^(?:tests|fixtures|bench|training)\//;

/** Programs and data are not imported. They count as part of the code that names their file, or their folder of fixtures. */
function namesOf(file: string): string[] {
  const [top, folder] = file.split('/');
  if (top === 'fixtures' && !/\.(?:ts|md)$/.test(file)) return [`fixtures/${folder}`, `'fixtures', '${folder}'`];
  return /\/(?:programs|children)\//.test(file) ? [path.posix.basename(file)] : [];
}

/** Returns a function that lists a file of test code and all that uses it. */
function usersIn(code: readonly SourceFile[]): (file: string) => string[] {
  const imports = code.flatMap((file) => importsOf(file).map(({ target }) => ({ target, from: file.path })));
  const importers = Map.groupBy(imports, ({ target }) => target);
  return (file) => {
    if (!testCode.test(file)) return [];
    const naming = code.filter(({ text }) => namesOf(file).some((name) => text.includes(name)));
    const users = new Set([file, ...naming.map((each) => each.path)]);
    for (const user of users) for (const { from } of importers.get(user) ?? []) users.add(from);
    return [...users];
  };
}

/** For each lane that the change touches, the changed files that do so. */
export function touchedLanes(changed: readonly string[]): Map<string, string[]> {
  const { levelOf } = assignLevels();
  const usersOf = usersIn(sourceFiles().filter((file) => testCode.test(file.path)));
  const touched = new Map<string, string[]>();
  for (const [lane, { sources }] of Object.entries(lanes)) {
    const files = changed.filter(
      (file) =>
        [...sources, ...commonSources].some((pattern) => path.posix.matchesGlob(file, pattern)) ||
        usersOf(file).some((user) => levelOf.get(user) === lane),
    );
    if (files.length > 0) touched.set(lane, files);
  }
  return touched;
}
