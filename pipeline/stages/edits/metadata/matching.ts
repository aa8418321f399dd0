// Matches the rows of a sheet to files by the ends of their paths.

import { isAbsoluteAnywhere, pathSegments, type Source } from '#pipeline/readers/formats/source.ts';
import type { Supplied } from '#schemas/edits/supplied.ts';
import { combine, conflicts, restrictionOf } from './combination.ts';
import type { SheetRow } from './sheet.ts';
import { cleanText, type Warn } from './values.ts';

export interface NamedFile extends Pick<Source, 'path' | 'relative' | 'isOptional'> {
  /** Known only for files in a store. */
  readonly id?: string;
  /** The images of a joined folder. A row for one of them is a row for the folder, so that no restriction is lost. */
  readonly pages?: readonly NamedFile[];
  /** Of an image whose folder could not be joined. The folder's restriction applies to it. */
  readonly folder?: NamedFile;
}

interface Match {
  readonly row: SheetRow;
  readonly file: NamedFile;
  readonly score: number;
}

export interface RowMatcher {
  /** The values for those of the files that have a row. */
  match(files: readonly NamedFile[]): Map<NamedFile, Supplied>;
  /** The rows that no call has matched. */
  unmatched(): SheetRow[];
}

/** A ZIP file counts as the folder that it unpacks to: `2019.zip/a.pdf` and `2019.zip/2019/a.pdf` are `2019/a.pdf`. */
export function unzippedSegments(path: string): string[] {
  return pathSegments(path).flatMap((name, index, names) => {
    const folder = index < names.length - 1 ? name.replace(/\.zip$/i, '') : name;
    return folder !== name && folder === names[index + 1] ? [] : [folder];
  });
}

const partsOf = (path: string): string[] => unzippedSegments(cleanText(path).toLowerCase());

/** `c.pdf`, `b/c.pdf`, `a/b/c.pdf` */
const endsOf = (parts: readonly string[]): string[] => parts.map((_, index) => parts.slice(-index - 1).join('/'));

/** A file gets the rows that fit it best from each of the sheets. */
export function rowMatcher(sheets: readonly (readonly SheetRow[])[], warn: Warn): RowMatcher {
  const indexes = sheets.map(indexRows);
  const unmatched = new Set(sheets.flat());
  return {
    unmatched: () => [...unmatched],
    match(files) {
      const byRow = Map.groupBy(
        files.flatMap((file) =>
          [file, ...(file.pages ?? []), ...(file.folder ? [file.folder] : [])]
            .flatMap((part) => indexes.flatMap((matchesOf) => best(matchesOf(part))))
            .map((match) => ({ ...match, file })),
        ),
        ({ row }) => row,
      );
      for (const row of byRow.keys()) unmatched.delete(row);
      const matches = [...byRow].flatMap(([row, found]) => unambiguous(row, best(found), warn));
      const byFile = Map.groupBy(matches, ({ file }) => file);
      return new Map([...byFile].map(([file, found]) => [file, merged(found, warn)]));
    },
  };
}

/** The score is the number of names in common, and a half more if that is the whole relative path. */
function indexRows(rows: readonly SheetRow[]): (file: NamedFile) => Match[] {
  const byPath = Map.groupBy(rows, ({ file }) => partsOf(file).join('/'));
  const ends = rows.flatMap((row) =>
    endsOf(partsOf(row.file))
      .slice(0, -1)
      .map((end) => ({ end, row })),
  );
  const byEnd = Map.groupBy(ends, ({ end }) => end);
  return (file) => {
    const [full, relative] = [partsOf(file.path), partsOf(file.relative)];
    const at = (key: string, score: number): Match[] => (byPath.get(key) ?? []).map((row) => ({ row, file, score }));
    const shorter = [...new Set([...endsOf(full), ...endsOf(relative)])].flatMap((end) => {
      const score = end.split('/').length + (end === relative.join('/') ? 0.5 : 0);
      return [...at(end, score), ...at(end.replace(/\.[a-z]{3,4}$/, ''), score - 0.25)];
    });
    // The row may start above the known folders, or be a path on another machine.
    const longer = endsOf(full)
      .slice(relative.length - 1)
      .flatMap((end) =>
        (byEnd.get(end) ?? [])
          .filter(({ row }) => end === full.join('/') || isAbsoluteAnywhere(row.file))
          .map(({ row }) => ({ row, file, score: end.split('/').length - 0.5 })),
      );
    return [...(file.id ? at(file.id, Infinity) : []), ...shorter, ...longer];
  };
}

function best(matches: readonly Match[]): Match[] {
  const top = matches.reduce((highest, { score }) => Math.max(highest, score), 0);
  return matches.filter(({ score }) => score === top);
}

/** A row that could mean several files supplies only its restriction, to all of them. */
function unambiguous(row: SheetRow, matches: readonly Match[], warn: Warn): readonly Match[] {
  const files = [...new Map(matches.map(({ file }) => [file.id ?? file.path, file.relative])).values()];
  if (files.length === 1) return matches;
  // A row without an extension still means the PDF when its Word original lies beside it.
  const others = matches.filter(({ file }) => !file.isOptional);
  if (others.length > 0 && others.length < matches.length) {
    const restricted = { ...row, values: restrictionOf(row.values) };
    const originals = matches.filter(({ file }) => file.isOptional).map((match) => ({ ...match, row: restricted }));
    return [...unambiguous(row, others, warn), ...originals];
  }
  const effect = row.values.restricted ? 'Only its restriction was applied, to all of them.' : 'It was not applied.';
  const examples = files.slice(0, 2).join(' and ');
  warn(`${row.place}: "${row.file}" matches ${files.length} files, such as ${examples}. ${effect} Add the folder.`);
  return matches.map((match) => ({ ...match, row: { ...row, values: restrictionOf(row.values) } }));
}

/** Several rows for one file supply the values that they do not disagree on, and any restriction. */
function merged(matches: readonly Match[], warn: Warn): Supplied {
  const all = matches.map(({ row }) => row.values).reduce(combine);
  const disputed = new Set(matches.flatMap(({ row }) => conflicts(all, row.values)));
  if (disputed.size === 0) return all;
  const places = matches
    .slice(0, 3)
    .map(({ row }) => row.place)
    .join('; ');
  warn(
    `The rows for ${matches[0]?.file.relative} disagree on ${[...disputed].join(', ')} (${places}). Keep one row per file.`,
  );
  disputed.delete('access');
  const agreed = (values: object): object =>
    Object.fromEntries(Object.entries(values).filter(([name]) => !disputed.has(name)));
  return agreed({ ...all, ...(all.extra && { extra: agreed(all.extra) }) });
}
