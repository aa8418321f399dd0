// Notes without a heading set apart → their items: words before a colon.
import { describe, expect, it } from 'vitest';
import { sliceOf } from '../../../extractors/text/span.ts';
import { englishText, segmentedText } from '../segmented-text.ts';

const itemsOf = (...lines: readonly string[]) => {
  const { items, layout } = segmentedText(lines);
  return items.map(({ title }) => sliceOf(layout.text, title));
};

describe('notes without headings', () => {
  it('have as items the words before a colon, where titles of meetings are among them', () => {
    const lines = [
      'Fire report: None.',
      'Old business:',
      'The roof is dry again.',
      'New business:',
      'The yard is open.',
    ];
    const items = itemsOf(
      ...englishText,
      '',
      '',
      '',
      ...[...lines, 'Announcements: None.'].flatMap((line) => [line, '']),
    );
    expect(items.slice(-4)).toEqual(['Fire report', 'Old business', 'New business', 'Announcements']);
  });
});
