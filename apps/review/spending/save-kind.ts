// Counts amounts of one decision or leaves them out, by correcting their kind.
import type { SumToCheck } from '../../../catalogue/browse/largest-sums.ts';
import type { ListedAmount } from '../../../catalogue/browse/spending.ts';
import { valuesWithKind } from '../../../schemas/edits/amount-kinds.ts';
import type { CorrectionState } from '../../../schemas/edits/correction.ts';
import type { AmountKind } from '../../../schemas/record.ts';
import { saveEdits } from '../document/editing/reread.ts';
import { ApiError, api } from '../frame/api.ts';

const stateOf = (document: string): Promise<CorrectionState> => api(`/v1/documents/${document}/corrections`);

export async function saveKind(listed: readonly ListedAmount[], wanted: AmountKind): Promise<CorrectionState> {
  const state = await stateOf(listed[0]?.document ?? '');
  const decision = state.record.items
    .flatMap(({ decisions }) => decisions)
    .find(({ id }) => listed[0]?.decision.endsWith(`.${id}`));
  const clicked = listed.map(({ position }) => decision?.amounts[position - 1]);
  if (!decision || listed.some(({ value }, i) => clicked[i]?.value !== value))
    throw new ApiError(409, { code: 'reread' });
  const chosen = clicked.filter((amount) => amount !== undefined);
  return saveEdits(state, [{ op: 'set', fact: decision.id, values: valuesWithKind(decision, chosen, wanted) }]);
}

export async function saveSum({ amount, document, start, end }: SumToCheck, counts: boolean): Promise<CorrectionState> {
  if (amount) return saveKind([amount], counts ? 'expenditure' : 'other');
  const selection = { start: start ?? 0, end: end ?? 0 };
  return saveEdits(await stateOf(document), [{ op: counts ? 'count' : 'leave-out', selection }]);
}

export async function undoSum({ id, undoable }: CorrectionState): Promise<void> {
  if (undoable !== null) await saveEdits(await stateOf(id), [{ op: 'undo', number: undoable }]);
}
