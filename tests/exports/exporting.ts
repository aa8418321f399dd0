// Runs an export of invented records into a folder of its own, and reads back what was written.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import type { Selection } from '#exports/export.ts';
import { type ExportSummary, exportStore } from '#exports/export.ts';
import type { ExportSettings } from '#exports/format.ts';
import { exportFormats } from '#exports/formats.ts';
import { everything } from '#exports/selection/filter.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { withBoundary } from '../protected.ts';

export const selection: Selection = { filter: everything, onlyPublic: false, since: null };

/** The public formats that need only records. Bags, PDFs and PAGE XML need originals, and have tests of their own. */
export const publicFormats = exportFormats
  .filter(({ name, refuses }) => !refuses?.public && name !== 'pdf' && name !== 'page')
  .map(({ name }) => name);

export interface Exported {
  readonly folder: string;
  readonly summary: ExportSummary;
  readonly problems: readonly string[];
  /** Content of every file by its name, with `/` between folders. */
  readonly files: ReadonlyMap<string, Buffer>;
  /** A file that must be there, as text. */
  text(name: string): string;
}

let folders: string[] = [];

export function emptyFolder(): string {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-export-'));
  folders.push(folder);
  return folder;
}

/** A store in memory has no folder, so its catalogue would go into the user's cache. */
export const newCatalogue = (): string => path.join(emptyFolder(), 'catalogue.sqlite');

/** For the end of every test file that asks for folders or exports. */
export function removeFolders(): void {
  for (const folder of folders) fs.rmSync(folder, { recursive: true, force: true });
  folders = [];
}

export async function exported(
  store: Store,
  format: string,
  more: Partial<Selection> = {},
  catalogue = newCatalogue(),
  protect = withBoundary(store).protect,
  settings: Partial<ExportSettings> = {},
): Promise<Exported> {
  const out = path.join(emptyFolder(), 'out');
  const chosen = exportFormats.find(({ name }) => name === format);
  if (chosen === undefined) throw new Error(`There is no format ${format}.`);
  const problems: string[] = [];
  const summary = await exportStore({
    store,
    protect,
    catalogue,
    format: chosen,
    selection: { ...selection, ...more },
    settings: {
      baseUrl: 'https://example.org/oparl/',
      timeZone: 'Europe/Copenhagen',
      onProblem: (message) => void problems.push(message),
      ...settings,
    },
    out,
    signal: new AbortController().signal,
  });
  const files = filesIn(out);
  return {
    folder: out,
    summary,
    problems,
    files,
    text(name) {
      const content = files.get(name);
      if (content === undefined) throw new Error(`${name} was not written, only ${[...files.keys()].join(', ')}.`);
      return content.toString();
    },
  };
}

function filesIn(folder: string): ReadonlyMap<string, Buffer> {
  const names = fs.readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  return new Map(
    names.map((entry) => {
      const file = path.join(entry.parentPath, entry.name);
      return [path.relative(folder, file).split(path.sep).join('/'), fs.readFileSync(file)];
    }),
  );
}

/** All text of an export: that of its files, and for Parquet what an independent reader finds in them. */
export async function everyWord(format: string, { files, folder }: Exported): Promise<string> {
  const plain = [...files].map(([name, content]) => (name.endsWith('.xlsx') ? name : `${name}\n${content.toString()}`));
  const workbook = files.get('minutebook.xlsx');
  if (workbook) plain.push(...Object.values(unzipSync(workbook)).map((part) => strFromU8(part)));
  if (format !== 'parquet') return plain.join('\n');
  const { parquetRows } = await import('./duck.ts');
  const tables = [...files.keys()].filter((name) => name.endsWith('.parquet'));
  const rows = await Promise.all(tables.map((name) => parquetRows(path.join(folder, name))));
  return [...plain, JSON.stringify(rows)].join('\n');
}
