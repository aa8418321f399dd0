// Combines a sheet, a path pattern and fixed values into the metadata of each file of a run.
import { createReadStream } from 'node:fs';
import { overlay, suppliedBy } from '#extractors/annotators/metadata/state.ts';
import type { MetadataState, Supplied } from '#schemas/edits/supplied.ts';
import { combine, conflicts } from './combination.ts';
import { type DateOrder, dateOrderOf } from './dates.ts';
import { type NamedFile, rowMatcher } from './matching.ts';
import { compilePattern } from './path-pattern.ts';
import type { SheetFile, SheetRow } from './sheet.ts';
import { cellFor, valuesOf, type Warn } from './values.ts';

export interface MetadataOptions {
  /** The sheet, its path, or several sheets. */
  readonly metadata?: string | SheetFile | SheetFile[] | undefined;
  readonly pathPattern?: string | undefined;
  readonly dateOrder?: DateOrder | undefined;
  /** For every file. A sheet overrides them. */
  readonly values?: Supplied | undefined;
}

export type Description = Omit<MetadataState, 'formatVersion'>;

export interface MetadataReport {
  /** Files that got at least one value. */
  readonly matched: number;
  readonly restricted: number;
  /** Headers that were kept as free columns. */
  readonly freeColumns: string[];
  readonly warnings: string[];
}

export interface FindingAid {
  /** Call with all files at once if they are known, so that a row that fits several is detected. */
  match(files: readonly NamedFile[]): void;
  /** The metadata of a matched file, combined with that of earlier files with the same id. Null if it has none. */
  describe(file: NamedFile, id: string): Description | null;
  warn: Warn;
  report(): MetadataReport;
}

export async function findingAidFrom(options: MetadataOptions): Promise<FindingAid> {
  const warnings = new Set<string>();
  const warn: Warn = (message) => void warnings.add(message);
  const readPaths = pathReader(options, warn);
  const rows = rowMatcher(await sheetsOf(options, warn), warn);
  const byFile = new Map<NamedFile, Description>();
  const byId = new Map<string, Description>();
  return {
    warn,
    match(files) {
      const [fromRows, fromPaths] = [rows.match(files), readPaths(files)];
      for (const [index, file] of files.entries()) {
        const own = {
          fromPath: fromPaths[index] ?? {},
          values: overlay(options.values ?? {}, fromRows.get(file) ?? {}),
        };
        if (options.values || Object.keys(suppliedBy(own)).length > 0) byFile.set(file, own);
      }
    },
    describe(file, id) {
      const own = byFile.get(file);
      if (own === undefined) return null;
      const earlier = byId.get(id) ?? own;
      const disputed = conflicts(suppliedBy(earlier), suppliedBy(own)).join(', ');
      if (disputed)
        warn(
          `${file.relative} is identical to an earlier file but differs in ${disputed}. The earlier values and any restriction apply.`,
        );
      const both = { fromPath: combine(earlier.fromPath, own.fromPath), values: combine(earlier.values, own.values) };
      byId.set(id, both);
      return both;
    },
    report() {
      const all = [...byId.values()].map(suppliedBy);
      return {
        matched: all.length,
        restricted: all.filter(({ restricted }) => restricted).length,
        freeColumns: [...new Set(all.flatMap(({ extra = {} }) => Object.keys(extra)))],
        warnings: [...warnings, ...rows.unmatched().map(unmatchedWarning)],
      };
    },
  };
}

function unmatchedWarning({ place, file, values }: SheetRow): string {
  return `${place}: "${file}" matches no file${values.restricted ? ', so its restriction was not applied' : ''}.`;
}

function sheetsOf({ metadata = [], dateOrder }: MetadataOptions, warn: Warn): Promise<SheetRow[][]> {
  const sheets = typeof metadata === 'string' ? { name: metadata, open: () => createReadStream(metadata) } : metadata;
  return Array.fromAsync([sheets].flat(), async (sheet) =>
    (await import('./sheet.ts')).readSheet(sheet, dateOrder, warn),
  );
}

function pathReader(
  { pathPattern, dateOrder }: MetadataOptions,
  warn: Warn,
): (files: readonly NamedFile[]) => Supplied[] {
  if (pathPattern === undefined) return () => [];
  const cellsOf = compilePattern(pathPattern);
  return (files) => {
    const found = files.map((file) => cellsOf(file) ?? (file.folder ? cellsOf(file.folder) : null));
    const order = dateOrder ?? dateOrderOf(found.map((cells) => cellFor('date', cells ?? [])?.[1] ?? ''));
    return files.map(({ relative }, index) => {
      if (found[index] === null) warn(`${relative} does not match the path pattern.`);
      return valuesOf(found[index] ?? [], order, (message) => warn(`${relative}: ${message}`));
    });
  };
}
