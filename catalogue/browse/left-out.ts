// Says why a sum is in none of the figures of spending. Every sum is counted, unknown, or left out for one of these reasons.
import { adopted, sqlList } from '../outcomes.ts';
import type { LeftOutReason } from './spending-schema.ts';

/** Conditions on a sum `a` of the table `amounts` and its decision `x`. The first that holds gives the reason. */
const conditions: readonly (readonly [LeftOutReason, string])[] = [
  ['person', "a.confirmed_by = 'person' AND a.kind <> 'expenditure'"],
  ['not-adopted', `x.outcome NOT IN ${sqlList([...adopted, 'unknown'])}`],
  ['income', "a.kind = 'income'"],
  ['fee', "a.kind = 'fee'"],
  ['not-passed', "a.kind = 'expenditure' AND a.count_reason = 'not adopted'"],
  ['overruled', "a.count_reason = 'another body decided the same matter later'"],
  ['repeated', "a.kind = 'expenditure'"],
  ['part', 'EXISTS (SELECT 1 FROM amounts o WHERE o.decision = a.decision AND o.counted)'],
];

/** SQL. Null for a sum that is counted or unknown. */
export const reasonLeftOut = `CASE WHEN a.counted OR a.unknown THEN NULL
  ${conditions.map(([reason, condition]) => `WHEN ${condition} THEN '${reason}'`).join(' ')} ELSE 'other' END`;
