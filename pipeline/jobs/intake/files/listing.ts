// Lists the PDFs and scans in the files, folders and ZIP files that a user names.

import { isUtf8 } from 'node:buffer';
import type { Stats } from 'node:fs';
import { readdir, realpath, stat } from 'node:fs/promises';
import path from 'node:path';
import {
  type FileKind,
  isJpeg2000,
  isPlainText,
  kindByName,
  kindOf,
  mailExtension,
  mayBeText,
} from '#pipeline/readers/formats/file-kind.ts';
import { headOf, mailError, textFormatOf } from '#pipeline/readers/formats/formats.ts';
import { decodeName } from '#pipeline/readers/formats/name-encoding.ts';
import { wordFormatOf } from '#pipeline/readers/formats/office/word-format.ts';
import { isOwnFolder, skippedOutput } from '#pipeline/readers/formats/own-output.ts';
import { joinPages, withoutJpeg2000Copies } from '#pipeline/readers/formats/page-folders.ts';
import type { Find, Skipped, Source } from '#pipeline/readers/formats/source.ts';
import { isTranscriptionFile, markupExtension, textFolder } from '#pipeline/readers/formats/transcriptions/detect.ts';
import { withTranscriptions } from '#pipeline/readers/formats/transcriptions/pairing.ts';
import { findInNamedZip, findInZip } from '#pipeline/readers/formats/zip-sources.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isHidden, isWebAddress } from '#pipeline/system/local-paths.ts';
import { errnoOf } from '#pipeline/system/system-errors.ts';
import { joinTexts, withText } from './text-files.ts';

export type { Skipped, Source };

export interface Listing {
  /** In the order in which they were named, folders sorted by name. */
  readonly sources: readonly Source[];
  readonly skipped: readonly Skipped[];
}

export interface ListingOptions {
  readonly joinPages?: boolean | undefined;
  /** Also takes the texts in folders and ZIP files that are not Word files. */
  readonly textFiles?: boolean | undefined;
  /** Relative paths start with the name of the given folder. Default: if several are given. */
  readonly prefixed?: boolean | undefined;
  /** False ignores them. */
  readonly transcriptions?: boolean | undefined;
}

/** Real paths of the files and folders so far, so that links lead nowhere twice. */
type Visited = Set<string>;

type Size = Pick<Stats, 'size'>;

/** A path as text, and as the bytes that open it. They differ for an upload, and if a name is not UTF-8. */
interface Place {
  readonly path: string;
  readonly bytes: Buffer;
  readonly isUpload?: true;
  readonly delivery?: string | undefined;
}

/**
 * A file that is named directly is always a source. `except` is a folder to leave out, because a store holds PDFs of its
 * own. Throws `bad_args` for a path that does not exist.
 */
export async function listSources(
  paths: readonly string[],
  except: string | null,
  options: ListingOptions = {},
): Promise<Listing> {
  const finds = await Array.fromAsync(eachSource(paths, except, options.prefixed ?? paths.length > 1, options));
  return listingOf(finds, options);
}

/** Without the unreadable transcriptions beside the file, which must not keep it from being read. */
export async function sourcesOfFile(file: string): Promise<readonly Source[]> {
  const { sources } = await listSources([file], null);
  return sources[0]?.path === file ? sources.filter(({ problem }, i) => i === 0 || !problem) : sources;
}

export function listingOf(found: readonly Find[], options: ListingOptions = {}): Listing {
  const finds = options.joinPages ? joinTexts(joinPages(found)) : found;
  return {
    sources: finds.flatMap((find) => ('source' in find ? [find.source] : [])),
    skipped: finds.flatMap((find) => ('skipped' in find ? [find.skipped] : [])),
  };
}

/** The same as a stream. With `prefixed`, relative paths start with the name of the given folder. */
export async function* eachSource(
  paths: readonly string[],
  except: string | null,
  prefixed: boolean = paths.length > 1,
  options: ListingOptions = {},
): AsyncIterable<Find> {
  const visited: Visited = new Set(except === null ? [] : [await realpath(except, 'latin1')]);
  // A transcription that is named as well is found beside its image first.
  const isMarkup = (given: string): number => Number(options.transcriptions !== false && markupExtension.test(given));
  for (const given of paths.toSorted((one, other) => isMarkup(one) - isMarkup(other))) {
    if (isWebAddress(given)) throw new MinutebookError('bad_args', 'Only `minutebook import` takes a web address.');
    const places = await placesOf(given);
    if (places.length === 0) throw new MinutebookError('bad_args', `There is no file or folder ${given}.`);
    for (const place of places)
      for await (const find of inNamed(visited, place, prefixed, options)) yield await withText(find, options);
  }
}

