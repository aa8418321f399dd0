// An item → the way of its case: earlier handling, where it goes next, tasks handed out.

import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import type { Action, HistoryEntry, Referral } from '#schemas/record.ts';
import { historyOf, type ThisMeeting } from '../history/history.ts';
import { actionsOf } from './actions.ts';
import { referralsOf } from './referrals.ts';

export interface Handling {
  readonly history: HistoryEntry[];
  readonly referrals: Referral[];
  readonly actions: Action[];
}

export function handlingOf(item: ItemSegment, segmented: Segmented, meeting: ThisMeeting): Handling {
  const { meetingDate } = meeting;
  return {
    history: historyOf(item, segmented, meeting),
    referrals: referralsOf(item, segmented, meeting),
    actions: actionsOf(item, segmented, meetingDate),
  };
}
