// Builds the history, referral and action rows of an item.
import { personFinder } from '#extractors/parse/people/person-finder.ts';
import type { Attendance, Item } from '#schemas/record.ts';
import type { ActionRow, HistoryRow, ReferralRow } from '../tables/handling.ts';
import type { Ids } from './ids.ts';
import { placeOf } from './places.ts';

export function historyRows(item: Item, ids: Ids): HistoryRow[] {
  return item.history.map((entry, index) => ({
    id: ids.of(`${item.id}.h${index + 1}`),
    item: ids.of(item.id),
    position: index + 1,
    body: entry.body,
    date: entry.date,
    item_number: entry.itemNumber,
    text: entry.text,
    earlier_item: null,
    link_reason: null,
    ...placeOf(entry.evidence),
  }));
}

export function referralRows(item: Item, ids: Ids): ReferralRow[] {
  return item.referrals.map((referral, index) => ({
    id: ids.of(`${item.id}.r${index + 1}`),
    item: ids.of(item.id),
    position: index + 1,
    body: referral.body,
    date: referral.date,
    text: referral.text,
    next_item: null,
    link_reason: null,
    ...placeOf(referral.evidence),
  }));
}

export function actionRows(item: Item, attendance: readonly Attendance[], ids: Ids): ActionRow[] {
  return item.actions.map((action, index) => ({
    id: ids.of(`${item.id}.t${index + 1}`),
    item: ids.of(item.id),
    position: index + 1,
    text: action.text,
    responsible: action.responsible,
    assignee: action.responsible && assigneeOf(action.responsible, attendance),
    deadline: action.deadline,
    ...placeOf(action.evidence),
  }));
}

/** "CW/PN" → "Colin Webb, Priya Nandy". Null unless each part fits exactly one attendee. */
function assigneeOf(responsible: string, attendance: readonly Attendance[]): string | null {
  const personId = personFinder(attendance);
  const ids = responsible.split(/ ?[/,&+] ?| \p{Ll}{1,3} (?=\p{Lu}{2})/u).map(personId);
  const names = ids.flatMap((id) => attendance.find((each) => each.id === id)?.name ?? []);
  return names.length === ids.length ? names.join(', ') : null;
}