/** Node.js replaces the bytes of an argument that are not UTF-8, so such a name is looked up in its folder. */
async function placesOf(given: string): Promise<Place[]> {
  if ((await orNull(stat(given))) !== null) return [{ path: given, bytes: Buffer.from(given) }];
  if (!given.includes('\uFFFD') || path.dirname(given) === given) return [];
  const siblings = await Promise.all((await placesOf(path.dirname(given))).map(childrenOf));
  return siblings
    .flatMap((places) => places ?? [])
    .filter(({ bytes }) => path.basename(bytes.toString()) === path.basename(given));
}

async function* inNamed(
  visited: Visited,
  place: Place,
  prefixed: boolean,
  options: ListingOptions,
): AsyncIterable<Find> {
  const stats = await visit(visited, place);
  if (typeof stats === 'string') return yield skip(place, stats);
  const name = path.basename(path.resolve(place.path));
  if (stats.isDirectory())
    return yield* inFolder(visited, { ...place, delivery: place.path }, prefixed ? name : '', options);
  const source = await namedSource({ ...place, delivery: path.dirname(place.path) }, name, stats, options);
  if (source.kind === 'zip') yield* await pair(await findInNamedZip(source, prefixed ? name : '', options), options);
  else if (options.transcriptions === false || mayBeText(name)) yield { source };
  else yield* await pair([{ source }, ...(await namesakesOf(visited, place))], options);
}

/** A file that was named or uploaded directly. Only `place.bytes` is opened. */
export async function namedSource(
  place: Place,
  relative: string,
  size: Size,
  options: ListingOptions,
): Promise<Source> {
  const text = await textAt(place, relative, size);
  const isText = text !== null || (options.transcriptions !== false && (await orNull(isMarkupAt(place))));
  const detected = await orNull(detectKind(place));
  if (detected === null && mailExtension.test(place.path))
    return { ...sourceAt(place, relative, size), problem: mailError() };
  const kind = detected ?? (isText ? 'text' : 'pdf');
  const source = { ...text, ...sourceAt(place, relative, size, kind) };
  return kind === 'text' && text === null ? withOwnPages(source) : source;
}

/** A transcription without an image is linked to itself, because its typeset PDF holds no regions or redactions. */
async function withOwnPages(markup: Source): Promise<Source> {
  const [find] = await withTranscriptions([
    { skipped: { path: markup.path, reason: 'not a PDF by its name' }, markup },
  ]);
  return find?.text ?? markup;
}

export async function pair(finds: Find[], options: ListingOptions): Promise<Find[]> {
  const paired = options.transcriptions === false ? finds : await withTranscriptions(finds);
  return options.joinPages ? paired : withoutJpeg2000Copies(paired);
}

/** Makes `pair` change nothing, for the folders and ZIP files in a folder that is paired as a whole. */
const unpaired: ListingOptions = { transcriptions: false, joinPages: true };

/** The transcriptions that have the name of a file. Its folder is not listed, since a wildcard names every file in it. */
async function namesakesOf(visited: Visited, place: Place): Promise<Find[]> {
  const { dir, name } = path.parse(place.path);
  const names = ['.xml', '.alto.xml', '.page.xml', '.alto', '.hocr', '.html'].map((extension) => name + extension);
  const finds: Find[] = [];
  for (const relative of [...names, `page/${name}.xml`, `alto/${name}.xml`]) {
    const file = path.join(dir, relative);
    const namesake = { path: file, bytes: Buffer.from(file) };
    if (await orNull(isMarkupAt(namesake)))
      finds.push(...(await Array.fromAsync(inChild(visited, namesake, relative, {}))));
  }
  return finds.filter((find) => 'markup' in find);
}

async function* inFolder(
  visited: Visited,
  folder: Place,
  relative: string,
  options: ListingOptions,
): AsyncIterable<Find> {
  const children = await childrenOf(folder);
  if (children === null) return yield skip(folder, 'cannot be opened');
  const names = children.map((child) => path.basename(child.path));
  if (await isOwnFolder(folder.path, names, folder.path === folder.delivery))
    return yield { skipped: skippedOutput(folder.path) };
  async function* inChildren(own: ListingOptions): AsyncIterable<Find> {
    for (const child of children ?? [])
      yield* inChild(visited, child, path.posix.join(relative, path.basename(child.path)), own);
  }
  // Pairing needs the whole folder with its subfolders. Other folders are streamed.
  const mayBeExport = children.some(
    (child) => markupExtension.test(child.path) || textFolder.test(path.basename(child.path)),
  );
  const mayHaveCopies = !options.joinPages && children.some((child) => isJpeg2000(child.path));
  if (!mayHaveCopies && (!mayBeExport || options.transcriptions === false)) return yield* inChildren(options);
  yield* await pair(await Array.fromAsync(inChildren(unpaired)), options);
}

