// The sums that people type into a filter, and the periods of the chart.
import { expect, it } from 'vitest';
import { periodsOf } from '#apps/review/decisions/periods.ts';
import { typedSum } from '#apps/review/decisions/typed-sum.ts';

it.each([
  ['$100,000', '100000'],
  ['100.000 kr.', '100000'],
  ['1 250 000,50', '1250000.50'],
  ['1,250.5', '1250.5'],
  ['500,-', '500'],
  [' ', ''],
  ['2 million', null],
  ['1,23,4', null],
])('reads %j as %j', (typed, sum) => {
  expect(typedSum(typed)).toBe(sum);
});

it('has the empty periods between those with decisions', () => {
  const counts = [
    { value: '1899-Q4', count: 2 },
    { value: '1900-Q2', count: 1 },
    { value: null, count: 7 },
  ];
  expect(periodsOf('quarter', counts)).toEqual([
    { key: '1899-Q4', from: '1899-10-01', until: '1899-12-31', count: 2 },
    { key: '1900-Q1', from: '1900-01-01', until: '1900-03-31', count: 0 },
    { key: '1900-Q2', from: '1900-04-01', until: '1900-06-30', count: 1 },
  ]);
  expect(periodsOf('month', [{ value: '2024-02', count: 1 }])[0]?.until).toBe('2024-02-29');
  expect(periodsOf('year', [])).toEqual([]);
});
