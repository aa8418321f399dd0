// Runs the part of the pipeline that one cluster job covers, and stores its output for the next job.

import * as z from 'zod';
import { suggestionsOf } from '#extractors/explain/suggestions.ts';
import { afterReading, extraction, pipeline, reading } from '#pipeline/pipeline.ts';
import { type Emitted, type Extracted, emit } from '#pipeline/stages/emit.ts';
import { ocrAndCache, pagesNeedingOcr } from '#pipeline/stages/ocr.ts';
import { currentProfiles } from '#pipeline/stages/profiles/repository.ts';
import { isWhole } from '#pipeline/stages/read.ts';
import type { Context } from '#pipeline/stages/stage.ts';
import { readCache } from '#pipeline/store/objects/cache.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import { canonicalJson } from '#pipeline/store/records/canonical-json.ts';
import { updateCurrentKeys, writeFirstKey } from '#pipeline/store/records/current-keys.ts';
import { describeFailure } from '#pipeline/store/records/failures.ts';
import { hasPlainHistory } from '#pipeline/store/records/history.ts';
import { manifest } from '#pipeline/store/records/manifest.ts';
import { discardIfRemoved } from '#pipeline/store/records/removal.ts';
import { finishedRecord, readRecord } from '#pipeline/store/records/repository.ts';
import { summarise, summary } from '#pipeline/store/records/summary.ts';
import { mayBeVolume } from '#pipeline/system/config/worker-limits.ts';
import { type Fault, faultOf, isTransient } from '#pipeline/system/faults.ts';
import type { Suggestion } from '#schemas/edits/correction.ts';
import { minutesRecord } from '#schemas/record.ts';
import { delivered, hasNewInputs, processDocument, runTask, type Success } from './document.ts';
import { failedWith, type Part, partDone, type Result, stoppedBy, type Task } from './result.ts';
import { stagedPages, stagePages } from './staged-pages.ts';
import { stage } from './staging.ts';

type Enter = (stage: string) => void;

/** Runs the whole pipeline, or the part that the task names. Never rejects. */
export async function processTask(task: Task, context: Omit<Context, 'note'>): Promise<Result> {
  if (task.warmUp) return runTask(task, context, warmUp);
  const result = await (task.part ? processPart(task, task.part, context) : processDocument(task, pipeline, context));
  try {
    if (result.summary !== null && !result.hasCurrentKey) await updateCurrentKeys(context.store, task.original.sha256);
    if (result.status === 'stopped' || !(await discardIfRemoved(context.store, task.original.sha256))) return result;
  } catch (error) {
    return stoppedBy(faultOf(error, 'emit'));
  }
  const fault: Fault = { code: 'bad_args', message: 'The document has been removed.', stage: 'emit' };
  return { ...failedWith(fault), failure: describeFailure(context.build, task, fault) };
}

/** The empty offer keeps profile assignments out of the store. Errors are left for the real run to report. */
async function warmUp(original: Original, context: Context, enter: Enter): Promise<Success> {
  let suggestions: Suggestion[] = [];
  const onAnnotated: Context['onAnnotated'] = (found) => {
    suggestions = suggestionsOf(found);
  };
  const offer = { profiles: [], force: false };
  const extracted = await extraction.run(original, { ...context, offer, onAnnotated }, enter).catch(() => undefined);
  await discardIfRemoved(context.store, original.sha256);
  const textSha256 = extracted?.content.meetings.at(-1)?.record.extraction.textSha256 ?? null;
  return { ...partDone, suggestions: { textSha256, suggestions } };
}

/** Runs one part. Never rejects: whatever happens is in the result. */
export function processPart(task: Task, part: Part, context: Omit<Context, 'note'>): Promise<Result> {
  return runTask(task, context, (original, shared, enter) => {
    if (part.kind === 'read') return readPart(task, original, shared, enter);
    if (part.kind === 'ocr') return ocrPart(original, part.pages, shared, enter);
    if (part.kind === 'extract') return extractPart(original, shared, enter);
    return emitPart(task, original, shared, enter);
  });
}

