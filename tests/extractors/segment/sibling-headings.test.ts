import { describe, expect, it } from 'vitest';
import { sliceOf } from '../../../extractors/text/span.ts';
import { englishText, segmentedText } from '../segmented-text.ts';

const itemsOf = (heads: readonly string[]) => {
  const prose = 'The members were told of the matter by the clerk and had no questions to ask.';
  const { items, layout } = segmentedText([...englishText, '', ...heads.flatMap((head) => [`!${head}`, prose, ''])]);
  return items.map(({ level, number, title }) => `${level} ${number ?? '-'} ${sliceOf(layout.text, title)}`);
};

describe('plain headings set as those with numbers', () => {
  it('are items beside them where only motions have a number', () => {
    const heads = [
      'PUBLIC PARTICIPATION',
      'MOTION NO. 15-018 APPROVAL OF MINUTES',
      'COMMITTEE REPORTS',
      'MOTION NO. 15-019 PURCHASE OF A BOAT',
      'MOTION NO. 15-020 THE PIER',
    ];
    expect(itemsOf(heads)).toEqual([
      '1 - PUBLIC PARTICIPATION',
      '1 15-018 APPROVAL OF MINUTES',
      '1 - COMMITTEE REPORTS',
      '1 15-019 PURCHASE OF A BOAT',
      '1 15-020 THE PIER',
    ]);
  });

  it('are none above a row of plain numbers', () => {
    const heads = ['APOLOGIES', '1. APPROVAL OF MINUTES', '2. REPORTS', 'FINANCE', '3. THE PIER', '4. THE BOAT'];
    expect(itemsOf(heads)).not.toContain('1 - APOLOGIES');
  });

  it('are items beside plain numbers where meetings in general have them', () => {
    const heads = ['1. THE PIER', '2. THE BOAT', '3. THE SCHOOL', 'ANY OTHER BUSINESS', 'THE HARBOUR'];
    expect(itemsOf(heads)).toContain('1 - ANY OTHER BUSINESS');
  });
});
