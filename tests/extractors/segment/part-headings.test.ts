import { describe, expect, it } from 'vitest';
import { layOut } from '../../../extractors/layout/lay-out.ts';
import { segment } from '../../../extractors/segment/segment.ts';
import { sliceOf } from '../../../extractors/text/span.ts';
import { documentOf } from '../typeset.ts';

const prose = 'The council was told of the work on the harbour and of the costs of it.';

const itemsOf = (lines: readonly string[]) => {
  const { items, layout } = segment(layOut(documentOf([...opening, ...lines])));
  return items.map((item) => `${item.level} ${item.number ?? '-'} ${sliceOf(layout.text, item.title)}`);
};

const opening = [
  'The board met in the town hall, all its members being present, and was opened by the chair of it.',
  prose,
  '',
];

const item = (heading: string) => [heading, prose, ''];

describe('plain headings right above numbers that run through', () => {
  it('are none where most lines of their look stand above text', () => {
    const numbers = itemsOf([
      ...item('!1. Minutes of the last meeting'),
      ...item('WHAT WAS SAID OF IT'),
      ...item('!2. The mole'),
      ...item('WHAT WAS SAID OF THAT'),
      ...item('!3. The library'),
    ]).filter((line) => /\d\.? (?:Minutes|The)/u.test(line));
    expect(numbers).toEqual(['1 1 Minutes of the last meeting', '1 2 The mole', '1 3 The library']);
  });
});
