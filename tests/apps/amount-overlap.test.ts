// Which amounts of one decision the Spending page offers to count together.
import { expect, it } from 'vitest';
import { mayOverlap } from '#apps/review/spending/overlap.ts';

it.each([
  ['£31000 a year, or £124000 for four years', true],
  ['£31000 a year, or £127500 in all with indexation', true],
  ['Each year: £31000\nWhole contract: £124000', true],
  ['Paint £10\nNails £25\nWood £70\nGlue £3\nTotal £108', true],
  ['Lot 1 £3100 or £12400, lot 2 £1700 or £6800, lot 3 £2300 or £9200', true],
  ['£800, or £1000 with tax', true],
  ['Hall £35000\nThis year £8000\nNext year £27000\nDrains £5300\nFence £410', true],
  ['Fence £410\nDrains £5300\nThis year £8000\nNext year £27000\nHall £35000', true],
  ['Bench £600\nMowing £330', false],
  ['£500 for a bench and £330 for mowing', false],
  ['Paint £10\nNails £20\nWood £70\nGlue £5\nSand £20', false],
])('%j may overlap: %s', (text, expected) => {
  const amounts = text
    .split('\n')
    .flatMap((line) =>
      Array.from(line.matchAll(/£(\d+)/g), ([verbatim, value]) => ({ line, verbatim, value: Number(value) })),
    );
  expect(mayOverlap(amounts)).toBe(expected);
});
