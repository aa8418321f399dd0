import { expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { levelled } from '#extractors/layout/level.ts';
import { documentOf } from '../typeset.ts';

const lines = [
  'The board elected as members Ada Holm and Bo Lund for two years and',
  'Ida Dam for one year, and as deputies Per Falk and Siv Storm in turn.',
  'The accounts were laid before the meeting and found to be in order, so',
  'that the treasurer was released from all that the year had held for him.',
  'The chair thanked those who had come and closed the meeting at nine pm.',
  'All of them had coffee and cake in the room beside the hall afterwards.',
];

/** The same pages as a sheet laid askew on the glass: so many points up for each to the right. */
function askew(rise: number) {
  const document = documentOf(lines);
  const pages = document.pages.map((page) => ({
    ...page,
    words: page.words.map((word) => ({ ...word, baseline: word.baseline - rise * word.box[0] })),
  }));
  return { ...document, pages };
}

it('reads the lines of a sheet that was scanned askew one after the other', () => {
  for (const rise of [0.03, -0.03]) {
    const { text, bodyEnd } = layOut(askew(rise));
    expect(text.slice(0, bodyEnd).replaceAll(/\s+/gu, ' ').trim()).toBe(lines.join(' '));
  }
});

it('leaves level pages as they are', () => {
  const [page] = documentOf(lines).pages;
  if (page === undefined) throw new Error('The document has no page.');
  expect(levelled(page)).toBe(page);
});
