// A word of the house's own before rising numbers → numbered headings; labels with a number → sections.
import { describe, expect, it } from 'vitest';
import { extractFacts } from '../../../extractors/sources/rules/rules.ts';
import { sliceOf } from '../../../extractors/text/span.ts';
import { englishText, segmentedText } from '../segmented-text.ts';

const prose = 'The members were told of the matter by the clerk and had no questions to ask.';

const itemsOf = (lines: readonly string[]) => {
  const { items, layout } = segmentedText([...englishText, '', ...lines]);
  return items.map(({ level, number, title }) => `${level} ${number} ${sliceOf(layout.text, title)}`);
};

const titles = ['The harbour', 'The school', 'The pier', 'The lamps'];

describe('a word before numbers that rise', () => {
  it('numbers none where it begins anew: the articles of one resolution after the other', () => {
    const articles = ['!Article 1: The lease', prose, '', '!Article 2: The costs', prose, ''];
    const items = itemsOf(titles.flatMap((title, i) => [`!${i + 1}. ${title}`, prose, '', ...articles]));
    expect(items.filter((item) => item.startsWith('1 '))).toEqual(titles.map((title, i) => `1 ${i + 1} ${title}`));
  });
});

it('a label of decisions may have a number', () => {
  const lines = titles.flatMap((title, i) => [
    `!${i + 1}. ${title}`,
    prose,
    '',
    `Decision No. ${i + 7}: The plan.`,
    '',
  ]);
  const { items } = extractFacts(segmentedText([...englishText, '', ...lines]));
  expect(items.map(({ decisions }) => decisions.map(({ text }) => text))).toEqual(titles.map(() => ['The plan.']));
});
