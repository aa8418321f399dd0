// Reads pages of stored files again, and saves each file's readings as one correction.
import PQueue from 'p-queue';
import { isSameInk } from '#extractors/annotations/scan-places.ts';
import { rereadings } from '#extractors/annotators/corrections/log.ts';
import { markedPlaces } from '#pipeline/public/markers.ts';
import { readAgain } from '#pipeline/public/meeting-pages.ts';
import type { OcrPage } from '#pipeline/readers/ocr/ocr-page.ts';
import { type OcrPool, openOcrPool } from '#pipeline/readers/ocr/pool.ts';
import { storeRereading } from '#pipeline/readers/ocr/rereadings.ts';
import { optionsOfVersion } from '#pipeline/stages/edits/stored-options.ts';
import { appendInput } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { type DocumentState, documentState, meetingsOf, readRecord } from '#pipeline/store/records/repository.ts';
import { baseVersion } from '#pipeline/store/records/versions.ts';
import type { AutoEngine } from '#pipeline/system/config/ocr-models/engine-choice.ts';
import { requirePaddleModels } from '#pipeline/system/config/ocr-models/installed.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { scanCorrectionVersion } from '#schemas/edits/correction.ts';
import type { Evidence } from '#schemas/evidence.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { Archive } from './corrections/save.ts';
import type { FilePages } from './poor-pages.ts';

export interface RereadOptions {
  readonly author: string;
  /** Defaults to `paddle`. */
  readonly engine?: AutoEngine;
  /** Pages that are read at the same time. */
  readonly jobs: number;
  readonly signal: AbortSignal;
  /** Called once for each page, when it is read or given up. */
  onPage(): void;
}

export interface RereadFile extends FilePages {
  /** Why some or all of the wanted pages keep their text. `pages` are the others. */
  readonly problem: string | null;
}

/**
 * A file that fails does not stop the others. After the signal, the unfinished files are left out, and their finished
 * pages stay in the cache. Throws `bad_args` if the models are missing.
 */
export async function rereadFiles(
  archive: Archive,
  files: readonly FilePages[],
  options: RereadOptions,
): Promise<RereadFile[]> {
  const { jobs, signal, onPage, engine = 'paddle' } = options;
  if (engine === 'paddle') requirePaddleModels();
  // One pool for each set of limits with which files were imported.
  const pools = new Map<string, Promise<OcrPool>>();
  const rereadOne = async (file: FilePages): Promise<RereadFile[]> => {
    const waiting = new Set(file.pages);
    try {
      signal.throwIfAborted();
      const state = await documentState(archive.store, file.id);
      const records = await recordsOf(archive.store, state);
      checkPages(records, file.pages);
      const configuration = await optionsOfVersion(archive.store, state.record?.version);
      const limits = configuration.ocrLimits ?? {};
      const pool = pools.get(JSON.stringify(limits)) ?? openOcrPool({ size: jobs, limits });
      pools.set(JSON.stringify(limits), pool);
      const recognise: OcrPool['recognise'] = async (request) => {
        const found = await (await pool).recognise(request, signal);
        if (waiting.delete(request.page)) onPage();
        return found;
      };
      const found = await readAgain(archive.store, state, file.pages, recognise, configuration, engine);
      return [await save(archive, file, found, records, options.author)];
    } catch (error) {
      if (signal.aborted) return [];
      if (!(error instanceof MinutebookError)) throw error;
      return [{ id: file.id, name: file.name, pages: [], problem: error.message }];
    } finally {
      if (!signal.aborted) waiting.forEach(onPage);
    }
  };
  try {
    return (await new PQueue({ concurrency: jobs }).addAll(files.map((file) => () => rereadOne(file)))).flat();
  } finally {
    await Promise.allSettled(Array.from(pools.values(), async (pool) => (await pool).close()));
  }
}

async function recordsOf(store: Store, file: DocumentState): Promise<MinutesRecord[]> {
  const meetings = file.record ? await meetingsOf(store, file, baseVersion(file.record.version)) : [];
  return (await Array.fromAsync(meetings, ({ record }) => readRecord(store, record))).flatMap(
    (one) => one?.record ?? [],
  );
}

function checkPages(records: readonly MinutesRecord[], numbers: readonly number[]): void {
  const pages = records.flatMap(({ extraction }) => extraction.pages);
  for (const number of numbers) {
    const page = pages.find((each) => each.number === number);
    if (!page) throw new MinutebookError('bad_args', `The file has no page ${number}.`);
    if (page.transcription)
      throw new MinutebookError('bad_args', `Page ${number} has a transcription. Correct its lines instead.`);
  }
}

async function save(
  { store, rebuilder }: Archive,
  { id, name, pages: wanted }: FilePages,
  found: readonly OcrPage[],
  records: readonly MinutesRecord[],
  author: string,
): Promise<RereadFile> {
  const marked = records.flatMap(markedPlaces).flatMap(({ evidence = [] }) => evidence);
  const usable = found.filter(({ failed, words }) => failed === null && words.length > 0);
  const read = await Array.fromAsync(usable, async (one) => ({
    page: one.page,
    content: await storeRereading(store, id, withMarkers(one, marked)),
  }));
  if (read.length > 0) {
    await appendInput(store, id, (inputs) => {
      const known = rereadings(inputs);
      const pages = read.filter(({ page, content }) => known.get(page) !== content);
      const signature = { formatVersion: scanCorrectionVersion, author, time: new Date().toISOString() };
      return pages.length === 0
        ? null
        : { kind: 'correction', at: null, data: { ...signature, changes: [{ op: 'reread', pages }] } };
    });
    await rebuilder.rebuild(id);
  }
  const pages = read.map(({ page }) => page);
  const unread = wanted
    .filter((page) => !pages.includes(page))
    .map((page) => `${page} (${found.find((one) => one.page === page)?.failed ?? 'no text found'})`);
  return { id, name, pages, problem: unread.length > 0 ? `These pages keep their text: ${unread.join(', ')}.` : null };
}

/** Words that wait for a decision keep waiting, even if the new reading does not notice the marker. */
function withMarkers(page: OcrPage, marked: readonly Evidence[]): OcrPage {
  const boxes = marked.flatMap((each) => (each.page === page.page ? [each.box] : []));
  const words = page.words.map((word) =>
    boxes.some((box) => isSameInk(box, word.box)) ? { ...word, underMarker: true as const } : word,
  );
  return { ...page, words };
}
