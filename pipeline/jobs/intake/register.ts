// The steps that every file takes into a store, whether it comes from `import`, `enqueue`, an upload or a bucket.

import path from 'node:path';
import { LeftOut, NotJoined, type Skipped, type Source } from '#pipeline/readers/formats/source.ts';
import { pathsOf, supplyCompanions, supplyTranscription } from '#pipeline/readers/formats/transcriptions/repository.ts';
import type { OptionsOf } from '#pipeline/stages/edits/kept-options.ts';
import type { FindingAid } from '#pipeline/stages/edits/metadata/finding-aid.ts';
import { supplyAddress, supplyAtIntake } from '#pipeline/stages/edits/metadata/supply.ts';
import type { ProfileOffer } from '#pipeline/stages/profiles/offer.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import { keepOriginal } from '#pipeline/store/originals/original.ts';
import { storePath } from '#pipeline/store/originals/stored-path.ts';
import { documentState, hasRecord, newDocumentState } from '#pipeline/store/records/repository.ts';
import { type Requested, requestImport } from '#pipeline/store/records/requests.ts';
import type { RunLog } from '#pipeline/store/records/run-log.ts';
import { hasSameOptions } from '#pipeline/store/records/versions.ts';
import type { Build } from '#pipeline/system/config/build.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { type Fault, faultOf, isTransient } from '#pipeline/system/faults.ts';
import type { PublicationAnswer, StricterFile } from '#schemas/edits/publication-answer.ts';
import type { Replacement } from '#schemas/replacement.ts';
import type { ReturnedFile } from '#schemas/returned-file.ts';
import { noteArrival, noteAttempt } from './arriving.ts';
import { type InputFile, openInputFile } from './files/input-files.ts';
import type { OpenSource } from './files/open.ts';
import { keepOtherName } from './other-names.ts';
import { answerAtIntake, defaultAnswer, type OnEdited } from './publication-answer.ts';
import { holdIfRemoved } from './returned.ts';
import { asStoredFile } from './same-words.ts';

export interface IntakeContext {
  readonly store: Store;
  readonly build: Build;
  /** The options of a stored file. Without it, every file is read with those of `build`. */
  readonly optionsOf?: OptionsOf | undefined;
  /** Largest file in bytes. */
  readonly maxBytes: number;
  readonly log: RunLog | null;
  /** Profiles that the user named. They must be in the store. */
  readonly offer?: ProfileOffer | undefined;
  /** False keeps files away from LibreOffice. */
  readonly mayConvert?: boolean | undefined;
  /** Called before a file is registered. It may throw `LeftOut`. */
  readonly onOpened?: (file: InputFile, id: string) => Promise<void>;
  /** Gives a file its answer, instead of that of the delivery. */
  readonly answerOf?: ((file: InputFile, stored: StricterFile) => Promise<PublicationAnswer | undefined>) | undefined;
  /** Called in a local run for an optional source that cannot be read. It gets no outcome. */
  readonly onLeftOut?: ((source: Source, skipped: Skipped) => void | Promise<void>) | undefined;
}

type Opened<Value> =
  | { readonly value: Value; release(): Promise<void> }
  /** `id` is null if the bytes could not be read. */
  | { readonly error: unknown; readonly fault: Fault; readonly id: string | null };

/**
 * Opens the file for `use`; the caller releases its temporary files. If the file cannot be read, or what the store has
 * of it is damaged, that is logged and returned. Other errors are thrown.
 */
export async function withOpenFile<Value>(
  file: InputFile,
  context: IntakeContext,
  use: (opened: OpenSource) => Promise<Value>,
): Promise<Opened<Value>> {
  let opened: OpenSource | undefined;
  try {
    opened = await openInputFile(file, context);
    if (context.log) opened = await asStoredFile(context.store, context.log, file, opened);
    await context.onOpened?.(file, opened.original.sha256);
    return { value: await use(opened), release: opened.release };
  } catch (error) {
    await opened?.release();
    const fault = faultOf(error, 'intake');
    if (isTransient(fault.code) || (opened && fault.code !== 'store_corrupt' && !(error instanceof LeftOut)))
      throw error;
    if (!(error instanceof NotJoined || error instanceof LeftOut))
      context.log?.write({
        event: 'refused',
        path: file.path,
        code: fault.code,
        message: fault.message,
        reason: fault.reason,
      });
    return { error, fault, id: opened?.original.sha256 ?? null };
  }
}

export interface RegisterOptions {
  readonly aid?: FindingAid | undefined;
  /** Whether the files of the delivery are already public. */
  readonly answer?: PublicationAnswer | undefined;
  /** Called if the file is said to be already public, but still needs approval because of an earlier answer. */
  readonly onStricterAnswer?: ((file: StricterFile) => void) | undefined;
  /** For a caller that may yet get a restriction of the file. Until it stores the answer, the file has none. */
  deferOpenAnswer?(storeAnswer: (onEdited: OnEdited) => Promise<void>): void;
  /** Delays the storing of metadata, for callers that register several files at once. */
  inOrder?(storeMetadata: () => Promise<boolean>): Promise<boolean>;
  /** The path of an earlier file of this run with the same bytes. */
  readonly duplicateOf?: string | undefined;
  /** Stores the PDF and its name first, so that a sweep finds them after a crash. Otherwise a worker stores the PDF. */
  readonly durable?: boolean;
  /** Called if the file replaces stored documents. */
  readonly onReplacement?: ((replacement: Replacement) => void) | undefined;
  /** Called if the file is withheld because it was removed before. */
  readonly onReturn?: ((file: ReturnedFile) => void) | undefined;
}

