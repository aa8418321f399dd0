// Stores a transcription as an input of its file. The input lists the pages; their text and their files are objects of their own.

import { hash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';
import { gunzipSync, gzipSync } from 'node:zlib';
import PQueue from 'p-queue';
import * as z from 'zod';
import { lineCorrections, rereadings } from '#extractors/annotators/corrections/log.ts';
import { readRereading } from '#pipeline/readers/ocr/rereadings.ts';
import { appendInput } from '#pipeline/store/edits/repository.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Body, Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';
import { type Companions, machineTranscription, pageTranscription } from '#schemas/pages.ts';
import { type TranscribedPage, transcribedPage } from './model.ts';

/** Each waits for the disk or the network, and a volume has thousands. */
const writesAtOnce = 8;

const sha256 = z.string().regex(/^[0-9a-f]{64}$/);

const pageEntry = pageTranscription.extend({
  sha256,
  page: z.int().positive(),
  /** The pages that the PDF must have, if they were matched by their order. */
  pageCount: z.int().positive().optional(),
  /** The hash of the parsed page. */
  content: sha256,
  machine: machineTranscription.optional(),
  /** In a run without a store: the parsed page itself, in base64. */
  inline: z.string().optional(),
});
export type PageEntry = z.infer<typeof pageEntry>;

const transcriptionInput = z.strictObject({
  formatVersion: z.literal(1),
  pages: z.array(pageEntry),
  /** Of a web page, whose text they decide as a transcription does that of a scan. Gzipped JSON, in base64. */
  styleSheets: z.string().optional(),
  /** Of a file that LibreOffice has converted: the PDF that is read in place of its cover, in base64. */
  conversion: z.string().optional(),
});

export interface NewPage {
  readonly entry: PageEntry;
  readonly bytes: Buffer;
  /** Where its file can be read, or its bytes. */
  readonly file: string | Buffer;
  /** That file's place for messages and logs. */
  readonly path: string;
  /** If set, it is stored only while the page still has this `content`, or with null, no transcription. */
  readonly over?: string | null;
}

export function packed(entry: Omit<PageEntry, 'content'>, json: string): Pick<NewPage, 'entry' | 'bytes'> {
  // A copy, because zlib returns a view of a buffer of 16 kB.
  const bytes = Buffer.from(gzipSync(json, { level: 1 }));
  return { entry: { ...entry, content: hash('sha256', json) }, bytes };
}

export const isEmpty = ({ regions, blackened }: TranscribedPage): boolean => regions.length === 0 && !blackened;

/** For the run log. */
export function pathsOf(pages: readonly NewPage[] = []): string[] | undefined {
  return pages.length > 0 ? [...new Set(pages.map(({ path }) => path))] : undefined;
}

export const isTranscription = ({ kind }: DocumentInput): boolean => kind === 'transcription';

export const entriesOf = (input: DocumentInput | undefined): PageEntry[] => dataOf(input).pages;

export function companionsIn(inputs: readonly DocumentInput[]): Companions {
  const { styleSheets, conversion } = dataOf(inputs.findLast(isTranscription));
  return { styleSheets, conversion };
}

function dataOf(input: DocumentInput | undefined): z.infer<typeof transcriptionInput> {
  if (input === undefined) return { formatVersion: 1, pages: [] };
  const parsed = transcriptionInput.safeParse(input.data);
  if (parsed.success) return parsed.data;
  throw new MinutebookError(
    'store_corrupt',
    `Input ${input.number} is not a transcription that this version can read.`,
  );
}

/** Identifies the transcription in force and the corrected lines; empty if there are none. */
export function transcriptionKey(inputs: readonly DocumentInput[]): string {
  const input = inputs.findLast(isTranscription);
  const { numbers } = lineCorrections(inputs);
  return input || numbers.length > 0 ? hash('sha256', JSON.stringify([input, numbers])) : '';
}

/** Pages that are not among the new ones keep their earlier transcription. True if anything changed. */
export async function supplyTranscription(store: Store, id: string, pages: readonly NewPage[] = []): Promise<boolean> {
  if (pages.length === 0) return false;
  const objects = new Map<string, Body>();
  for (const { entry, bytes, file } of pages) {
    objects.set(keys.transcriptionFile(id, entry.sha256), typeof file === 'string' ? () => readFile(file) : file);
    objects.set(keys.transcribedPage(id, entry.content), bytes);
  }
  const writes = Array.from(
    objects,
    ([key, body]) =>
      () =>
        store.putIfAbsent(key, body),
  );
  await new PQueue({ concurrency: writesAtOnce }).addAll(writes);
  const appended = await appendInput(store, id, (inputs) => {
    const earlier = entriesOf(inputs.findLast(isTranscription));
    const byPage = new Map(earlier.map((entry) => [entry.page, entry]));
    for (const page of pages) if (replaces(page, byPage.get(page.entry.page))) byPage.set(page.entry.page, page.entry);
    const merged = [...byPage.values()].sort((one, other) => one.page - other.page);
    if (isDeepStrictEqual(merged, earlier)) return null;
    return { kind: 'transcription', at: null, data: { ...dataOf(inputs.findLast(isTranscription)), pages: merged } };
  });
  return appended !== null;
}

/**
 * A web page that is imported again without its style sheets keeps them. The first conversion of a file stays, because
 * corrections refer to its pages. True if anything changed.
 */
export async function supplyCompanions(store: Store, id: string, companions: Companions = {}): Promise<boolean> {
  const { styleSheets, conversion } = companions;
  if (styleSheets === undefined && conversion === undefined) return false;
  const appended = await appendInput(store, id, (inputs) => {
    const earlier = dataOf(inputs.findLast(isTranscription));
    const data = { ...(conversion && { conversion }), ...earlier, ...(styleSheets && { styleSheets }) };
    return isDeepStrictEqual(data, earlier) ? null : { kind: 'transcription', at: null, data };
  });
  return appended !== null;
}

/** An export has an empty file for each page that nobody has transcribed, which must not undo a model's work. */
function replaces({ bytes, over }: NewPage, earlier: PageEntry | undefined): boolean {
  if (over !== undefined) return over === (earlier?.content ?? null);
  if (!earlier?.machine) return true;
  const { data } = transcribedPage.safeParse(JSON.parse(gunzipSync(bytes).toString()));
  return data !== undefined && !isEmpty(data);
}

/** For a run without a store. */
export function inlineInputs(
  pages: readonly NewPage[] = [],
  { styleSheets, conversion }: Companions = {},
): Omit<DocumentInput, 'number'>[] {
  const entries = pages.map(({ entry, bytes }) => ({ ...entry, inline: bytes.toString('base64') }));
  const data = {
    formatVersion: 1,
    pages: entries,
    ...(styleSheets && { styleSheets }),
    ...(conversion && { conversion }),
  };
  return entries.length > 0 || styleSheets || conversion ? [{ kind: 'transcription', at: null, data }] : [];
}

/** Throws `store_corrupt` if it is missing or damaged. */
export async function readTranscribedPage(store: Store, id: string, entry: PageEntry): Promise<TranscribedPage> {
  const key = keys.transcribedPage(id, entry.content);
  const bytes = entry.inline === undefined ? await store.get(key) : Buffer.from(entry.inline, 'base64');
  try {
    const json = gunzipSync(bytes ?? '').toString();
    if (hash('sha256', json) === entry.content) return transcribedPage.parse(JSON.parse(json));
  } catch {
    // Reported below, like a wrong hash.
  }
  throw new MinutebookError('store_corrupt', `The transcription of page ${entry.page} is missing or damaged: ${key}.`);
}

/** The keys of the objects that the transcription and the rereadings in force need, and that are missing or damaged. */
export async function* damagedObjects(
  store: Store,
  id: string,
  inputs: readonly DocumentInput[],
): AsyncIterable<string> {
  const entries = entriesOf(inputs.findLast(isTranscription));
  for (const entry of entries)
    if ((await orCorruption(readTranscribedPage(store, id, entry))) instanceof Error)
      yield keys.transcribedPage(id, entry.content);
  for (const content of rereadings(inputs).values())
    if ((await orCorruption(readRereading(store, id, content))) instanceof Error) yield keys.rereadPage(id, content);
  for (const digest of new Set(entries.map((entry) => entry.sha256))) {
    const bytes = await orCorruption(store.get(keys.transcriptionFile(id, digest)));
    if (!(bytes instanceof Uint8Array) || hash('sha256', bytes) !== digest) yield keys.transcriptionFile(id, digest);
  }
}
