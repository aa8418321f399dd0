// Repairs a damaged history. If hidden text may have been lost, the file stays withheld until a person has checked it.

import { correctionLog } from '#extractors/annotators/corrections/log.ts';
import { addedCorrection, unplacedMask } from '#pipeline/stages/edits/added-corrections.ts';
import { retryInput } from '#pipeline/stages/edits/boundary-edits.ts';
import { checkCorrection } from '#pipeline/store/edits/correction-format.ts';
import { parseStored } from '#pipeline/store/objects/json.ts';
import type { Store, StoredObject } from '#pipeline/store/objects/store.ts';
import { expectedInputs, inputKey, leftovers } from '#pipeline/store/records/damage.ts';
import { historyObjects } from '#pipeline/store/records/history-listing.ts';
import { quarantine } from '#pipeline/store/records/quarantine.ts';
import { type DocumentState, documentState } from '#pipeline/store/records/repository.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { documentInput, type NewInput } from '#schemas/edits/input.ts';
import type { Archive } from './corrections/save.ts';

/** Changes that may show text again when they follow the other computer's changes instead of coming before them. */
const opening = new Set(['undo', 'open', 'dismiss-mask', 'line']);

/** `waiting` if a placeholder has to be downloaded first, and nothing was changed. Every step can be repeated. */
export async function repairHistory(
  { store, rebuilder }: Archive,
  { id, damage, originalSize }: DocumentState,
): Promise<'waiting' | 'repaired' | 'withheld'> {
  if (damage.some(({ kind }) => kind === 'placeholder')) return 'waiting';
  const copies = damage.filter(({ kind }) => kind === 'copy').map(({ key }) => key);
  const { added, isUnsure } = await otherSide(store, id, copies);
  const lost = (await documentState(store, id)).damage.filter(({ kind }) => kind !== 'copy');
  // Each side of a conflict has left a manifest of its own.
  const isWithheld = isUnsure || lost.some(({ kind }) => kind === 'missing' || added.length === 0);
  // It comes first, so that an interrupted repair leaves the file withheld.
  if (isWithheld) added.unshift(addedCorrection(null, { changes: [unplacedMask('')] }));
  let number = expectedInputs(await historyObjects(store, id));
  for (const input of added) while ((await put(store, inputKey(id, ++number), input)) === 'present');
  for (const { key, kind } of lost) if (kind === 'missing') await put(store, key, retryInput);
  for (const key of copies) await quarantine(store, key);
  if (added.length > 0) await setLeftoversAside(store, id);
  if (originalSize !== null) await rebuilder.rebuild(id);
  return isWithheld ? 'withheld' : 'repaired';
}

async function setLeftoversAside(store: Store, id: string): Promise<void> {
  const history = (): Promise<StoredObject[]> => historyObjects(store, id);
  for (const { key } of leftovers(await history(), [])) await quarantine(store, key);
  // The records of those manifests are now leftovers too.
  const { allRecords } = await documentState(store, id);
  for (const { key } of leftovers(await history(), allRecords)) await quarantine(store, key);
}

/** Puts renamed inputs back, and returns the copies that differ from the input of their number. */
async function otherSide(
  store: Store,
  id: string,
  copies: readonly string[],
): Promise<{ added: NewInput[]; isUnsure: boolean }> {
  const added: NewInput[] = [];
  let isUnsure = false;
  for (const key of copies) {
    const number = Number(/(?<!\d)0\d{5}(?!\d)/.exec(key.slice(key.lastIndexOf('/')))?.[0] ?? 0);
    const copy = await readInput(store, id, key);
    if (copy === null || number === 0) isUnsure = true;
    if (copy === null || (number > 0 && (await put(store, inputKey(id, number), copy)) === 'written')) continue;
    if (JSON.stringify(await readInput(store, id, inputKey(id, number))) === JSON.stringify(copy)) continue;
    added.push(copy);
    // An undo names its correction by number, which now means the other side's.
    const later = [copy];
    for (let next = await readInput(store, id, inputKey(id, number)), at = number; next;) {
      later.push(next);
      next = await readInput(store, id, inputKey(id, ++at));
    }
    const changes = correctionLog(later.map((input) => ({ ...input, number }))).flatMap((entry) => entry.changes);
    isUnsure ||= copy.kind !== 'correction' || changes.some(({ op }) => opening.has(op));
  }
  return { added, isUnsure };
}

/** Null if it is missing or damaged. */
async function readInput(store: Store, id: string, key: string): Promise<NewInput | null> {
  const read = async (): Promise<NewInput | null> => {
    const bytes = await store.get(key);
    const input = bytes && parseStored(documentInput, bytes, key);
    if (input) checkCorrection({ ...input, number: 0 }, id);
    return input;
  };
  const found = await orCorruption(read());
  return found instanceof Error ? null : found;
}

function put(store: Store, key: string, input: NewInput): ReturnType<Store['putIfAbsent']> {
  return store.putIfAbsent(key, Buffer.from(`${JSON.stringify(input)}\n`));
}
