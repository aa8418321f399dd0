// Counts amounts of one decision or item, leaves them out, or corrects their value or payee.
import type { SumToCheck } from '#catalogue/browse/largest-sums.ts';
import type { ListedAmount } from '#catalogue/browse/spending.ts';
import type { CorrectionState, Edit } from '#schemas/edits/correction.ts';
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

type Sum = Pick<SumToCheck, 'amount' | 'document' | 'start' | 'end'>;

export async function saveSum({ amount, document, start, end }: Sum, counts: boolean): Promise<CorrectionState> {
  const op = counts ? 'count' : 'leave-out';
  if (amount) return saveVerdict([amount], op, (counts && amount.reason && amount.sameMoney) || undefined);
  const selection = { start: start ?? 0, end: end ?? 0 };
  return saveEdits(await stateOf(document), [{ op, selection }]);
}

/** Counts the sum with another value. Counting comes first, since it gives a sum outside the decisions its id. */
export async function saveValue(sum: Sum, value: number): Promise<CorrectionState[]> {
  const counted = await saveSum(sum, true);
  const [added] = counted.record.items
    .flatMap(({ decisions }) => decisions)
    .flatMap(({ id, amounts }) =>
      amounts.flatMap(({ evidence }, at) => (evidence?.[0]?.start === sum.start ? `${id}.m${at + 1}` : [])),
    );
  const fact = sum.amount?.id.slice(sum.document.length + 1) ?? added;
  if (fact === undefined) throw new ApiError(409, { code: 'reread' });
  const corrected = await saveEdits(counted, [{ op: 'set', fact, values: { value } }]);
  // Without an outcome, only a verdict on the new value makes it count.
  if (sum.amount?.outcome !== 'unknown') return [counted, corrected];
  return [counted, corrected, await saveEdits(corrected, [{ op: 'count', amount: fact }])];
}

export async function undoSum(saved: readonly CorrectionState[]): Promise<void> {
  for (const { id, undoable } of saved.toReversed())
    if (undoable !== null) await saveEdits(await stateOf(id), [{ op: 'undo', number: undoable }]);
}