export interface Registration {
  /** Null for a duplicate that brings no new metadata or transcription. */
  readonly requested: Requested | null;
  /** Only with `durable`: the store had these bytes before, and they come with no new transcription. */
  readonly wasStored: boolean;
  /** Only with `durable`: the store had neither these bytes nor a record of them. */
  readonly isNew?: boolean;
  /** For a document with a record that was offered profiles: the name of its profile, or null for none. */
  readonly profile?: string | null | undefined;
  /** The options that the file keeps, if they are not those of the run. */
  readonly configuration?: Configuration | undefined;
}

/** Stores what comes with the file, logs its name and requests this version of its record. */
export async function register(
  file: InputFile,
  { original, transcription, companions, replaces = [], deliveredId }: OpenSource,
  { store, build, log, offer, optionsOf, answerOf }: IntakeContext,
  {
    aid,
    answer,
    onStricterAnswer,
    deferOpenAnswer,
    inOrder = (storeMetadata) => storeMetadata(),
    duplicateOf,
    durable = false,
    onReplacement,
    onReturn,
  }: RegisterOptions,
): Promise<Registration> {
  const { sha256: id, name, size, relative } = original;
  // The answer and the metadata go first, so that no record is made without their restrictions.
  const given = answerOf ? await answerOf(file, { id, name }) : answer;
  const byDefault = answerOf ? undefined : defaultAnswer();
  const storeAnswer = async (onEdited?: OnEdited): Promise<void> => {
    const answered = await answerAtIntake(store, id, { given, byDefault }, replaces, onEdited);
    if (given && answered !== given && duplicateOf === undefined) onStricterAnswer?.({ id, name });
  };
  if (deferOpenAnswer && (given ?? byDefault ?? 'needs-approval') !== 'needs-approval') deferOpenAnswer(storeAnswer);
  else await storeAnswer();
  const isDescribed = await inOrder(() => supplyAtIntake(store, aid, file, id, deliveredId));
  const isNewHere = log !== null && (await noteArrival(store, log, file, original, replaces));
  const hasMoved = isNewHere && duplicateOf === undefined;
  const hasNewMetadata =
    ('address' in file && (await supplyAddress(store, id, file.address, file.supplied, hasMoved))) || isDescribed;
  const correction = await holdIfRemoved(store, id);
  const hasNewCompanions = await supplyCompanions(store, id, companions);
  const hasNewText = (await supplyTranscription(store, id, transcription)) || hasNewCompanions;
  const kept = durable && (await storeOriginal(store, original));
  const [wasStored, isNew] = [kept === 'present' && !hasNewText, kept === 'written' && !original.stored];
  // Otherwise the queue decides which name comes first, so its caller keeps the others.
  if (!durable) await keepOtherName(store, original, duplicateOf !== undefined);
  const paths = { path: file.path, relative, duplicateOf: duplicateOf ?? null, transcriptions: pathsOf(transcription) };
  log?.write({ event: 'taken', id, name, size, ...paths });
  if (!('open' in file || file.isFromElsewhere || path.isAbsolute(file.path)))
    log?.write({ event: 'located', id, path: path.resolve(file.path) });
  for (const earlier of replaces) log?.write({ event: 'replaced', id, name, earlier });
  if (replaces.length > 0) onReplacement?.({ name, id, replaces: [...replaces] });
  if (correction !== null && duplicateOf === undefined) {
    log?.write({ event: 'returned', id, name, correction });
    onReturn?.({ name, id, correction });
  }
  if (durable) await log?.flush();
  // New inputs need a request of their own, because the task of the first copy may have read its inputs already.
  if (duplicateOf !== undefined && !hasNewMetadata && !hasNewText) return { requested: null, wasStored };
  const state = await (isNew ? newDocumentState(store, id, size) : documentState(store, id));
  const configuration = await optionsOf?.(state);
  const { version } = configuration ? buildWith(configuration) : build;
  // A queue has no workers for the options that the file keeps, so `retry` updates its record.
  const isKept = version !== build.version && state.record !== null && hasSameOptions(version, state.record.version);
  if (durable && isKept && !hasNewMetadata && !hasNewText && !offer)
    return { requested: { status: 'known' }, wasStored };
  // Selecting a profile loads the word lists, which would delay the start of every run.
  const profile =
    offer &&
    (await (await import('#pipeline/stages/profiles/assignment.ts')).offerToDocument(store, id, version, offer));
  const requested = await requestImport(store, id, version, offer ? undefined : state);
  if (log && !isNewHere && requested.status === 'needed' && state.record === null)
    await noteAttempt(store, log, original);
  return {
    requested,
    wasStored,
    isNew: isNew && state.record === null,
    profile,
    ...(version !== build.version && { configuration }),
  };
}

export async function storeOriginal(store: Store, original: Original): Promise<'written' | 'present'> {
  if (original.relative && !(await hasRecord(store, original.sha256))) await storePath(store, original);
  return original.stored ? 'written' : keepOriginal(store, original);
}
