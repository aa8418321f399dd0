import { expect, it } from 'vitest';
import { promptBlocks, renderBlocks } from '#extractors/annotators/model/blocks.ts';
import { pointersInto } from '#extractors/annotators/model/pointers.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { documentOf } from '../extractors/typeset.ts';

const row = (...cells: string[]) => cells.map((cell) => cell.padEnd(24)).join('');
const layout = layOut(
  documentOf(
    ['!Budget', '', '    The budget was read. The budget (£1,250) was agreed.'],
    [
      row('Name', 'Present', 'Absent'),
      '',
      row('Ada Finch', 'yes', ''),
      '',
      row('Boris Plum', '', 'yes'),
      '',
      row('Cora Reed', 'yes', ''),
    ],
  ),
);
const blocks = promptBlocks(layout, { text: layout.text, isWithheld: () => false });

it('shows pages, styles, indents and empty cells', () => {
  expect(renderBlocks(blocks).split('\n')).toEqual([
    '<page 1>',
    '#1 {b} Budget',
    '#2 {x24} The budget was read. The budget (£1,250) was agreed.',
    '<page 2>',
    '| #3 Name | #4 Present | #5 Absent |',
    '| #6 Ada Finch | #7 yes | |',
    '| #8 Boris Plum | | #9 yes |',
    '| #10 Cora Reed | #11 yes | |',
  ]);
});

it.each([
  ['1', 'Budget'],
  ['#6-#7', 'Ada Finch\tyes'],
  ['2|£1,250', '£1,250'],
  ['2|the budget 1,250|was', 'The budget (£1,250) was'],
  ['2|was agreed|', 'was agreed.'],
  ['1-2||budget', 'Budget\nThe budget'],
  ['6|Ada Fimch', 'Ada Finch'],
  ['6|Ada Plum', null],
  ['8|Ada Finch', null],
  ['2|agreed|read', null],
  ['2-1', null],
  ['0', null],
  ['Budget', null],
])('resolves the pointer %s', (pointer, expected) => {
  const span = pointersInto(layout, blocks, { anchored: 0, dropped: 0 }).resolve(pointer);
  expect(span && layout.text.slice(span.start, span.end)).toBe(expected);
});
