// Reads what an earlier export left in a folder: whether it is public, and which files the user has added.

import fs from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { tables } from '#catalogue/tables/tables.ts';
import { parseStored } from '#pipeline/store/objects/json.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isSystemFile } from '#pipeline/system/local-paths.ts';
import { type Audience, outputNotes } from './destination.ts';

/** Every export writes it. No folder without it is replaced. */
export const manifestName = 'export.json';

const table = `(?:${tables.map(({ name }) => name).join('|')})`;
const shard = '[0-9a-f]{2}';
const document = `${shard}/[0-9a-f]{64}`;
const lists = 'lists(?:/[0-9a-f]{16})?';

/** By format, the paths that it writes. A bag lists its payload itself. */
const ownPaths: Readonly<Record<string, string>> = {
  csv: String.raw`${table}\.csv|datapackage\.json`,
  parquet: String.raw`${table}\.parquet`,
  xlsx: String.raw`minutebook\.xlsx`,
  ndjson: String.raw`(?:records|items|passages|replaced)\.ndjson`,
  opensearch: String.raw`index-template\.json|(?:bulk-\d{5}|delete-queries)\.ndjson`,
  meilisearch: String.raw`(?:settings|localized-attributes|deleted)\.json|(?:documents-\d{5}|delete-queries)\.ndjson`,
  typesense: String.raw`schema\.json|documents-\d{5}\.jsonl|delete-filters\.txt|deleted\.ndjson`,
  popolo: String.raw`${document}\.json`,
  'akoma-ntoso': String.raw`${document}\.xml`,
  oparl: String.raw`${document}\.json|${lists}/(?:body|organization|person|meeting|paper)`,
  pdf: String.raw`${document}\.pdf`,
  page: String.raw`${document}/(?:\d{4,6}\.jpg|page/\d{4,6}\.xml)`,
  bagit: String.raw`(?:bagit|bag-info|README|(?:tag)?manifest-sha(?:256|512))\.txt`,
};
const sharedPaths = String.raw`export\.json|(?:withheld|removed|problems)\.ndjson`;
const ownFolder = new RegExp(`^(?:${shard}|${document}(?:/page)?|${lists}|data(?:/.+)?)$`, 'u');

const manifest = z.object({
  format: z.string().refine((name) => Object.hasOwn(ownPaths, name)),
  cursor: z.string(),
  public: z.boolean(),
  onlyCleared: z.boolean().default(false),
});
type Manifest = z.infer<typeof manifest>;

/** Null if the folder has no such file, or that of another program. */
export function readEarlierExport(folder: string): Manifest | null {
  try {
    return manifest.parse(JSON.parse(fs.readFileSync(path.join(folder, manifestName), 'utf8')));
  } catch {
    return null;
  }
}

/** Where the folder of a dataset has its notes. */
export const datasetNotes = '.minutebook/dataset.json';

function outputIn(folder: string): (Audience & { readonly holds: string }) | null {
  if (fs.existsSync(path.join(folder, '.minutebook', 'manifest.ndjson')))
    return { holds: 'website', public: true, onlyCleared: false };
  const notes = path.join(folder, datasetNotes);
  if (fs.existsSync(notes)) return parseStored(outputNotes, fs.readFileSync(notes), notes);
  const earlier = readEarlierExport(folder);
  return earlier && { ...earlier, holds: 'export' };
}

/** Throws `bad_args` if the export would show more than the output that is in `place`. */
export function refuseWider(place: string, earlier: Audience & { readonly holds: string }, audience: Audience): void {
  const refusal = (holds: string, adds: string, remedy: string): MinutebookError =>
    new MinutebookError(
      'bad_args',
      `${place} holds ${holds}, and this export would add ${adds}. ${remedy}, or choose another folder.`,
    );
  if (earlier.onlyCleared && !audience.onlyCleared)
    throw refusal('an export of approved documents', 'others', 'Add --cleared');
  if (earlier.public && !audience.public)
    throw refusal(`a public ${earlier.holds}`, 'closed and masked text', 'Leave out --all');
}

/** The same for a public export, dataset or website in that folder, or above it. */
export function checkAudience(folder: string, audience: Audience): void {
  const earlier = outputIn(folder);
  if (earlier) refuseWider(folder, earlier, audience);
  if (path.dirname(folder) !== folder) checkAudience(path.dirname(folder), audience);
}

/** The paths of all its files, with `/` between folders. */
export const filesBelow = (folder: string): string[] =>
  fs
    .readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => !entry.isDirectory())
    .map((entry) => path.relative(folder, path.join(entry.parentPath, entry.name)).replaceAll(path.sep, '/'));

const pathsOf = (format: string): RegExp =>
  new RegExp(`^(?:${[sharedPaths, ownPaths[format]].filter(Boolean).join('|')})$`, 'u');

/** The files of its export that were saved after the manifest, which is written last. */
export function editedFiles(folder: string): string[] {
  const earlier = readEarlierExport(folder);
  if (!earlier) return [];
  const savedAt = (name: string): number => fs.lstatSync(path.join(folder, name)).mtimeMs;
  const [own, written] = [pathsOf(earlier.format), savedAt(manifestName)];
  return filesBelow(folder).filter((name) => own.test(name) && savedAt(name) > written);
}

/** The paths in `folder` that its export did not write. A folder stands for all in it, unless `next` has it too. */
export function addedFiles(folder: string, next: string): string[] {
  const { format = '' } = readEarlierExport(folder) ?? {};
  const own = pathsOf(format);
  const payload = new Set(format === 'bagit' ? payloadOf(folder) : []);
  const isShared = (name: string): boolean =>
    fs.lstatSync(path.join(next, name), { throwIfNoEntry: false })?.isDirectory() === true;
  const below = (parent: string): string[] =>
    fs.readdirSync(path.join(folder, parent), { withFileTypes: true }).flatMap((entry) => {
      const name = path.posix.join(parent, entry.name);
      if (entry.isDirectory()) return ownFolder.test(name) || isShared(name) ? below(name) : name;
      return own.test(name) || payload.has(name) || isSystemFile(entry.name) ? [] : name;
    });
  return below('');
}

/** Each line has a digest of 64 digits, two spaces and a path. */
function payloadOf(bag: string): string[] {
  const file = path.join(bag, 'manifest-sha256.txt');
  return (fs.existsSync(file) ? fs.readFileSync(file, 'utf8').split('\n') : []).map((line) => line.slice(66));
}
