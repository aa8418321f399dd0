// The append-only sequence of a file's inputs: metadata, transcriptions, corrections, meeting boundaries and model answers.

import { MinutebookError } from '#pipeline/system/errors.ts';
import { type DocumentInput, documentInput, type NewInput } from '#schemas/edits/input.ts';
import { parseStored } from '../objects/json.ts';
import { keys } from '../objects/keys.ts';
import type { Store } from '../objects/store.ts';
import { type Damage, damagedInputs, damageTexts, expectedInputs, inputKey } from '../records/damage.ts';
import { inputNumber } from '../records/history.ts';
import { allHistoryObjects, historyObjects } from '../records/history-listing.ts';
import { hasRecord } from '../records/repository.ts';
import { afterSaving } from './after-saving.ts';
import { checkCorrection } from './correction-format.ts';
import { noteEdit } from './recent.ts';

/** Says why a document is withheld, and what to do. */
function damageError(fileId: string, { key, kind }: Damage): MinutebookError {
  const { fault, advice } = damageTexts[kind];
  const effect = `The history of document ${fileId.slice(0, 12)} is damaged, so the document is not public.`;
  return new MinutebookError('store_corrupt', `${effect} ${key}: ${fault} ${advice}`);
}

/** Oldest first. Throws `store_corrupt` if one is damaged, missing or in conflict, because it may have hidden text. */
export async function readInputs(store: Store, fileId: string): Promise<DocumentInput[]> {
  const history = await historyObjects(store, fileId, { strays: true });
  // A listing can miss an input that is being written, so those are read by their numbers.
  const stray = damagedInputs(fileId, history).find(({ kind }) => kind !== 'missing');
  if (stray) throw damageError(fileId, stray);
  const inputs: DocumentInput[] = [];
  for (let number = 1, last = expectedInputs(history); number <= last; number++) {
    const key = inputKey(fileId, number);
    const bytes = await store.get(key);
    if (bytes !== null) inputs.push({ number, ...parseStored(documentInput, bytes, key) });
    else if (await store.stat(keys.pendingRemoval(fileId))) return [];
    else throw damageError(fileId, { key, kind: 'missing' });
  }
  for (const input of inputs) checkCorrection(input, fileId);
  return inputs;
}

/**
 * Appends what `decide` returns, which makes the file pending. If another writer is first, `decide` is asked again with
 * the longer sequence. It may return null to append nothing, or throw to report a conflict.
 */
export async function appendInput(
  store: Store,
  fileId: string,
  decide: (inputs: readonly DocumentInput[]) => NewInput | null,
): Promise<DocumentInput | null> {
  for (;;) {
    const inputs = await readInputs(store, fileId);
    const input = decide(inputs);
    if (input === null) return null;
    const number = (inputs.at(-1)?.number ?? 0) + 1;
    const bytes = Buffer.from(`${JSON.stringify(documentInput.parse(input))}\n`);
    if ((await store.putIfAbsent(inputKey(fileId, number), bytes)) === 'present') continue;
    if (input.kind !== 'model')
      await afterSaving(hasRecord(store, fileId).then((isRead) => (isRead ? noteEdit(store, fileId) : undefined)));
    return { number, ...input };
  }
}

/** True if any file of the store has one. */
export async function hasInputs(store: Store): Promise<boolean> {
  for await (const { key } of allHistoryObjects(store)) if (inputNumber(key) > 0) return true;
  return false;
}

/** Copies one file's inputs to another, under the same numbers, by which inputs refer to each other. */
export async function copyInputs(from: string, to: string, store: Store): Promise<void> {
  // A copy of a damaged history would look complete.
  await readInputs(store, from);
  for (const prefix of [keys.transcriptions(from), keys.inputs(from)])
    for await (const { key } of store.list(prefix)) {
      const bytes = await store.get(key);
      if (bytes !== null) await store.putIfAbsent(key.replace(from, to), bytes);
    }
}
