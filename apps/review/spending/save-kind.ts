// Counts amounts of one decision or leaves them out, by correcting their kind.
import type { ListedAmount } from '../../../catalogue/browse/spending.ts';
import type { CorrectionState } from '../../../schemas/edits/correction.ts';
import type { AmountKind } from '../../../schemas/record.ts';
import { saveEdits } from '../document/editing/reread.ts';
import { ApiError, api } from '../frame/api.ts';

export async function saveKind(listed: readonly ListedAmount[], wanted: AmountKind): Promise<CorrectionState> {
  const state = await api<CorrectionState>(`/v1/documents/${listed[0]?.document}/corrections`);
  const decision = state.record.items
    .flatMap(({ decisions }) => decisions)
    .find(({ id }) => listed[0]?.decision.endsWith(`.${id}`));
  const clicked = listed.map(({ position }) => decision?.amounts[position - 1]);
  if (!decision || listed.some(({ value }, i) => clicked[i]?.value !== value))
    throw new ApiError(409, { code: 'reread' });
  // The other amounts keep a kind that a person gave them. Without one, they stay as they are read.
  const isConfirmed = (confidence?: number): boolean =>
    confidence === undefined ? Boolean(decision.typed?.includes('amounts')) : confidence === 1;
  const amounts = decision.amounts.map((each) => ({
    value: each.value,
    currency: each.currency,
    kind: clicked.includes(each) ? wanted : isConfirmed(each.confidence) ? each.kind : undefined,
  }));
  return saveEdits(state, [{ op: 'set', fact: decision.id, values: { amounts } }]);
}
