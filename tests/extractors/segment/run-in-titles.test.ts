// Titles with their text on the same line → where the title ends.
import { describe, expect, it } from 'vitest';
import { sliceOf } from '../../../extractors/text/span.ts';
import { englishText, segmentedText } from '../segmented-text.ts';

const itemsOf = (...parts: readonly string[]) => {
  const { items, layout } = segmentedText([...englishText, '', ...parts]);
  return items.map(({ number, title }) => `${number ?? '-'} ${sliceOf(layout.text, title)}`);
};

/** Two lines of one paragraph. */
const told = (line: string) => [line, 'settled, as the members wished it to be.', ''];

describe('a title with its text on the same line', () => {
  it('ends with its capitals', () => {
    expect(
      itemsOf(
        ...told('1. APPROVAL OF MINUTES The minutes of May were approved as they had been'),
        ...told('2. HARBOUR LIGHTS The clerk told the members that all of the lamps had been'),
        ...told('3. NEXT MEETING The place of the next meeting in June has not as yet been'),
      ),
    ).toEqual(['1 APPROVAL OF MINUTES', '2 HARBOUR LIGHTS', '3 NEXT MEETING']);
  });

  it('ends before a word that only tells the result, however long it is', () => {
    const title = (what: string) => [
      `Resolution No. ${what}, “Approving the Plan of the City for the Harbour, the Mole and its Lights, as told,`,
      'and Amending the Plan for the Shore as the Local Plan of the City for the Next Ten Years.”',
    ];
    const lines = ['15', '16', '17'].flatMap((what, i) => {
      const [first, second] = title(what);
      return [`(22-37${i}) ${first}`, `${second} Adopted.`, ''];
    });
    expect(itemsOf(...lines)).toEqual(['15', '16', '17'].map((what, i) => `22-37${i} ${title(what).join(' ')}`));
  });

  it('ends at its colon before a sentence that ends in an abbreviation', () => {
    const told = (title: string) => [title, 'The members heard the clerk of the town.', ''];
    expect(
      itemsOf(
        '1. CALL TO ORDER: Clerk Holm called the meeting to order at 6:35 p.m.',
        '',
        ...told('2. HARBOUR LIGHTS'),
        ...told('3. ROADS'),
        ...told('4. THE SCHOOL'),
      ),
    ).toEqual(['1 CALL TO ORDER', '2 HARBOUR LIGHTS', '3 ROADS', '4 THE SCHOOL']);
  });
});
