// Lists ZIP files and unpacks single entries. The name of an entry is never used as a path.

import { randomUUID } from 'node:crypto';
import { closeSync, createWriteStream, openSync, rmSync, statSync } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { crc32 } from 'node:zlib';
import yauzl, { type Entry, type ZipFile } from 'yauzl';
import { memoised } from '#extractors/text/memoised.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isHidden } from '#pipeline/system/local-paths.ts';
import { isPlainText, kindByName, kindOf } from '../file-kind.ts';
import { textFormatOf } from '../formats.ts';
import { sourceLimits as limits } from '../limits.ts';
import type { Operation, ZipEntry } from '../messages.ts';
import { decodeName } from '../name-encoding.ts';
import { wordFormatOf } from '../office/word-format.ts';
import { pathSegments } from '../source.ts';
import { isTranscriptionFile, markupHeadBytes } from '../transcriptions/detect.ts';
import { checkSize, problemOf } from './problems.ts';

interface Zip extends Disposable {
  readonly reader: ZipFile;
  readonly entries: readonly Entry[];
}

/** What a ZIP file and those nested in it may still contain. */
interface Budget {
  entries: number;
  bytes: number;
  progress(): void;
}

const unicodePathField = 0x7075;
const unixSymbolicLink = 0xa;

const exceeded = (what: string): MinutebookError =>
  new MinutebookError('limit', `The ZIP file ${what}. If you trust it, unpack it and import the folder.`);
const notZip = 'it is incomplete, split into parts or not a ZIP file';
const tooMany = `has more than ${limits.zipEntries.toLocaleString('en')} entries`;

/** Sorted by path, like a folder. */
export async function listZip(file: Buffer, progress: () => void): Promise<ZipEntry[]> {
  using zip = await openZip(file);
  const bytes = Math.max(limits.zipFreeBytes, limits.zipRatio * zip.reader.fileSize);
  const entries = await Array.fromAsync(
    walk(zip, { path: '', entry: [] }, { entries: limits.zipEntries, bytes, progress }),
  );
  const order = ({ path }: ZipEntry): string => path.replaceAll('/', '\0');
  return entries.sort((one, other) => (order(one) < order(other) ? -1 : 1));
}

async function* walk(zip: Zip, parent: Pick<ZipEntry, 'path' | 'entry'>, budget: Budget): AsyncIterable<ZipEntry> {
  // The declared sizes can be relied on, because yauzl stops an entry that exceeds its own.
  budget.bytes -= zip.entries.reduce((sum, { uncompressedSize }) => sum + uncompressedSize, 0);
  budget.entries -= zip.entries.length;
  if (budget.bytes < 0) throw exceeded(`unpacks to more than ${limits.zipRatio} times its size`);
  if (budget.entries < 0) throw exceeded(tooMany);
  for (const [index, entry] of zip.entries.entries()) {
    const name = nameOf(entry);
    if (/[/\\]$/.test(name)) continue;
    budget.progress();
    const found = { path: `${parent.path}/${name}`, entry: [...parent.entry, index], size: entry.uncompressedSize };
    try {
      const detected = await kindOfEntry(zip, entry, name);
      if (detected.kind !== 'zip') yield { ...found, ...detected };
      else if (found.entry.length >= limits.zipDepth) throw exceeded(`is nested more than ${limits.zipDepth} deep`);
      else {
        using nested = await openNested(zip, entry);
        yield* walk(nested, found, budget);
      }
    } catch (error) {
      if (Math.min(budget.bytes, budget.entries) < 0) throw error;
      yield { ...found, kind: 'zip', problem: problemOf(error, 'ZIP entry') };
    }
  }
}

/** macOS writes UTF-8 without saying so, and Windows writes its DOS code page. */
function nameOf({ fileNameRaw, extraFields, generalPurposeBitFlag }: Entry): string {
  return extraFields.some(({ id }) => id === unicodePathField)
    ? yauzl.getFileNameLowLevel(generalPurposeBitFlag, fileNameRaw, extraFields, false)
    : decodeName(fileNameRaw, 'cp850');
}

type Detected = Pick<ZipEntry, 'kind' | 'wordFormat'>;

async function kindOfEntry({ reader }: Zip, entry: Entry, name: string): Promise<Detected> {
  if (pathSegments(name).some(isHidden)) return { kind: 'hidden' };
  if (entry.externalFileAttributes >>> 28 === unixSymbolicLink) return { kind: 'not a file' };
  if (kindByName(name) === 'pdf') return { kind: 'pdf' };
  for await (const head of contentOf(reader, entry)) return detect(name, head);
  return detect(name, Buffer.alloc(0));
}

function detect(name: string, head: Buffer): Detected {
  const kind = kindOf(name, head) ?? (isTranscriptionFile(name, head) ? 'markup' : null);
  if (kind) return { kind };
  const wordFormat = wordFormatOf(name, head.subarray(0, markupHeadBytes));
  if (wordFormat) return { kind: 'formatted', wordFormat };
  if (textFormatOf(name, head)) return { kind: 'formatted' };
  return { kind: isPlainText(name) ? 'text' : 'not a PDF by its name' };
}

