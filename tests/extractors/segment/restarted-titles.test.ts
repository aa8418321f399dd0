import { describe, expect, it } from 'vitest';
import { englishText, segmentedText } from '../segmented-text.ts';

const headed = (...lines: readonly string[]) =>
  segmentedText([...englishText, '', ...lines]).items.map(({ number, level }) => [number, level]);

describe('items below the headings of an agenda', () => {
  it('are no entries of lists, which have no text between them', () => {
    expect(
      headed(
        ...['!I. Call to Order', 'The mayor called the meeting to order.', ''],
        ...['!II. Reports', '', '1. Roads', '2. Parks', '3. Water', 'All were read.', ''],
        ...['!III. New Business', '', '1. Plow', '2. Mill', 'Both were told of.', '', '!IV. Adjournment', 'It ended.'],
      ),
    ).toEqual([
      ['I', 1],
      ['II', 1],
      ['III', 1],
      ['IV', 1],
    ]);
  });

  it('may be numbered behind the letters of the body', () => {
    expect(
      headed(
        ...['!CAB.41 APOLOGIES', 'There were none.', '', '!CAB.42 MINUTES', 'They were read.', ''],
        ...['!CAB.43 BUDGET', 'It was told of.', '', '!CAB.44 CLOSING', 'It ended at nine.'],
      ),
    ).toEqual([
      ['CAB.41', 1],
      ['CAB.42', 1],
      ['CAB.43', 1],
      ['CAB.44', 1],
    ]);
  });
});
