// Groups the outcomes of decisions by what they mean for a matter.
import type { Outcome } from '#schemas/record.ts';

export const adopted: readonly Outcome[] = ['adopted', 'adopted-amended'];

/** The outcomes that a filter for this one finds. */
export const outcomesFoundBy = (filter: string): readonly string[] => (filter === 'adopted' ? adopted : [filter]);

/** The values of a filter that find this outcome, its own first. */
export const filtersFinding = (outcome: string): readonly string[] =>
  outcome === 'adopted-amended' ? [outcome, 'adopted'] : [outcome];

/** The matter is settled. */
export const decided: readonly Outcome[] = [...adopted, 'rejected', 'elected'];

/** The matter is expected to come back. */
export const deferred: readonly Outcome[] = ['postponed', 'referred', 'returned'];

/** A later meeting is to settle the matter. */
export const pending: readonly Outcome[] = [...deferred, 'recommended'];

/** What was proposed did not take effect. */
export const ineffective: readonly Outcome[] = [...pending, 'rejected', 'withdrawn'];

/** The `next_reason` of an item that is no longer pending, although no later item takes it up. */
export const settledByUser = 'settled by a user';

/** For `outcome IN …`. */
export const sqlList = (outcomes: readonly Outcome[]): string => `('${outcomes.join("', '")}')`;

/** The `next_reason` of an item that a user has linked to a later one. */
export const linkedByUser = 'linked by a user';

/** The reasons of links that rest only on the text of two items. */
export const sameWords = 'mostly the same words';
export const sameRareTitle = 'the same rare title';
