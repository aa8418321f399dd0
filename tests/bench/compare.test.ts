import { expect, it } from 'vitest';
import { type Comparison, compareReadings, largestFirst, readMeetingOf } from '#bench/compare/changes.ts';
import type { Decision, Item, Meeting } from '#schemas/record.ts';
import { emptyDecision, emptyItem, emptyMeeting, emptyRecord } from '../empty-record.ts';

const repair = emptyDecision('d1', 'The pier is repaired.');
const item = (order: number, ...decisions: Decision[]): Item => ({
  ...emptyItem(order),
  title: `Matter ${order}`,
  decisions,
});

function reading(items: Item[], meeting: Partial<Meeting> = {}, sums: string[] = []) {
  const record = emptyRecord({ sha256: 'a'.repeat(64), name: 'may.pdf', size: 1 });
  return [readMeetingOf({ ...record, items, meeting: { ...emptyMeeting, ...meeting } }, sums)];
}

const changed = ({ counts }: Comparison) =>
  counts.filter(({ differences }) => differences > 0).map((each) => Object.values(each).join(' '));

it('ignores confidence and line breaks', () => {
  const same = { ...repair, confidence: 0.1, text: 'The pier\nis repaired.' };
  expect(compareReadings('a', reading([item(1, repair)]), reading([item(1, same)])).changes).toEqual([]);
});

it('counts each difference in its own column', () => {
  const before = reading([item(1, repair)], { date: '2031-05-03' }, ['900 EUR']);
  const after = reading([item(1, { ...repair, outcome: 'rejected' })], { date: '2031-03-05', organization: 'Harbour' });
  expect(changed(compareReadings('a', before, after))).toEqual([
    'dates 1 1 1',
    'organisations 0 1 1',
    'outcomes 1 1 1',
    'sums 1 0 1',
  ]);
});

it('counts a changed office', () => {
  const electing = (office: string) =>
    reading([item(1, { ...repair, elected: [{ name: 'Bo Ek', office, evidence: [] }] })]);
  expect(changed(compareReadings('a', electing('chair'), electing('deputy')))).toEqual(['elected 1 1 1']);
});

it('follows a decision into a new item', () => {
  const after = reading([item(1), item(2, { ...repair, outcome: 'unknown' })]);
  expect(changed(compareReadings('a', reading([item(1, repair)]), after))).toEqual(['items 1 2 1', 'outcomes 1 0 1']);
});

it('counts the facts of a lost meeting', () => {
  expect(changed(compareReadings('a', reading([item(1, repair)]), []))).toEqual([
    'meetings 1 0 1',
    'items 1 0 1',
    'decisions 1 0 1',
  ]);
});

it('lists the folder first in which the largest share differs', () => {
  const items = (length: number) => reading(Array.from({ length }, (_, i) => item(i + 1)));
  const folders = [
    compareReadings('empty', [], []),
    compareReadings('large', items(50), items(45)),
    compareReadings('small', items(3), items(1)),
  ];
  expect(largestFirst(folders).map(({ folder }) => folder)).toEqual(['small', 'large', 'empty']);
});
