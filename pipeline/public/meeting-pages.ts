// Loads the pages and inputs of a stored meeting, for review, learning and model requests.
import { sliceDocument } from '#extractors/meetings/slice.ts';
import { pageReading, reading } from '#pipeline/pipeline.ts';
import { openReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';
import { transcriptionKey } from '#pipeline/readers/formats/transcriptions/repository.ts';
import type { OcrPage } from '#pipeline/readers/ocr/ocr-page.ts';
import { type OcrPool, openOcrPool } from '#pipeline/readers/ocr/pool.ts';
import { newReading } from '#pipeline/stages/edits/kept-scans.ts';
import { inputsIn } from '#pipeline/stages/edits/plan.ts';
import { routeCorrections } from '#pipeline/stages/edits/routing.ts';
import { optionsOfVersion } from '#pipeline/stages/edits/stored-options.ts';
import { openFetching } from '#pipeline/stages/fetched-original.ts';
import { processPages } from '#pipeline/stages/ocr.ts';
import type { Carried, Context, Pipeline } from '#pipeline/stages/stage.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import { type DocumentState, documentState, listedMeetings } from '#pipeline/store/records/repository.ts';
import { describeBuild } from '#pipeline/system/config/build.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import type { AutoEngine } from '#pipeline/system/config/ocr-models/engine-choice.ts';
import { stageLabels } from '#pipeline/system/config/stage-versions.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isReadOnly } from '#pipeline/system/system-errors.ts';
import type { DocumentInput, MeetingRange, NewInput } from '#schemas/edits/input.ts';
import type { ReadDocument } from '#schemas/pages.ts';

export interface StoredMeeting {
  readonly fileId: string;
  /** Null if the meeting is the whole file. */
  readonly range: MeetingRange | null;
  /** Their layout has the text of the current record, unless an older pipeline made that record. */
  readonly pages: ReadDocument;
  readonly inputs: readonly DocumentInput[];
}

/** The file that was read last: the meetings of a volume are usually wanted one after another. */
const lastRead = new WeakMap<Store, { readonly key: string; readonly pages: Promise<ReadDocument> }>();

/** Uses the page and OCR caches, and the sandbox for what they lack. Throws `bad_args` if there is no record. */
export async function readMeeting(store: Store, id: string): Promise<StoredMeeting> {
  const document = await documentState(store, id);
  const { fileId, record } = document;
  if (record === null) throw new MinutebookError('bad_args', `Document ${id} has no record.`);
  const range = (await listedMeetings(store, document)).find((meeting) => meeting.id === id)?.range ?? null;
  const all = await readInputs(store, fileId);
  const pages = await cachedPages(
    store,
    document,
    await optionsOfVersion(store, record.version),
    transcriptionKey(all),
  );
  if (range === null) return { fileId, range, pages, inputs: inputsIn(range, all) };
  const slice = sliceDocument(pages, range);
  const inputs = inputsIn(range, routeCorrections(all, slice.info.slice?.origins ?? [])(range));
  return { fileId, range, pages: slice, inputs };
}

/** The pages of the whole file that holds a document, also if it has other meetings. */
export async function readFilePages(store: Store, id: string): Promise<ReadDocument> {
  const document = await documentState(store, id);
  return readPages(store, document, await optionsOfVersion(store, document.record?.version), pageReading);
}

function cachedPages(
  store: Store,
  document: DocumentState,
  configuration: Configuration,
  transcription: string,
): Promise<ReadDocument> {
  const key = JSON.stringify([document.fileId, configuration, transcription]);
  const last = lastRead.get(store);
  if (last?.key === key) return last.pages;
  const pages = readPages(store, document, configuration, pageReading);
  lastRead.set(store, { key, pages });
  pages.catch(() => lastRead.delete(store));
  return pages;
}

/** The pages of a meeting as they would be with one more input. */
export async function previewPages(
  store: Store,
  id: string,
  range: MeetingRange | null,
  input: NewInput,
): Promise<ReadDocument> {
  const document = await documentState(store, id);
  const stored = await readInputs(store, document.fileId);
  const inputs = [...stored, { ...input, number: (stored.at(-1)?.number ?? 0) + 1 }];
  const configuration = await optionsOfVersion(store, document.record?.version);
  const pages = await readPages(store, document, configuration, pageReading, inputs);
  return range ? sliceDocument(pages, range) : pages;
}

/** The pages of a file before OCR, also if its import failed after that. */
export async function readJudgedPages(store: Store, file: DocumentState): Promise<ReadDocument['pages']> {
  const configuration = await optionsOfVersion(store, (file.record ?? file.failure)?.version);
  return (await readPages(store, file, configuration, reading)).document.pages;
}

/** Some pages of a file as an engine reads them today. `recognise` runs it, and its results are cached. */
export function readAgain(
  store: Store,
  file: DocumentState,
  numbers: readonly number[],
  recognise: Context['recognise'],
  own: Configuration,
  ocrEngine: AutoEngine,
): Promise<readonly OcrPage[]> {
  const stages = reading.to({
    async run({ original, content }, context): Promise<Carried<readonly OcrPage[]>> {
      const configuration: Configuration = { ...own, ocr: 'force', ocrEngine };
      const anew = { ...context, configuration, build: describeBuild(stageLabels, configuration), recognise };
      return { original, content: (await processPages(original, content, numbers, newReading(anew), anew)).found };
    },
  });
  return readPages(store, file, own, stages);
}

async function readPages<Content>(
  store: Store,
  document: DocumentState,
  configuration: Configuration,
  stages: Pipeline<Original, Carried<Content>>,
  inputs?: readonly DocumentInput[],
): Promise<Content> {
  const started: { ocr?: Promise<OcrPool> } = {};
  const context: Omit<Context, 'note'> = {
    store: { ...store, putIfAbsent: (key, body) => store.putIfAbsent(key, body).catch(skipIfReadOnly) },
    build: describeBuild(stageLabels, configuration),
    configuration,
    inputs,
    showsRecord: true,
    signal: new AbortController().signal,
    async read(path, signal, companions) {
      const readers = await openReaderPool({ size: 1, limits: configuration.limits });
      return readers.read(path, signal, companions).finally(readers.close);
    },
    async recognise(request, signal) {
      started.ocr ??= openOcrPool({ size: 1, engine: configuration.ocrEngine, limits: configuration.ocrLimits ?? {} });
      return (await started.ocr).recognise(request, signal);
    },
  };
  const original = { path: '', name: '', sha256: document.fileId, size: document.originalSize ?? 0 };
  const fetching = await openFetching(original, context);
  const ignore = (): void => undefined;
  try {
    return (await stages.run(fetching.original, { ...fetching.context, note: ignore }, ignore)).content;
  } finally {
    await (await started.ocr)?.close();
    await fetching.release();
  }
}

function skipIfReadOnly(error: unknown): 'present' {
  if (!isReadOnly(error)) throw error;
  return 'present';
}
