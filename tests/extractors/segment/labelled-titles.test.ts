import { expect, it } from 'vitest';
import { sliceOf } from '../../../extractors/text/span.ts';
import { englishText, segmentedText } from '../segmented-text.ts';

const prose = 'The members were told of the matter by the clerk and had no questions to ask.';

it('headings behind a label that comes again and again are the items, what looks like them without it is none', () => {
  const titles = ['OPENING WORDS', 'LEASE OF THE PIER', 'CLOSED MEETING', 'LAMPS AND ROPES', 'ADJOURNMENT'];
  const lines = titles.flatMap((title) => [`!IN RE:      ${title}`, '', prose, '']);
  const { items, layout } = segmentedText([
    ...englishText,
    '',
    ...lines.slice(0, 8),
    '!A PLAN FOR THE PIER',
    prose,
    '',
    ...lines.slice(8),
  ]);
  expect(items.map(({ title }) => sliceOf(layout.text, title))).toEqual(titles);
});
