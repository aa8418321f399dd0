// Headings over lists of people and links to attachments → no items.
import { describe, expect, it } from 'vitest';
import { layOut } from '../../../extractors/layout/lay-out.ts';
import { segment } from '../../../extractors/segment/segment.ts';
import { sliceOf } from '../../../extractors/text/span.ts';
import { englishText, segmentedText } from '../segmented-text.ts';
import { documentOf } from '../typeset.ts';

const itemsOf = (...lines: readonly string[]) => {
  const { items, layout } = segmentedText([...englishText, '', ...lines]);
  return items.map(({ title }) => sliceOf(layout.text, title));
};

const item = (title: string) => [`!${title}`, 'The members heard the clerk of the town.', ''];

describe('headings set as those of items', () => {
  it('are items where the first tells that the meeting was opened', () => {
    const roll = ['CONVENE: The meeting was called to order at seven in the hall.', '', '!ROLL CALL:', 'Anna Holm', ''];
    const minutes = ['!MINUTES:', 'The minutes of May were approved.', ''];
    const items = itemsOf(...roll, ...minutes, ...item('HARBOUR:'), ...item('SCHOOL:'), ...item('PIER:'));
    expect(items.slice(0, 3)).toEqual(['CONVENE', 'ROLL CALL', 'MINUTES']);
  });

  it('are none where they are underlined links to attachments', () => {
    const heads = ['The harbour', 'The school', 'The pier'];
    const links = ['Map of the harbour', 'Letter from the school'];
    const document = documentOf([
      ...englishText,
      '',
      ...heads.flatMap((head) => [
        `!${head}`,
        'The members heard the clerk of the town.',
        '',
        'Attachments:',
        ...links,
        '',
      ]),
    ]);
    const isLine = ({ text }: { text: string }) => /^(?:Map|Letter)$/u.test(text);
    const pages = document.pages.map((page) => ({
      ...page,
      rules: page.words
        .filter((word, i) => isLine(word) && page.words[i - 1]?.baseline !== word.baseline)
        .map(({ box: [x], baseline }) => {
          const own = page.words.filter((word) => word.baseline === baseline).at(-1)?.box ?? [x, 0, 0, 0];
          return { x1: x, y1: baseline + 2, x2: own[0] + own[2], y2: baseline + 2, width: 1 };
        })
        .filter(({ x2 }) => x2 < 50 + 6 * 25),
    }));
    const { items, layout } = segment(layOut({ ...document, pages }));
    expect(items.map(({ title }) => sliceOf(layout.text, title))).toEqual(heads);
  });
});
