import { describe, expect, it } from 'vitest';
import { layOut } from '../../../extractors/layout/lay-out.ts';
import { segment } from '../../../extractors/segment/segment.ts';
import { sliceOf } from '../../../extractors/text/span.ts';
import type { ReadDocument, Word } from '../../../schemas/pages.ts';
import { documentOf } from '../typeset.ts';

const prose = 'The board was told of the work on the kitchen and of the costs of it.';

const titlesIn = (document: ReadDocument) => {
  const { items, layout } = segment(layOut(document));
  return items.map(({ number, title }) => `${number ?? '-'} ${sliceOf(layout.text, title)}`);
};

const item = (heading: string) => [heading, prose, ''];

describe('The title of a numbered heading', () => {
  it('ends at the colon where the text of the others stands behind it, too', () => {
    const lines = ['1. Roll call: Holm, Lund, Ek', '', '2. Minutes: Those of May', '', '3. Next meeting: June', ''];
    expect(titlesIn(documentOf([prose, '', ...lines]))).toEqual(['1 Roll call', '2 Minutes', '3 Next meeting']);
  });

  it('ends at the colon before a time, a result or a section', () => {
    const lines = [
      ...item('1. Welcome of the new members'),
      ...item('2. The summer party'),
      ...item('3. The new kitchen'),
      ...item('4. Recess: 7:03 p.m.'),
    ];
    expect(titlesIn(documentOf(lines)).at(-1)).toBe('4 Recess');
  });

  it('is all that is underlined', () => {
    const heading = (number: number) =>
      `${number}. PA31/0551${number} – Mill House, Church Road: Erection of a detached garage. Mr Holm`;
    const document = documentOf([1, 2, 3].flatMap((number) => [heading(number), '', prose, prose, '']));
    expect(titlesIn(underlined(document, ({ baseline }) => (baseline - 60) % 60 === 0))[1]).toBe(
      '2 PA31/05512 – Mill House, Church Road: Erection of a detached garage. Mr Holm',
    );
  });
});

/** The document with a printed line below each of the words. */
function underlined(document: ReadDocument, isMeant: (word: Word) => boolean): ReadDocument {
  const pages = document.pages.map((page) => {
    const rows = Map.groupBy(page.words.filter(isMeant), ({ baseline }) => baseline);
    const rules = [...rows].map(([baseline, words]) => {
      const [x1, x2] = [words[0]?.box[0] ?? 0, Math.max(...words.map(({ box }) => box[0] + box[2]))];
      return { x1, x2, y1: baseline + 1, y2: baseline + 1, width: 0.5 };
    });
    return { ...page, rules };
  });
  return { ...document, pages };
}
