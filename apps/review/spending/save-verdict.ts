// Counts amounts of one decision or item, leaves them out, or corrects their payee.
import type { SumToCheck } from '../../../catalogue/browse/largest-sums.ts';
import type { ListedAmount } from '../../../catalogue/browse/spending.ts';
import type { CorrectionState, Edit } from '../../../schemas/edits/correction.ts';
import { saveEdits } from '../document/editing/reread.ts';
import { ApiError, api } from '../frame/api.ts';

export type Verdict = 'count' | 'leave-out';

const stateOf = (document: string): Promise<CorrectionState> => api(`/v1/documents/${document}/corrections`);

/** An amount that counts instead of the others, and that is to count as well. */
export type Partner = Pick<ListedAmount, 'document' | 'decision' | 'position' | 'value'>;

export async function saveVerdict(
  listed: readonly Partner[],
  op: Verdict,
  partner?: Partner,
): Promise<CorrectionState> {
  if (partner) await saveVerdict([partner], op);
  return saveEach(listed, (amount) => ({ op, amount }));
}

export const savePayee = (listed: Partner, payee: string | null): Promise<CorrectionState> =>
  saveEach([listed], (fact) => ({ op: 'set', fact, values: { payee } }));

/** Takes amounts of one decision or item, and the edit for the id of each. */
async function saveEach(listed: readonly Partner[], editOf: (id: string) => Edit): Promise<CorrectionState> {
  const state = await stateOf(listed[0]?.document ?? '');
  const owner = state.record.items
    .flatMap((item) => [item, ...item.decisions])
    .find(({ id }) => listed[0]?.decision === `${state.id}.${id}`);
  if (!owner || listed.some(({ position, value }) => owner.amounts?.[position - 1]?.value !== value))
    throw new ApiError(409, { code: 'reread' });
  return saveEdits(
    state,
    listed.map(({ position }) => editOf(`${owner.id}.m${position}`)),
  );
}

export async function saveSum({ amount, document, start, end }: SumToCheck, counts: boolean): Promise<CorrectionState> {
  const op = counts ? 'count' : 'leave-out';
  if (amount) return saveVerdict([amount], op);
  const selection = { start: start ?? 0, end: end ?? 0 };
  return saveEdits(await stateOf(document), [{ op, selection }]);
}

export async function undoSum({ id, undoable }: CorrectionState): Promise<void> {
  if (undoable !== null) await saveEdits(await stateOf(id), [{ op: 'undo', number: undoable }]);
}
