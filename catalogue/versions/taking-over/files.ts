// Gives the successor what belongs to the files of its earlier versions: metadata, a restriction, and a withdrawal.

import { isDeepStrictEqual } from 'node:util';
import { type Meeting, type Protection, readProtected } from '#catalogue/protection/meeting.ts';
import { textKey } from '#extractors/annotations/quotes.ts';
import { metadataIn, suppliedBy } from '#extractors/annotators/metadata/state.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { isCleared } from '#pipeline/public/clearance.ts';
import type { CheckedDocument } from '#pipeline/public/protected-store.ts';
import { automaticAuthor } from '#pipeline/stages/edits/added-corrections.ts';
import { restrictionOf } from '#pipeline/stages/edits/metadata/combination.ts';
import { nextInput } from '#pipeline/stages/edits/metadata/supply.ts';
import { answerHistory, changeAnswer, inForce, readSignature } from '#pipeline/store/edits/publication-answers.ts';
import { noteEdit } from '#pipeline/store/edits/recent.ts';
import { appendInput, readInputs } from '#pipeline/store/edits/repository.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState } from '#pipeline/store/records/repository.ts';
import { inputsOfVersion } from '#pipeline/store/records/versions.ts';
import type { DocumentInput, NewInput } from '#schemas/edits/input.ts';
import type { Supplied } from '#schemas/edits/supplied.ts';
import { approvalsIn } from './corrections.ts';

/** An earlier version that was in the archive first, or may be one. */
export interface Predecessor {
  readonly meeting: Meeting;
  readonly isReplaced: boolean;
}

const described = ['organization', 'body', 'date', 'documentKind', 'shelfMark', 'sourceUrl', 'extra'] as const;

/** Every state that the metadata of a file has had, the current one last. */
const statesOf = (inputs: readonly DocumentInput[]): Supplied[] =>
  inputs.filter(({ kind }) => kind === 'metadata').map((input) => suppliedBy(metadataIn([input])));

type Field = (typeof described)[number];

/** `decide` also gets a test of whether the last change of a field came with the file or from a person. */
async function changeMetadata(
  store: Store,
  file: string,
  decide: (inputs: readonly DocumentInput[], isOwn: (field: Field) => boolean) => NewInput | null,
): Promise<boolean> {
  const prefix = keys.automaticMetadata(file);
  const automatic = await Array.fromAsync(store.list(prefix), ({ key }) => Number(key.slice(prefix.length)));
  const appended = await appendInput(store, file, (inputs) => {
    const [own, states] = [inputs.filter(({ kind }) => kind === 'metadata'), statesOf(inputs)];
    return decide(inputs, (field) => {
      const last = own.findLast((_, at) => !isDeepStrictEqual(states[at]?.[field], states[at - 1]?.[field]));
      return last !== undefined && !automatic.includes(last.number);
    });
  });
  if (appended) await store.putIfAbsent(`${prefix}${appended.number}`, new Uint8Array());
  return appended !== null;
}

/** Removes the values that a file has taken over from the `others`, unless one of its `predecessors` has them too. */
export async function takeBackMetadata(
  store: Store,
  file: string,
  others: readonly string[],
  predecessors: readonly string[],
): Promise<boolean> {
  const read = (ids: readonly string[]): Promise<Supplied[][]> =>
    Array.fromAsync(ids, async (id) => statesOf(await readInputs(store, (await documentState(store, id)).fileId)));
  const [former, kept] = [(await read(others)).flat(), (await read(predecessors)).flatMap((own) => own.slice(-1))];
  return changeMetadata(store, file, (inputs, isOwn) => {
    const state = metadataIn(inputs);
    const isIn = (states: readonly Supplied[], field: Field): boolean =>
      states.some((each) => each[field] && isDeepStrictEqual(each[field], state.values[field]));
    const taken: string[] = described.filter((field) => !isOwn(field) && isIn(former, field) && !isIn(kept, field));
    const values = Object.fromEntries(Object.entries(state.values).filter(([field]) => !taken.includes(field)));
    return taken.length > 0 ? { kind: 'metadata', at: null, data: { ...state, values } } : null;
  });
}

/**
 * A value is taken over only if the file has never had one of its own, so a person can change it or lift a restriction for good.
 * The `predecessors` come latest first. Returns what was added.
 */