async function* inChild(
  visited: Visited,
  place: Place,
  relative: string,
  options: ListingOptions,
): AsyncIterable<Find> {
  const stats = isHidden(path.basename(place.path)) ? 'hidden' : await visit(visited, place);
  if (typeof stats === 'string') return yield skip(place, stats);
  if (stats.isDirectory()) return yield* inFolder(visited, place, relative, options);
  const kind = await detectKind(place).catch(() => kindByName(place.path) ?? ('cannot be opened' as const));
  if (kind === null && (await orNull(isMarkupAt(place))))
    return yield { ...skip(place, 'not a PDF by its name'), markup: sourceAt(place, relative, stats) };
  if (kind === null || kind === 'cannot be opened') {
    // It may still be named directly, or have a link that ends in .pdf.
    visited.delete(await realpath(place.bytes, 'latin1'));
    const text = kind === null && (await textAt(place, relative, stats));
    return yield { ...skip(place, kind ?? 'not a PDF by its name'), ...(text && { text }) };
  }
  const source = sourceAt(place, relative, stats, kind);
  if (kind === 'zip') yield* await pair(await findInZip(source, relative), options);
  else yield { source };
}

function sourceAt(
  { path: file, bytes, isUpload }: Place,
  relative: string,
  { size }: Size,
  kind?: Source['kind'],
): Source {
  return {
    path: file,
    name: path.basename(file),
    relative,
    size,
    ...(kind && { kind }),
    ...((isUpload || !isUtf8(bytes)) && { file: bytes }),
  };
}

async function textAt(place: Place, relative: string, stats: Size): Promise<Source | null> {
  if (isPlainText(place.path)) return sourceAt(place, relative, stats);
  const head = kindByName(place.path) ? null : await orNull(headOf(place.bytes));
  const wordFormat = head && wordFormatOf(place.path, head);
  if (wordFormat) return { ...sourceAt(place, relative, stats), isFormatted: true, wordFormat };
  const format = head && textFormatOf(place.path, head);
  const delivery = format === 'html' && place.delivery;
  return format ? { ...sourceAt(place, relative, stats), isFormatted: true, ...(delivery && { delivery }) } : null;
}

async function detectKind(place: Place): Promise<FileKind | null> {
  return kindByName(place.path) === 'pdf' ? 'pdf' : kindOf(place.path, await headOf(place.bytes));
}

async function isMarkupAt(place: Place): Promise<boolean> {
  if (!markupExtension.test(place.path) || !(await stat(place.bytes)).isFile()) return false;
  return isTranscriptionFile(place.path, await headOf(place.bytes));
}

function skip(place: Place, reason: Skipped['reason']): { skipped: Skipped } {
  return { skipped: { path: place.path, reason } };
}

/** Follows links. Returns the reason if the place must be skipped. */
async function visit(visited: Visited, { bytes }: Place): Promise<Stats | Skipped['reason']> {
  const stats = await orNull(stat(bytes));
  if (stats === null) return 'cannot be opened';
  if (!stats.isFile() && !stats.isDirectory()) return 'not a file';
  const real = await realpath(bytes, 'latin1');
  if (visited.has(real)) return 'seen already';
  visited.add(real);
  return stats;
}

async function childrenOf(folder: Place): Promise<Place[] | null> {
  const names = await orNull(readdir(folder.bytes, 'buffer'));
  const placeOf = (name: Buffer): Place => ({
    path: path.join(folder.path, decodeName(name, 'windows-1252')),
    bytes: Buffer.concat([folder.bytes, Buffer.from(path.sep), name]),
    delivery: folder.delivery,
  });
  return names?.map(placeOf).sort((one, other) => (one.path < other.path ? -1 : 1)) ?? null;
}

/** Null after a file system error. */
function orNull<Value>(pending: Promise<Value>): Promise<Value | null> {
  return pending.catch((error: unknown) => {
    if (errnoOf(error) === null) throw error;
    return null;
  });
}
