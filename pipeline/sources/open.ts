// Turns a source into a PDF on this machine: unpacks it from its ZIP file, and wraps it if it is a scan.
import { copyFile } from 'node:fs/promises';
import * as z from 'zod';
import { MinutebookError } from '../errors.ts';
import { identify, isIntact } from '../stages/intake.ts';
import type { Original } from '../stages/stage.ts';
import { errnoOf } from '../store/faults.ts';
import { keys } from '../store/keys.ts';
import type { Store } from '../store/store.ts';
import { acquireConverter, type Converter } from './converter.ts';
import type { Source } from './source.ts';

export interface OpenSource {
  readonly original: Original;
  /** Removes its temporary files. Call it exactly once. */
  release(): Promise<void>;
}

interface Target {
  readonly maxBytes: number;
  readonly store?: Store;
}

/** Rejects with a MinutebookError if the source cannot be read. */
export async function openSource(source: Source, target: Target): Promise<OpenSource> {
  const { path, name, relative, kind, file, problem } = source;
  if (problem) throw new MinutebookError(problem.code, problem.message);
  const located = relative !== name && { relative: relative.normalize('NFC') };
  if (file === undefined && kind !== 'scan')
    return { original: { ...(await identify(path, name, target.maxBytes)), ...located }, release: async () => {} };
  const converter = await acquireConverter();
  try {
    const given = await identify(await localFile(source, converter, target), name, target.maxBytes);
    const original = kind === 'scan' ? await pdfOfScan(given, converter, target) : given;
    return { original: { ...original, ...located }, release: converter.release };
  } catch (error) {
    await converter.release();
    if (error instanceof MinutebookError || errnoOf(error) === null) throw error;
    throw new MinutebookError('bad_args', `The file cannot be read (${errnoOf(error)}).`, { cause: error });
  }
}

async function localFile({ path, file, entry }: Source, converter: Converter, { maxBytes }: Target): Promise<string> {
  if (file === undefined) return path;
  const output = converter.temporaryFile();
  if (entry === undefined) await copyFile(file, output);
  else await converter.run(file, { kind: 'unzip', entry, output, maxBytes }, z.undefined());
  return output;
}

/** The store maps each scan to its PDF, so a repeated import decodes nothing and a newer decoder changes no id. */
async function pdfOfScan(scan: Original, converter: Converter, { store, maxBytes }: Target): Promise<Original> {
  const known = store && (await storedPdf(scan, store));
  if (known) return known;
  const output = converter.temporaryFile();
  await converter.run(scan.path, { kind: 'wrap', output, maxBytes }, z.undefined());
  const pdf = await identify(output, scan.name, maxBytes);
  await store?.putIfAbsent(keys.scan(scan.sha256, pdf.sha256), new Uint8Array());
  return pdf;
}

async function storedPdf({ sha256, name }: Original, store: Store): Promise<Original | null> {
  const prefix = keys.scan(sha256, '');
  for await (const { key } of store.list(prefix)) {
    const id = key.slice(prefix.length);
    const pdf = await store.stat(keys.original(id));
    if (pdf !== null && (await isIntact(store, id)))
      return { path: store.filePath(pdf.key) ?? '', name, sha256: id, size: pdf.size, stored: true };
  }
  return null;
}