/** Reads and caches the pages, and reports which of them need OCR. */
async function readPart(task: Task, original: Original, shared: Context, enter: Enter): Promise<Success> {
  const { store, build } = shared;
  const mayFinish = task.part?.kind === 'read' && task.part.mayFinish && !mayBeVolume(original.size);
  const isFirstReading =
    !!mayFinish && (await hasPlainHistory(store, original.sha256, build.version, { isRead: false }));
  const context = { ...shared, isFirstReading };
  const read = await reading.run(original, context, enter);
  const { document } = read.content;
  const ocrPages = pagesNeedingOcr(read.content, context.configuration);
  if (mayFinish && ocrPages.length === 0 && isWhole(document)) {
    const emitted = await afterReading.to(emit).run(read, context, enter);
    const { revision, meetings } = emitted.manifest;
    const isPlain =
      isFirstReading && revision === 0 && meetings.length === 1 && !emitted.meetings[0]?.record.extraction.profile;
    if (isPlain && (await writeFirstKey(store, original.sha256, build.version)))
      return { ...(await delivered(task, emitted, context)), hasCurrentKey: true };
    if (!(await isStale(task, emitted, context))) return delivered(task, emitted, context);
  }
  await stagePages(original, document, context);
  return { ...partDone, ocrPages };
}

async function ocrPart(original: Original, pages: readonly number[], shared: Context, enter: Enter): Promise<Success> {
  const { context } = stagedPages(original, shared);
  const { content } = await reading.run(original, context, enter);
  enter('recognise');
  await ocrAndCache(original, content, pages, context);
  return partDone;
}

/** Extracts the records from the cached or staged pages, and stages those that are not stored yet for `emit`. */
async function extractPart(original: Original, shared: Context, enter: Enter): Promise<Success> {
  const { context, release } = stagedPages(original, shared);
  try {
    const { content } = await extraction.run(original, context, enter);
    // A record that does not fit its schema is found where it is made.
    for (const { record } of content.meetings) canonicalJson(minutesRecord, record);
    await stage(keys.staged(original.sha256, shared.build.version), content, original, shared);
  } catch (error) {
    // A retry after a transient error or a shutdown needs the staged pages.
    if (!shared.signal.aborted && !isTransient(faultOf(error, 'extract').code)) await release();
    throw error;
  }
  await release();
  return partDone;
}

const staged: z.ZodType<Extracted> = z.strictObject({
  manifest,
  meetings: z.array(z.strictObject({ record: minutesRecord, text: z.string() })).min(1),
  stored: z.array(summary).optional(),
});

/** Writes record and text. What is staged goes last, so that this part can be done again at any moment. */
async function emitPart(task: Task, original: Original, context: Context, enter: Enter): Promise<Success> {
  const { store, build } = context;
  const key = keys.staged(original.sha256, build.version);
  const content = await readCache(key, staged, context);
  const finished = content === null ? await finishedRecord(store, original.sha256, build.version) : null;
  const record = (await readRecord(store, finished))?.record;
  if (record !== undefined) return { status: summarise(record).status, summary: summarise(record) };
  const carried = content === null ? await extraction.run(original, context, enter) : { original, content };
  enter('emit');
  const emitted = await emit.run(carried, context);
  await store.delete(key);
  if (await isStale(task, emitted, context, { checkProfiles: content !== null }))
    return emitPart(task, original, context, enter);
  return delivered(task, emitted, context);
}

/** A request with another profile or input may have arrived meanwhile. The queue drops it as a duplicate of this job. */
async function isStale(
  task: Task,
  emitted: Emitted,
  context: Context,
  { checkProfiles } = { checkProfiles: true },
): Promise<boolean> {
  const { store, build } = context;
  const mayBeStale =
    (checkProfiles && (await currentProfiles(store)).revision > 0) || (await hasNewInputs(task, emitted, context));
  return mayBeStale && !(await finishedRecord(store, task.original.sha256, build.version));
}
