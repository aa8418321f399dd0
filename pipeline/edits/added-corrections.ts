// Makes the corrections that minutebook adds by itself, so that hidden text stays hidden.
import { type Change, type Correction, inheritedCorrectionVersion } from '../../schemas/edits/correction.ts';
import type { NewInput } from '../../schemas/edits/input.ts';

export function addedCorrection(at: NewInput['at'], content: Pick<Correction, 'changes' | 'inherited'>): NewInput {
  const signature = { formatVersion: inheritedCorrectionVersion, author: 'minutebook', time: new Date().toISOString() };
  return { kind: 'correction', at, data: { ...signature, ...content } };
}

/** Withholds a meeting until a person undoes it. `quote` is what to look for, or empty if that is unknown. */
export const unplacedMask = (quote: string): Change => ({ op: 'mask', quote, lines: [], unplaced: true });

const returnKey = 'removed';

/** Withholds a file that was removed and is imported again, because its masks and closures were erased with it. */
export const returnHold = (): NewInput =>
  addedCorrection(null, { changes: [unplacedMask('')], inherited: { key: returnKey } });

export const isReturnHold = ({ inherited }: Pick<Correction, 'inherited'>): boolean => inherited?.key === returnKey;
