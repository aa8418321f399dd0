import { describe, expect, it } from 'vitest';
import { sliceOf } from '../../../extractors/text/span.ts';
import { englishText, segmentedText } from '../segmented-text.ts';

const itemsOf = (heads: readonly string[]) => {
  const prose = 'The members were told of the matter by the clerk and had no questions to ask.';
  const { items, layout } = segmentedText([...englishText, '', ...heads.flatMap((head) => [`!${head}`, prose, ''])]);
  return items.map(({ level, number, title }) => `${level} ${number ?? '-'} ${sliceOf(layout.text, title)}`);
};

describe('plain headings set as those with numbers', () => {
  it('are none above a row of plain numbers', () => {
    const heads = ['APOLOGIES', '1. APPROVAL OF MINUTES', '2. REPORTS', 'FINANCE', '3. THE PIER', '4. THE BOAT'];
    expect(itemsOf(heads)).not.toContain('1 - APOLOGIES');
  });
});