/** Returns a function that unpacks an entry by its name, in any case. Those that it reads must fit into `maxBytes`. */
export async function entryReader(
  bytes: Buffer,
  maxBytes: number,
): Promise<(name: string) => Promise<Buffer | undefined>> {
  const reader = await yauzl.fromBufferPromise(bytes, { decodeStrings: false }).catch(() => {
    throw new Error(notZip);
  });
  if (reader.entryCount > limits.zipEntries) throw exceeded(tooMany);
  const entries = new Map(
    await Array.fromAsync(
      reader.eachEntry(),
      (entry) => [nameOf(entry).replaceAll('\\', '/').toLowerCase(), entry] as const,
    ),
  );
  let size = 0;
  return async (name) => {
    const entry = entries.get(name.toLowerCase());
    size += entry?.uncompressedSize ?? 0;
    if (size > maxBytes)
      throw new MinutebookError('limit', `The text unpacks to more than ${maxBytes / 2 ** 20} MiB. Split it.`);
    return entry && Buffer.concat(await Array.fromAsync(contentOf(reader, entry)));
  };
}

/** The ZIP files around the last entry, outermost first. They stay open, since the next entry is usually beside it. */
const opened: { readonly key: string; readonly zip: Zip }[] = [];

export async function unzipEntry(file: Buffer, request: Extract<Operation, { kind: 'unzip' }>): Promise<void> {
  const { zip, entry } = await entryAt(file, request.entry);
  checkSize(entry.uncompressedSize, request.maxBytes, 'file');
  await pipeline(contentOf(zip.reader, entry), createWriteStream(request.output));
}

const pathOf = (entry: Entry): string => pathSegments(nameOf(entry)).join('/');
const entriesByPath = memoised((zip: Zip) => new Map(zip.entries.map((entry) => [pathOf(entry).toLowerCase(), entry])));

/** The path of an entry, and a function that reads the other files of the same ZIP file by theirs, in any case. */
export async function siblingsOf(
  file: Buffer,
  indexes: readonly number[],
): Promise<{ page: string; read(path: string, maxBytes: number): Promise<Buffer | undefined> }> {
  const { zip, entry } = await entryAt(file, indexes);
  const read = async (path: string, maxBytes: number): Promise<Buffer | undefined> => {
    const found = entriesByPath(zip).get(path.normalize().toLowerCase());
    if (!found || found.uncompressedSize > maxBytes || found.externalFileAttributes >>> 28 === unixSymbolicLink)
      return undefined;
    return Buffer.concat(await Array.fromAsync(contentOf(zip.reader, found)));
  };
  return { page: pathOf(entry), read };
}

/** `indexes` are those in the ZIP file and then in each nested one. */
async function entryAt(file: Buffer, indexes: readonly number[]): Promise<{ zip: Zip; entry: Entry }> {
  const { size, mtimeMs } = statSync(file);
  let zip = await cached(0, `${file.toString('hex')} ${size} ${mtimeMs}`, () => openZip(file));
  for (const [level, index] of indexes.entries()) {
    const entry = zip.entries[index];
    if (entry === undefined) break;
    if (level === indexes.length - 1) return { zip, entry };
    zip = await cached(level + 1, String(index), () => openNested(zip, entry));
  }
  throw new Error('the ZIP file changed during the import');
}

async function cached(level: number, key: string, open: () => Promise<Zip>): Promise<Zip> {
  if (opened[level]?.key === key) return opened[level].zip;
  for (const { zip } of opened.splice(level)) zip[Symbol.dispose]();
  const zip = await open();
  opened.push({ key, zip });
  return zip;
}

async function openZip(file: Buffer | string): Promise<Zip> {
  const descriptor = openSync(file, 'r');
  const reader = await yauzl.fromFdPromise(descriptor, { decodeStrings: false, autoClose: false }).catch(() => {
    closeSync(descriptor);
    throw new Error(notZip);
  });
  try {
    if (reader.entryCount > limits.zipEntries) throw exceeded(tooMany);
    return { reader, entries: await Array.fromAsync(reader.eachEntry()), [Symbol.dispose]: () => reader.close() };
  } catch (error) {
    reader.close();
    throw error;
  }
}

/** The temporary file is unlinked at once, and lasts as long as it is open. */
async function openNested({ reader }: Zip, entry: Entry): Promise<Zip> {
  const file = randomUUID();
  try {
    await pipeline(contentOf(reader, entry), createWriteStream(file));
    return await openZip(file);
  } finally {
    rmSync(file, { force: true });
  }
}

async function* contentOf(reader: ZipFile, entry: Entry): AsyncIterable<Buffer> {
  if (entry.isEncrypted()) throw new MinutebookError('encrypted', 'The ZIP entry opens only with a password.');
  if (!entry.canDecodeFileData())
    throw new Error(`compression method ${entry.compressionMethod} is not supported. Unpack the ZIP file first`);
  let checksum = 0;
  for await (const chunk of await reader.openReadStreamPromise(entry)) {
    checksum = crc32(chunk, checksum);
    yield chunk;
  }
  if (checksum !== entry.crc32) throw new Error('its checksum is wrong');
}
