// The values that the digit keys give to a selected fact.
import type { FactValues } from '#schemas/edits/correction.ts';
import type { FactKind } from './facts.ts';

/** At most nine for each kind. The form has the rarer ones. */
export const choicesOf: { readonly [Kind in FactKind]?: readonly FactValues[] } = {
  heading: [{ level: 1 }, { level: 2 }, { level: 3 }],
  decision: [
    { outcome: 'adopted' },
    { outcome: 'adopted-amended' },
    { outcome: 'rejected' },
    { outcome: 'postponed' },
    { outcome: 'referred' },
    { outcome: 'noted' },
    { outcome: 'elected' },
    { outcome: 'recommended' },
    { outcome: 'no-decision' },
  ],
  vote: [{ result: 'pass' }, { result: 'fail' }, { result: 'tied' }],
  attendee: [
    { status: 'present' },
    { status: 'absent' },
    { status: 'excused' },
    { status: 'partial' },
    { role: 'member' },
    { role: 'chair' },
    { role: 'secretary' },
    { role: 'staff' },
    { role: 'guest' },
  ],
};
