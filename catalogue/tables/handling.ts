// The tables of cases, earlier handling, referrals and actions.
import { column, link, optional, owner, place, type Row, table } from './column.ts';

export const cases = table({
  name: 'cases',
  note: 'One case: a matter that an organisation handled in one or more meetings.',
  columns: {
    id: column(
      'text',
      'the organization and the case number in simplified spelling; if no number is printed, the first item stands in for it',
    ),
    scope: column('text', 'key of its organization, as in `meetings.scope`'),
    organization_key: column('text', 'the same as `bodies.organization_key`'),
    number: optional('text', 'most frequent spelling, null if none is printed'),
    number_key: optional('text', 'lookup key: the number in lowercase, without spaces'),
    title: column('text', 'title of its first item'),
  },
  indices: ['scope', 'number_key'],
});
export type CaseRow = Row<typeof cases>;

export const history = table({
  name: 'history',
  note: 'What an agenda item says about an earlier meeting that handled the same matter.',
  columns: {
    id: column('text', 'item id and running number: `….i3.h1`'),
    item: owner('items', 'the reporting item'),
    position: column('integer', '1, 2, … in printed order'),
    body: optional('text', 'body that handled it, as printed'),
    date: optional('date', 'when'),
    item_number: optional('text', 'as printed'),
    text: column('text', 'as printed'),
    earlier_item: link('items', 'the item of that meeting'),
    link_reason: optional('text', 'why the link was or was not made'),
    ...place,
  },
  indices: ['date'],
});
export type HistoryRow = Row<typeof history>;

export const referrals = table({
  name: 'referrals',
  note: 'The passing of an agenda item to another committee or meeting.',
  columns: {
    id: column('text', 'item id and running number: `….i3.r1`'),
    item: owner('items', 'the referring item'),
    position: column('integer', '1, 2, … in printed order'),
    body: column('text', 'receiving body, as printed'),
    date: optional('date', 'when it is to be handled there'),
    text: column('text', 'as printed'),
    next_item: link('items', 'the item of that meeting'),
    link_reason: optional('text', 'why the link was or was not made'),
    ...place,
  },
  indices: ['date'],
});
export type ReferralRow = Row<typeof referrals>;

export const actions = table({
  name: 'actions',
  note: 'A task that a meeting gave someone.',
  columns: {
    id: column('text', 'item id and running number: `….i3.t1`'),
    item: owner('items', 'the item'),
    position: column('integer', '1, 2, … in printed order'),
    text: column('text', 'as printed'),
    responsible: optional('text', 'assignee, as printed'),
    assignee: optional('text', 'the names in the attendance list that `responsible` stands for, such as its initials'),
    deadline: optional('date', 'due date'),
    ...place,
  },
  indices: ['deadline'],
});
export type ActionRow = Row<typeof actions>;
