// A row of text near a page's edge keeps the parts that other pages seem to repeat.
import { expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { documentOf } from '../typeset.ts';
import { bodyOf, type Lines, layoutOf, prose } from './placed.ts';

const page = (...top: Lines): Lines => [
  { text: 'Harbour Board', y: 40 },
  ...top,
  { text: '', y: 228 },
  ...prose,
  ...prose,
  ...prose,
];
const textOf = (...pages: Lines[]) =>
  bodyOf(...pages)
    .join(' ')
    .replaceAll('\t', ' ');
const row = (...cells: string[]): Lines => cells.map((text, i) => ({ text, x: 50 + 200 * i, y: 70 }));

it.each([
  ['Thursday, February 13, 2025', 'Friday, February 14, 2025'],
  ['Thursday, February 13, 2025', 'Thursday, March 14, 2025'],
  ['Torsdag, 13. februar 2025', 'Fredag, 14. februar 2025'],
])('keeps every word of the stretched line "%s" under a header, before "%s"', (...dates) => {
  const text = textOf(...dates.map((date) => page({ text: date, y: 70, to: 540 })));
  for (const date of dates) expect(text).toContain(date);
  expect(text).not.toContain('Harbour Board');
});

it('leaves out a stretched line that every page repeats', () => {
  const same = page({ text: 'Thursday, February 13, 2025', y: 70, to: 540 });
  expect(textOf(same, same, same)).not.toMatch(/Thursday|13/u);
});

it('keeps a date between two cells', () => {
  const rows = [
    'Harbour master          04/17/2019          on leave',
    'Ferry pilot          05/02/2019          retired',
  ];
  const { furniture } = layOut(documentOf(...rows.map((text) => [text, '', '', '', '', '', '', '', 'It was noted.'])));
  expect(furniture).toEqual([]);
});

it('leaves out a page number between titles that change', () => {
  const { furniture } = layoutOf(
    page(...row('The old pier', '- 1 -', 'Works')),
    page(...row('Ferry fares', '- 2 -', 'Finance')),
  );
  expect(furniture.filter(({ kind }) => kind === 'page-number').map(({ line }) => line.text)).toEqual([
    '- 1 -',
    '- 2 -',
  ]);
});

it('keeps a stamp between titles that change as furniture, where closures look for it', () => {
  const rows = [
    'The old pier          CONFIDENTIAL          Works',
    'Ferry fares           CONFIDENTIAL          Finance',
  ];
  const { furniture } = layOut(documentOf(...rows.map((text) => [text, '', '', '', '', '', '', '', 'It was noted.'])));
  expect(furniture.map(({ line }) => line.text)).toEqual(['CONFIDENTIAL', 'CONFIDENTIAL']);
});