export async function takeOverMetadata(
  store: Store,
  target: Meeting,
  predecessors: readonly Predecessor[],
): Promise<Supplied | null> {
  if (target.record.file.part || predecessors.length === 0) return null;
  const sources = await Array.fromAsync(predecessors, async (each) => ({
    ...each,
    states: statesOf(await readInputs(store, each.meeting.record.file.sha256)),
  }));
  const missing = (own: readonly Supplied[], isOwn: (field: Field) => boolean): Supplied => {
    const fields = described.flatMap((field) => {
      const source = sources.find(({ isReplaced, states }) => isReplaced && states.some((state) => state[field]));
      const value = own.at(-1)?.[field] || isOwn(field) ? undefined : source?.states.at(-1)?.[field];
      return source && value && (field !== 'date' || printsNoNewDate(target, source.meeting)) ? [[field, value]] : [];
    });
    // Under another name, a file that is said to be open is the public edition of restricted minutes.
    const isSaidOpen = own.at(-1)?.restricted === false;
    const closed = sources.find(
      ({ isReplaced, states }) => (isReplaced || !isSaidOpen) && states.some((state) => state.restricted),
    );
    const wasRestricted = own.some((state) => state.restricted);
    return { ...Object.fromEntries(fields), ...(!wasRestricted && restrictionOf(closed?.states.at(-1) ?? {})) };
  };
  let values: Supplied = {};
  const isChanged = await changeMetadata(store, target.record.file.sha256, (inputs, isOwn) => {
    values = missing(statesOf(inputs), isOwn);
    return nextInput(inputs, { fromPath: {}, values });
  });
  return isChanged ? values : null;
}

function printsNoNewDate({ record, text }: Meeting, source: Meeting): boolean {
  const printed = (record.meeting.evidence.date ?? []).map((span) => textKey(sliceOf(text, span)));
  return printed.every((words) => ` ${textKey(source.text)} `.includes(` ${words} `));
}

/** A restriction is of a whole file, so a meeting in a volume is withheld by itself. */
export function restrictionHolds(target: Meeting, predecessors: readonly Predecessor[]): Protection[] {
  const source = predecessors.find(({ meeting }) => meeting.record.supplied?.restricted)?.meeting.record;
  if (!source || !target.record.file.part || target.record.supplied?.restricted) return [];
  return [{ inherited: { document: source.id, key: 'restricted@0' }, quote: '', isUnplaced: true }];
}

/** True if it was public or approved, and a person has taken that back. Waiting for a first approval is no withdrawal. */
async function isWithdrawn(store: Store, id: string, document: CheckedDocument): Promise<boolean> {
  const { file, answer, version } = document;
  if (answer === 'already-public') return false;
  const history = await answerHistory(store, file);
  const wasPublic = history.includes('already-public') || (answer !== 'by-wording' && history.includes('by-wording'));
  const meeting = inputsOfVersion(version ?? '') ? await readProtected(store, id) : null;
  if (meeting === null) return wasPublic;
  const approvals = approvalsIn(meeting.ownLog);
  return !isCleared(meeting.record) && (wasPublic || approvals.at(-1)?.undone === true);
}

/** True if a person has changed the answer of its import, other than by opening its folder or body. */
async function hasOwnAnswer(store: Store, file: string): Promise<boolean> {
  const history = await answerHistory(store, file);
  const imported = history[0] === 'none' ? 2 : 1;
  const openings = inForce(history).filter(({ number, change }) => number > imported && change !== 'needs-approval');
  const signatures = await Array.fromAsync(openings, (given) => readSignature(store, file, given));
  const isWide = openings.length > 0 && signatures.every(({ scope }) => scope === 'folder' || scope === 'body');
  return history.length > imported && !isWide;
}

/** What a person has withdrawn is published again only by an answer for the new version itself. */
export async function takeOverWithdrawal(
  store: Store,
  target: CheckedDocument,
  predecessors: readonly (readonly [id: string, document: CheckedDocument])[],
): Promise<boolean> {
  if (target.answer === undefined || target.answer === 'needs-approval') return false;
  for (const [id, source] of predecessors) {
    if (source.answer === target.answer || !(await isWithdrawn(store, id, source))) continue;
    if (await hasOwnAnswer(store, target.file)) return false;
    await changeAnswer(store, target.file, 'needs-approval', automaticAuthor);
    await noteEdit(store, target.file);
    return true;
  }
  return false;
}
