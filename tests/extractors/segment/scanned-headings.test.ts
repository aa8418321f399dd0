import { describe, expect, it } from 'vitest';
import { layOut } from '../../../extractors/layout/lay-out.ts';
import { segment } from '../../../extractors/segment/segment.ts';
import { recognised } from '../recognised.ts';
import { documentOf } from '../typeset.ts';
import { english, page } from './structure-cases.ts';

describe('headings in a scan', () => {
  it.each([
    ['strokes for roman numerals', ['|.', 'Il.', 'lll.', 'IV.'], 'I II III IV'],
    ['a comma for a full stop', ['1.', '2,', '3.', '4.'], '1 2 3 4'],
    ['bars for table rules', ['| 1. |', '| 2. |', '| 3. |', '| 4. |'], '1 2 3 4'],
  ])('are numbered despite %s', (_, marks, numbers) => {
    const lines = ['Harbour', 'School', 'Roads', 'Lights'].flatMap((title, i) => [
      `!${marks[i]} ${title}`,
      'The clerk gave a report.',
    ]);
    const { items } = segment(layOut(recognised(documentOf(page(...english, ...lines)))));
    expect(items.map(({ number }) => number).join(' ')).toBe(numbers);
  });
});
