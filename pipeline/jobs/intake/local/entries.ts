// Turns files or stored documents into the entries of a run: a task, or an outcome that is already known.

import type { Entry, Outcome } from '#pipeline/jobs/workers/outcome.ts';
import { buildOf } from '#pipeline/jobs/workers/scheduler.ts';
import { LeftOut, NotJoined } from '#pipeline/readers/formats/source.ts';
import { inlineInputs } from '#pipeline/readers/formats/transcriptions/repository.ts';
import { retryInput } from '#pipeline/stages/edits/boundary-edits.ts';
import type { FindingAid } from '#pipeline/stages/edits/metadata/finding-aid.ts';
import { nextInput } from '#pipeline/stages/edits/metadata/supply.ts';
import { appendInput } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { type Original, storedOriginal } from '#pipeline/store/originals/original.ts';
import type { StoredDocument } from '#pipeline/store/records/backlog.ts';
import { documentState } from '#pipeline/store/records/repository.ts';
import { type Requested, requestRetry } from '#pipeline/store/records/requests.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import { errorTable } from '#pipeline/system/errors.ts';
import type { Fault } from '#pipeline/system/faults.ts';
import type { Failure } from '#schemas/failure.ts';
import { noteAttempt } from '../arriving.ts';
import type { Skipped, Source } from '../files/listing.ts';
import type { OpenSource } from '../files/open.ts';
import { type IntakeContext, type RegisterOptions, register, withOpenFile } from '../register.ts';

/** For callers without a store: one task per file, duplicates included. */
export async function* eachFile(
  sources: readonly Source[],
  intake: IntakeContext,
  aid?: FindingAid,
): AsyncIterable<Entry> {
  yield* entriesOf(sources, intake, aid, async (source, { original, transcription, companions }) => {
    const description = aid?.describe(source, source.path);
    const input = description && nextInput([], description);
    const all = [...(input ? [input] : []), ...inlineInputs(transcription, companions)];
    const inputs = all.length > 0 && { inputs: all.map((one, index) => ({ ...one, number: index + 1 })) };
    return { source, task: { original, attemptsBefore: 0, deliver: true, ...inputs } };
  });
}

/** For `import`: requests this version of each distinct PDF, and yields a task if it has no result yet. */
export async function* eachNewContent(
  sources: readonly Source[],
  intake: IntakeContext,
  {
    aid,
    skipped = [],
    first = new Map(),
    ...options
  }: Pick<RegisterOptions, 'aid' | 'answer' | 'onStricterAnswer' | 'onReplacement' | 'onReturn'> & {
    readonly skipped?: readonly Skipped[];
    /** The first source with each id. The calls of one run share it. */
    readonly first?: Map<string, Source>;
  } = {},
): AsyncIterable<Entry> {
  for (const { path } of skipped.filter(({ reason }) => reason === 'cannot be opened'))
    intake.log?.write({ event: 'refused', path, code: 'bad_args', message: 'It is unreadable or a broken link.' });
  yield* entriesOf(sources, intake, aid, async (source, opened) => {
    const { relative: _, ...unlocated } = opened.original;
    const id = unlocated.sha256;
    const earlier = first.get(id) ?? null;
    first.set(id, earlier ?? source);
    const { requested, profile, configuration } = await register(source, opened, intake, {
      aid,
      ...options,
      duplicateOf: earlier?.path,
    });
    if (requested === null) return { outcome: { ...blank, source, id, status: 'duplicate', duplicateOf: earlier } };
    if (requested.status === 'known')
      return {
        outcome: { ...blank, ...requested, source, id, knownProfile: profile, keepsOptions: !!configuration },
      };
    return entryFor(source, earlier ? { ...unlocated, name: earlier.name } : opened.original, requested, configuration);
  });
}

/** For `retry`: processes documents from their stored PDFs. */
export async function* eachStored(documents: readonly StoredDocument[], intake: IntakeContext): AsyncIterable<Entry> {
  const { store, optionsOf } = intake;
  for (const document of documents) {
    const { source, original } = storedSource(store, document);
    const state = await documentState(store, document.id);
    if (intake.log && state.record === null) await noteAttempt(store, intake.log, original);
    const configuration = await optionsOf?.(state);
    const { version } = buildOf({ configuration }, intake);
    if (document.isIncomplete) await appendInput(store, document.id, () => retryInput);
    yield entryFor(source, original, await requestRetry(store, document.id, version), configuration);
  }
}

export function storedSource(store: Store, { id, name, size }: StoredDocument): { source: Source; original: Original } {
  const original = { ...storedOriginal(store, id), name, size };
  return { source: { path: original.path, name, relative: name, size }, original };
}

function entryFor(source: Source, original: Original, requested: Requested, configuration?: Configuration): Entry {
  if (requested.status === 'needed')
    return { source, task: { original, attemptsBefore: requested.attemptsBefore, deliver: false, configuration } };
  const outcome: Outcome = { ...blank, source, id: original.sha256, status: requested.status };
  if (requested.status === 'known') return { outcome };
  return { outcome: { ...outcome, fault: faultIn(requested.failure), failedBefore: true } };
}

const blank = { fault: null, failedBefore: false, duplicateOf: null, summary: null } as const;

/** Opens each source. Its temporary files are kept only if `decide` gives a task. */
async function* entriesOf(
  sources: readonly Source[],
  intake: IntakeContext,
  aid: FindingAid | undefined,
  decide: (source: Source, opened: OpenSource) => Promise<Entry>,
): AsyncIterable<Entry> {
  aid?.match(sources);
  for (const source of sources) {
    const result = await withOpenFile(source, intake, (opened) => decide(source, opened));
    if ('fault' in result) {
      if (result.error instanceof NotJoined) yield* entriesOf(source.singles ?? [], intake, aid, decide);
      else if (result.error instanceof LeftOut) await intake.onLeftOut?.(source, result.error.skipped);
      else yield { outcome: { ...blank, source, id: result.id, status: 'failed', fault: result.fault } };
    } else if ('task' in result.value) yield { ...result.value, release: result.release };
    else {
      await result.release();
      yield result.value;
    }
  }
}

function faultIn({ code, message, stage, advice }: Failure): Fault {
  return { code, message, stage, ...(advice !== errorTable[code].advice && { advice }) };
}
