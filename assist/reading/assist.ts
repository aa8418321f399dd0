// Assists one stored document: gets the replies that are missing, stores them as an input and rebuilds the record.
import { hash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { attemptsIn } from '#extractors/annotators/model/apply.ts';
import { promptBlocks } from '#extractors/annotators/model/blocks.ts';
import type { Layout } from '#extractors/layout/model.ts';
import type { Rebuilder } from '#pipeline/jobs/workers/rebuild.ts';
import { readMeeting, type StoredMeeting } from '#pipeline/public/meeting-pages.ts';
import { inputsIn } from '#pipeline/stages/edits/plan.ts';
import { appendInput } from '#pipeline/store/edits/repository.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState, readRecord } from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { AnsweredPart, AssistResult, ModelFailure, ModelInput } from '#schemas/assist/model.ts';
import type { DocumentInput, NewInput } from '#schemas/edits/input.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { type FailedReply, isEndpointFailure, type Reply } from '../endpoint/reply.ts';
import type { RequestSettings } from '../endpoint/settings.ts';
import type { UselessAnswers } from '../runs/useless-answers.ts';
import { consult } from './consultation.ts';
import { countRestrictions } from './disclosure.ts';
import { isEarlier } from './prompt.ts';
import { outlineNow, recordNow } from './reading-now.ts';
import { forgetSplit, storedReply, storedReplyTo, storeReply, type VersionedReply } from './repository.ts';
import { type ModelRequest, settingsHash } from './request.ts';

export interface SentDocument {
  readonly id: string;
  readonly fileId: string;
  /** The result of `countRestrictions` before the document was read. */
  readonly restrictions: number;
  readonly isImage?: true;
}

/** Gets the reply to a request that has no stored one. Null leaves the document waiting. */
export type Send = (request: ModelRequest, document: SentDocument) => Promise<Reply<unknown> | null>;

export interface Assistance {
  readonly store: Store;
  /** Null for a dry run, which changes no record. */
  readonly rebuilder: Pick<Rebuilder, 'rebuild'> | null;
  readonly settings: RequestSettings;
  readonly send: Send;
  /** Is told whether each answer that was paid for can be used. */
  readonly useless?: UselessAnswers | undefined;
  /** Does not use the answers to earlier versions of the prompt. */
  readonly askAgain?: boolean | undefined;
  /** Is awaited before a meeting gets an answer, or a file a transcription. */
  beforeChange?(kind: 'answer' | 'transcription', id: string): Promise<void>;
}

export interface Assisted {
  readonly id: string;
  readonly status: AssistResult['status'];
  readonly name?: string;
  /** Why the answer was not used. */
  readonly message?: string;
  readonly failure?: ModelFailure | undefined;
  /** Pointers that did not anchor. */
  readonly dropped?: number;
}

export async function assistDocument(id: string, assistance: Assistance): Promise<Assisted> {
  const { store, rebuilder, settings, send, askAgain } = assistance;
  const { fileId, unapplied } = await documentState(store, id);
  // Nothing is sent of a record that waits for a mask.
  if (unapplied > 0) await rebuilder?.rebuild(id);
  const restrictions = await countRestrictions(store, fileId);
  const meeting = await readMeeting(store, id);
  const { inputs } = meeting;
  const segmented = await outlineNow(meeting);
  const [last] = attemptsIn(inputs);
  const isKept = last?.type === 'answer' && !(askAgain && isEarlier(last));
  if (isKept && last.model === settings.model && last.text === hash('sha256', segmented.layout.text)) {
    // An earlier run may have been interrupted before the rebuild.
    await rebuilder?.rebuild(id);
    const outcome = outcomeOf(await currentRecord(store, id), null);
    const hasSameSettings = last.settings === settingsHash(settings, last.promptVersion);
    const showsMore = !hasSameSettings && settings.sendConfidential && leavesOutText(last.parts, segmented.layout);
    if (outcome.status === 'applied' && !showsMore) return { id, status: 'unchanged' };
    if (hasSameSettings) return outcome;
  }
  let wasBilled = false;
  const wasReverted = last === undefined && inputs.some(isModelInput);
  const storedFor = (request: ModelRequest, onlyChecked = false): Promise<VersionedReply | null> =>
    storedReplyTo(store, fileId, askAgain ? { ...request, earlier: [] } : request, onlyChecked);
  const result = await consult(
    await recordNow(store, id, meeting, segmented.layout.text),
    segmented,
    settings,
    async (request, isSmallest) => {
      const address = { fileId, hash: request.hash };
      const stored = await storedFor(request, wasReverted);
      if (stored && ('answer' in stored || !isSmallest)) return stored;
      const reply = await send(request, { id, fileId, restrictions });
      if (reply === null) return null;
      wasBilled ||= Boolean(reply.tokens?.input);
      if ((await store.stat(keys.original(fileId))) === null)
        throw new MinutebookError('bad_args', `Document ${id} was removed while the model read it.`);
      await storeReply(store, address, reply);
      // Of two concurrent runs, both use the answer that was stored first.
      return 'answer' in reply ? storedReply(store, address) : reply;
    },
    storedFor,
  );
  // What may be sent has changed meanwhile.
  if (result === 'waiting' && rebuilder && restrictions !== (await countRestrictions(store, fileId)))
    return assistDocument(id, assistance);
  if (typeof result === 'string') return { id, status: result };
  if (rebuilder === null) return { id, status: 'waiting' };
  for (const request of result.splitInVain) await forgetSplit(store, fileId, request);
  await assistance.beforeChange?.('answer', id);
  await appendOnce(store, meeting, result.input);
  await rebuilder.rebuild(id);
  const record = await currentRecord(store, id);
  const outcome = outcomeOf(record, result.failed);
  // A letter or a poster rightly gets an empty answer. Such files are graded worst, so they are sent first.
  const isNoMinutes = outcome.status === 'rejected' && record.documentKind === 'other';
  if (wasBilled && !isNoMinutes && !isEndpointFailure(outcome.failure))
    assistance.useless?.count(outcome.status === 'applied');
  return outcome;
}

function leavesOutText(parts: readonly AnsweredPart[], layout: Layout): boolean {
  const all = promptBlocks(layout, { text: layout.text, isWithheld: () => false });
  return parts.flatMap(({ runs }) => runs.flat()).length < all.length;
}

/**
 * Takes the model's answers out of the record, except those up to the input `keptUntil`. They stay stored, so assisting
 * again is usually free.
 */
export async function revertDocument(
  id: string,
  store: Store,
  rebuilder: Pick<Rebuilder, 'rebuild'>,
  keptUntil = 0,
): Promise<Assisted> {
  const meeting = await readMeeting(store, id);
  const kept = attemptsIn(meeting.inputs.filter(({ number }) => number <= keptUntil));
  const hasOthers = !isDeepStrictEqual(attemptsIn(meeting.inputs), kept);
  const last = meeting.inputs.findLast(isModelInput);
  if (!last) return { id, status: 'unchanged' };
  const restored: ModelInput[] = [{ formatVersion: 1, type: 'revert' }, ...kept.toReversed()];
  if (hasOthers) for (const data of restored) await appendOnce(store, meeting, { kind: 'model', at: last.at, data });
  await rebuilder.rebuild(id);
  return { id, status: hasOthers ? 'reverted' : 'unchanged' };
}

export async function currentRecord(store: Store, id: string): Promise<MinutesRecord> {
  const loaded = await readRecord(store, (await documentState(store, id)).record);
  if (loaded === null) throw new MinutebookError('bad_args', `Document ${id} has no record.`);
  return loaded.record;
}

const isModelInput = ({ kind }: DocumentInput): boolean => kind === 'model';

async function appendOnce(store: Store, { fileId, range }: StoredMeeting, input: NewInput): Promise<void> {
  await appendInput(store, fileId, (all) =>
    isDeepStrictEqual(inputsIn(range, all).findLast(isModelInput)?.data, input.data) ? null : input,
  );
}

function outcomeOf({ id, file: { name }, issues, extraction }: MinutesRecord, failed: FailedReply | null): Assisted {
  const issue = issues.find(({ code }) => code.startsWith('MODEL_'));
  if (!issue) return { id, name, status: 'applied', dropped: extraction.model?.dropped ?? 0 };
  // The issue's general advice would contradict that of a diagnosis.
  const summary = failed?.diagnosis ? 'The request to the model failed.' : issue.message;
  const message = failed?.detail ? `${summary} (${failed.detail})` : summary;
  return { id, name, status: failed ? 'failed' : 'rejected', message, failure: failed?.failure };
}
