// Assists one stored document: gets the replies that are missing, stores them as an input and rebuilds the record.
import { hash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { attemptsIn } from '../../extractors/sources/model/apply.ts';
import { closesItems } from '../../extractors/sources/model/closures.ts';
import type { DocumentInput, NewInput } from '../../schemas/input.ts';
import type { AssistResult, ModelFailure, ModelInput } from '../../schemas/model.ts';
import type { MinutesRecord } from '../../schemas/record.ts';
import { MinutebookError } from '../errors.ts';
import { readMeeting, type StoredMeeting } from '../inputs/meeting-pages.ts';
import { inputsIn } from '../inputs/plan.ts';
import type { Rebuilder } from '../inputs/rebuild.ts';
import { appendInput } from '../inputs/repository.ts';
import { currentProfiles } from '../profiles/repository.ts';
import { documentState, readRecord } from '../records/repository.ts';
import { extractPages, extractRuleFacts } from '../run/extract-pages.ts';
import { markFormat5 } from '../store/format.ts';
import { keys } from '../store/keys.ts';
import type { Store } from '../store/store.ts';
import { consult } from './consultation.ts';
import type { FailedReply, Reply } from './reply.ts';
import { storedReply, storedReplyTo, storeReply } from './repository.ts';
import { type ModelRequest, settingsHash } from './request.ts';
import type { RequestSettings } from './settings.ts';

/** Gets the reply to a request that has no stored one. Null leaves the document waiting. */
export type Send = (
  request: ModelRequest,
  document: { readonly id: string; readonly fileId: string },
) => Promise<Reply<unknown> | null>;

export interface Assistance {
  readonly store: Store;
  /** Null for a dry run, which changes no record. */
  readonly rebuilder: Pick<Rebuilder, 'rebuild'> | null;
  readonly settings: RequestSettings;
  readonly send: Send;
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

export async function assistDocument(id: string, { store, rebuilder, settings, send }: Assistance): Promise<Assisted> {
  const meeting = await readMeeting(store, id);
  const { fileId, pages, inputs } = meeting;
  const { segmented } = await extractRuleFacts(pages);
  const [last] = attemptsIn(inputs);
  if (
    last?.type === 'answer' &&
    last.settings === settingsHash(settings, last.promptVersion) &&
    last.text === hash('sha256', segmented.layout.text)
  ) {
    // An earlier run may have been interrupted before the rebuild.
    await rebuilder?.rebuild(id);
    const outcome = outcomeOf(await currentRecord(store, id), null);
    return outcome.status === 'applied' ? { id, status: 'unchanged' } : outcome;
  }
  const wasReverted = last === undefined && inputs.some(isModelInput);
  const result = await consult(
    await recordNow(store, id, meeting),
    segmented,
    settings,
    async (request, isSmallest) => {
      const address = { fileId, hash: request.hash };
      const stored = await storedReplyTo(store, fileId, request, wasReverted);
      if (stored && ('answer' in stored || !isSmallest)) return stored;
      const reply = await send(request, { id, fileId });
      if (reply === null) return null;
      if ((await store.stat(keys.original(fileId))) === null)
        throw new MinutebookError('bad_args', `Document ${id} was removed while the model read it.`);
      await storeReply(store, address, reply);
      // Of two concurrent runs, both use the answer that was stored first.
      return 'answer' in reply ? storedReply(store, address) : reply;
    },
    (request) => storedReplyTo(store, fileId, request),
  );
  if (typeof result === 'string') return { id, status: result };
  if (rebuilder === null) return { id, status: 'waiting' };
  const [attempt] = attemptsIn([{ ...result.input, number: 1 }]);
  if (attempt?.parts && (attempt.type === 'failure' || attempt.parts.some(closesItems))) await markFormat5(store);
  await appendOnce(store, meeting, result.input);
  await rebuilder.rebuild(id);
  return outcomeOf(await currentRecord(store, id), result.failed);
}

/** Takes the model's answers out of the record. They stay stored, so assisting again is usually free. */
export async function revertDocument(
  id: string,
  store: Store,
  rebuilder: Pick<Rebuilder, 'rebuild'>,
): Promise<Assisted> {
  const meeting = await readMeeting(store, id);
  const hasAttempts = attemptsIn(meeting.inputs).length > 0;
  const last = meeting.inputs.findLast(isModelInput);
  const data: ModelInput = { formatVersion: 1, type: 'revert' };
  if (last) {
    await appendOnce(store, meeting, { kind: 'model', at: last.at, data });
    await rebuilder.rebuild(id);
  }
  return { id, status: hasAttempts ? 'reverted' : 'unchanged' };
}

export async function currentRecord(store: Store, id: string): Promise<MinutesRecord> {
  const loaded = await readRecord(store, (await documentState(store, id)).record);
  if (loaded === null) throw new MinutebookError('bad_args', `Document ${id} has no record.`);
  return loaded.record;
}

/** The stored record may lack a closure that was just added, or have the offsets of an older version. */
async function recordNow(store: Store, id: string, { pages, inputs }: StoredMeeting): Promise<MinutesRecord> {
  const name = (await currentRecord(store, id)).extraction.profile?.name;
  const profiles = (await currentProfiles(store)).profiles.filter((profile) => profile.name === name);
  return (await extractPages(pages, undefined, undefined, { profiles, force: profiles.length > 0 }, inputs)).record;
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
  const message = failed?.detail ? `${issue.message} (${failed.detail})` : issue.message;
  return { id, name, status: failed ? 'failed' : 'rejected', message, failure: failed?.failure };
}
