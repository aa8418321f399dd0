import { expect, it } from 'vitest';
import { coverageOf, yearColumns } from '#apps/review/meetings/coverage.ts';

it('gives empty years a column each, and a long run of them one together', () => {
  const labels = yearColumns([{ 1920: 1, 2020: 4, none: 2 }, { 2023: 1 }]).map(({ label }) => label);
  expect(labels).toEqual(['1920', '1921–2019', '2020', '2021', '2022', '2023']);
});

it('finds gaps and sparse years only between the first and the last meeting', () => {
  const coverage = coverageOf({ 2018: 1, 2019: 10, 2021: 3, 2022: 11, 2023: 10, none: 1 });
  expect(['2017', '2018', '2020', '2021', '2022', 'none'].map(coverage)).toEqual([
    'outside',
    'covered',
    'gap',
    'sparse',
    'covered',
    'covered',
  ]);
});
