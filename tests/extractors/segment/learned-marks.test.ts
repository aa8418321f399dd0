import { describe, expect, it } from 'vitest';
import { sliceOf } from '../../../extractors/text/span.ts';
import { englishText, segmentedText } from '../segmented-text.ts';

const prose = 'The members were told of the matter by the clerk and had no questions to ask.';

const itemsOf = (heads: readonly string[]) => {
  const { items, layout } = segmentedText([...englishText, '', ...heads.flatMap((head) => [head, prose, ''])]);
  return items.map(({ number, title }) => `${number ?? '-'} ${sliceOf(layout.text, title)}`);
};

describe('numbers in a form of the house', () => {
  it('are none where they do not count', () => {
    const rooms = [
      '!The harbour',
      'ROOM 4 Ann Holm',
      '!The school',
      'ROOM 17 Bo Ek',
      '!The library',
      'ROOM 2 Eva Lund',
    ];
    expect(itemsOf(rooms)).toEqual(['- The harbour', '- The school', '- The library']);
  });
});
