// Groups the outcomes of decisions by what they mean for a matter.
import type { Outcome } from '../schemas/record.ts';

export const adopted: readonly Outcome[] = ['adopted', 'adopted-amended'];

/** The matter is settled. */
export const decided: readonly Outcome[] = [...adopted, 'rejected', 'elected'];

/** The matter is expected to come back. */
export const deferred: readonly Outcome[] = ['postponed', 'referred', 'returned'];

/** A later meeting is to settle the matter. */
export const pending: readonly Outcome[] = [...deferred, 'recommended'];

/** What was proposed did not take effect. */
export const ineffective: readonly Outcome[] = [...pending, 'rejected', 'withdrawn'];

/** For `outcome IN …`. */
export const sqlList = (outcomes: readonly Outcome[]): string => `('${outcomes.join("', '")}')`;
