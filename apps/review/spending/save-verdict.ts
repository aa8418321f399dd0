// Counts amounts, leaves them out, or corrects their value or payee. An action saves one correction in each meeting.
import type { SumToCheck } from '#catalogue/browse/largest-sums.ts';
import type { ListedAmount } from '#catalogue/browse/spending.ts';
import type { CorrectionState, Edit } from '#schemas/edits/correction.ts';
import { saveEdits } from '../document/editing/reread.ts';
import { ApiError, api, inTurn } from '../frame/api.ts';

export type SumChoice = 'count' | 'leave-out';
export type Saved = readonly CorrectionState[];

const stateOf = (document: string): Promise<CorrectionState> => api(`/v1/documents/${document}/corrections`);

/** An amount that counts instead of the others, and that is to count as well. */
export type Partner = Pick<ListedAmount, 'document' | 'decision' | 'position' | 'value'>;

export const saveVerdict = (listed: readonly Partner[], op: SumChoice, partner?: Partner): Promise<Saved> =>
  saveEach(partner ? [partner, ...listed] : listed, (amount) => ({ op, amount }));

export const savePayee = (listed: Partner, payee: string | null): Promise<Saved> =>
  saveEach([listed], (fact) => ({ op: 'set', fact, values: { payee } }));

/** Takes the edit for the id of each amount. */
function saveEach(listed: readonly Partner[], editOf: (id: string) => Edit): Promise<Saved> {
  return inTurn([...Map.groupBy(listed, ({ document }) => document)], async ([document, amounts]) => {
    const state = await stateOf(document);
    const owners = state.record.items.flatMap((item) => [item, ...item.decisions]);
    const edits = amounts.map(({ decision, position, value }) => {
      const owner = owners.find(({ id }) => decision === `${state.id}.${id}`);
      if (owner?.amounts?.[position - 1]?.value !== value) throw new ApiError(409, { code: 'reread' });
      return editOf(`${owner.id}.m${position}`);
    });
    return saveEdits(state, edits);
  });
}

type Sum = Pick<SumToCheck, 'amount' | 'document' | 'start' | 'end'>;

const saveSelected = async ({ document, start, end }: Sum, edit: { op: SumChoice; value?: number }): Promise<Saved> => [
  await saveEdits(await stateOf(document), [{ ...edit, selection: { start: start ?? 0, end: end ?? 0 } }]),
];

export function saveSum(sum: Sum, counts: boolean): Promise<Saved> {
  const [{ amount }, op] = [sum, counts ? 'count' : 'leave-out'] as const;
  if (!amount) return saveSelected(sum, { op });
  return saveVerdict([amount], op, (counts && amount.reason && amount.sameMoney) || undefined);
}

/** Counts the sum with another value. */
export const saveValue = (sum: Sum, value: number): Promise<Saved> =>
  sum.amount
    ? saveEach([sum.amount], (amount) => ({ op: 'count', amount, value }))
    : saveSelected(sum, { op: 'count', value });

/** It can be repeated after a failure. */
export const undoSum = (saved: Saved): Promise<unknown> =>
  inTurn(saved.toReversed(), async ({ id, undoable }) => {
    const now = await stateOf(id);
    const entry = now.corrections.find(({ number, state }) => number === undoable && state !== 'undone');
    if (entry) await saveEdits(now, [{ op: 'undo', number: entry.number }]);
  });
