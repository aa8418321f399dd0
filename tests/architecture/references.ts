// Follows the references between top-level declarations, through imports, re-exports and `import()`.
import path from 'node:path';
import { Visitor } from 'oxc-parser';
import type { SourceFile } from './source.ts';

/** A declaration is written `path#name`. `path#*` stands for all exports of a file, and `path#` for its statements. */
type References = Map<string, string[]>;

type Statement = SourceFile['parsed']['program']['body'][number];

/** Null for an import, a re-export or a type, which run nothing. */
function declaredNames(statement: Statement): string[] | null {
  const node = statement.type === 'ExportNamedDeclaration' ? statement.declaration : statement;
  if (!node || /^(?:Import|ExportAll|TS)/.test(node.type)) return null;
  if (node.type === 'FunctionDeclaration' || node.type === 'ClassDeclaration') return [node.id?.name ?? ''];
  if (node.type !== 'VariableDeclaration') return [''];
  return node.declarations.map(({ id }) => (id.type === 'Identifier' ? id.name : ''));
}

function referencesIn({ path: file, text, parsed }: SourceFile): References {
  const { staticImports, staticExports, dynamicImports } = parsed.module;
  const target = (name: string): string =>
    name.startsWith('#') ? name.slice(1) : path.posix.join(path.posix.dirname(file), name);
  const references: References = new Map();
  const add = (name: string, ...others: string[]) => references.set(name, [...(references.get(name) ?? []), ...others]);
  for (const { moduleRequest, entries } of staticImports)
    for (const { localName, importName, isType } of entries)
      if (!isType) add(localName.value, `${target(moduleRequest.value)}#${importName.name ?? '*'}`);
  for (const { moduleRequest, importName, exportName, localName, isType } of staticExports.flatMap((e) => e.entries)) {
    if (isType) continue;
    const origin = moduleRequest
      ? `${target(moduleRequest.value)}#${importName.name ?? '*'}`
      : `${file}#${localName.name}`;
    add('*', origin);
    if (exportName.name) add(exportName.name, origin);
    else if (moduleRequest) add('export *', target(moduleRequest.value));
  }
  const words: { name: string; start: number; end: number }[] = [];
  const strings: typeof words = [];
  new Visitor({
    Identifier: (node) => void words.push(node),
    Literal: ({ value, start, end }) => void (typeof value === 'string' && strings.push({ name: value, start, end })),
  }).visit(parsed.program);
  for (const statement of parsed.program.body) {
    const isWithin = ({ start }: { start: number }): boolean => start >= statement.start && start < statement.end;
    const used = words.filter(isWithin);
    // A member is no reference, and neither is the schema of a task.
    const own = used.filter(
      ({ start, end }) => !/[^.]\.$/.test(text.slice(start - 2, start)) && !text.startsWith('.input', end),
    );
    const lazy = dynamicImports.filter(isWithin).flatMap(({ moduleRequest: { start, end } }) => {
      // The registry names its tasks in strings.
      return [...used, ...strings.filter(isWithin)].map(
        ({ name }) => `${target(text.slice(start + 1, end - 1))}#${name}`,
      );
    });
    for (const name of declaredNames(statement) ?? []) add(name, ...own.map((word) => `${file}#${word.name}`), ...lazy);
  }
  return references;
}

/** Returns a function that gives the shortest way from anything in a file to one of `goals`, or null. */
export function wayFinder(files: readonly SourceFile[], goals: readonly string[], isClosed: (file: string) => boolean) {
  const byPath = new Map(files.map((file) => [file.path, file]));
  const known = new Map<string, References>();
  const referencesOf = (file: string): References => {
    const source = byPath.get(file);
    if (source && !known.has(file)) known.set(file, referencesIn(source));
    return known.get(file) ?? new Map();
  };
  const next = (declaration: string): string[] => {
    const [file = '', name = ''] = declaration.split('#');
    if (isClosed(file)) return [];
    const references = referencesOf(file);
    return references.get(name) ?? references.get('export *')?.map((other) => `${other}#${name}`) ?? [];
  };
  return (start: SourceFile): string[] | null => {
    const names = start.parsed.program.body.flatMap((statement) => declaredNames(statement) ?? []);
    const ways = new Map([...names, '*'].map((name) => [`${start.path}#${name}`, [`${start.path}#${name}`]]));
    for (const [declaration, way] of ways) {
      if (goals.includes(declaration)) return way;
      for (const other of next(declaration)) if (!ways.has(other)) ways.set(other, [...way, other]);
    }
    return null;
  };
}
