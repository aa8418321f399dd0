// Makes the corrections that minutebook adds by itself, so that hidden text stays hidden.
import { type Change, type Correction, inheritedCorrectionVersion } from '../../schemas/edits/correction.ts';
import type { DocumentInput, MeetingRange, NewInput } from '../../schemas/edits/input.ts';
import { appendInput } from '../store/edits/repository.ts';
import type { Store } from '../store/objects/store.ts';
import { inputsIn } from './plan.ts';

export function addedCorrection(
  at: NewInput['at'],
  content: Pick<Correction, 'changes' | 'inherited'> & Partial<Pick<Correction, 'formatVersion'>>,
): NewInput & { data: object } {
  const signature = { formatVersion: inheritedCorrectionVersion, author: 'minutebook', time: new Date().toISOString() };
  return { kind: 'correction', at, data: { ...signature, ...content } };
}

/** A job may run twice. An input that someone has undone since does not count. */
export async function appendOnce(
  store: Store,
  fileId: string,
  input: NewInput & { data: object },
  range: MeetingRange | null = null,
): Promise<void> {
  const untimed = (data: unknown): string => JSON.stringify(data, (key, value) => (key === 'time' ? undefined : value));
  const inputsOf = (all: readonly DocumentInput[]): readonly DocumentInput[] => (range ? inputsIn(range, all) : all);
  await appendInput(store, fileId, (inputs) =>
    untimed(inputsOf(inputs).findLast(({ kind }) => kind === input.kind)?.data) === untimed(input.data) ? null : input,
  );
}

/** Withholds a meeting until a person undoes it. `quote` is what to look for, or empty if that is unknown. */
export const unplacedMask = (quote: string): Change => ({ op: 'mask', quote, lines: [], unplaced: true });

const returnKey = 'removed';

/** Withholds a file that was removed and is imported again, because its masks and closures were erased with it. */
export const returnHold = (): NewInput =>
  addedCorrection(null, { changes: [unplacedMask('')], inherited: { key: returnKey } });

export const isReturnHold = ({ inherited }: Pick<Correction, 'inherited'>): boolean => inherited?.key === returnKey;
