import { describe, expect, it } from 'vitest';
import { sliceOf } from '../../../extractors/text/span.ts';
import { englishText, segmentedText } from '../segmented-text.ts';

const itemsOf = (...lines: readonly string[]) => {
  const { items, layout } = segmentedText([...englishText, '', ...lines]);
  return items.map(({ number, title }) => `${number ?? '-'} ${sliceOf(layout.text, title)}`);
};

describe('numbers that stand below their headings, beside the text', () => {
  const heads = [
    '!SITE VISITS',
    '!HARBOUR DUES - 22/018 - PIER OF THE OLD TOWN',
    '!GRANTS TO CLUBS',
    '!THE NEW LIBRARY',
  ];

  it('number the paragraphs of a text where most stand below none', () => {
    const numbered = (i: number) => `4${i}.  The members were told of the matter by the clerk and had no questions.`;
    const lines = heads.flatMap((head, i) => [head, ...[1, 2, 3].map((k) => numbered(3 * i + k)), '']);
    expect(itemsOf(...lines).map((item) => item.slice(2))).toEqual(heads.map((head) => head.slice(1)));
  });

  it('are entries of a list below its label', () => {
    const lines = heads.flatMap((head) => [
      head,
      ...englishText,
      '',
      '!Attachments:',
      '1. Letter of the residents',
      '',
    ]);
    expect(itemsOf(...lines)).toEqual(heads.map((head) => `- ${head.slice(1)}`));
  });

  it('have titles of their own below the list of those who voted on the item before', () => {
    const voted = '!Ayes: Ek, Holm, Lund, Berg, Dahl, Falk, Gran, Hoel, Juul (9); Nays: (0)';
    const titles = ['the pier', 'the fees', 'the clubs', 'the school', 'the park'].map(
      (of) => `REPORT relative to ${of}.`,
    );
    const lines = titles.flatMap((title, i) => [`(${i + 1})`, title, '', ...englishText, '', voted, '']);
    expect(itemsOf(...lines)).toEqual(titles.map((title, i) => `${i + 1} ${title}`));
  });
});
